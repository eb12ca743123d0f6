#pragma once

#include "viewer/explain/search.h"

namespace octet::explain {

/// No event is to blame for a missed deadline. For the node that the check was waiting for, we show
/// its last progress, how the repetition begins, what has stopped, and the state in which it ends.
void add_stall(const Run& run, Search& search);

}  // namespace octet::explain
