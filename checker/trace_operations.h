#pragma once

#include <vector>

#include "runtime/trace/history.h"

namespace octet::checker {

/// Like trace::operations(), which tolerates gaps because a picture can. A verdict needs the whole
/// run, so this throws ParseError if the beginning is missing or the calls and results don't match.
std::vector<trace::Operation> all_operations(const trace::Trace& run);

}  // namespace octet::checker
