#pragma once

#include "viewer/explain/search.h"

namespace octet::explain {

/// No chain of writes leads to a step that ignores a message, or that writes what the failing step
/// only reads. We therefore add the latest example of each thing that the handlers have done,
/// beginning with the nodes that are closest to the failure.
void add_survey(const Run& run, Search& search);

}  // namespace octet::explain
