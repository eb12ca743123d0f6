#pragma once

#include <map>
#include <string>
#include <string_view>

#include "runtime/node.h"

namespace octet::explain {

/// Tabulates the terms in each view's `log` around the first index where the logs conflict, or
/// returns "" if all are empty.
std::string table_of_logs(const std::map<NodeId, std::string_view>& states);

}  // namespace octet::explain
