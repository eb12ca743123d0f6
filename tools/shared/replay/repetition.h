#pragma once

#include <vector>

#include "viewer/explain/run.h"

namespace octet::replay {

/// Flags the events that a listing can omit, such as every heartbeat after the first in an idle
/// cluster. A step is flagged if it changes nothing, and only repeats one since the last change or
/// fault. The result is indexed by an event's number.
std::vector<bool> repeated_events(const explain::Run& run);

}  // namespace octet::replay
