#pragma once

#include "viewer/explain/search.h"

namespace octet::explain {

/// Shows what a check has counted, which is either messages or the bytes of a node's state.
void add_counts(const Run& run, Search& search);

}  // namespace octet::explain
