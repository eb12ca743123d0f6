#pragma once

#include <optional>
#include <string>
#include <vector>

#include "viewer/explain/run.h"

/// Facts about the end of a run. Each is "" if there is nothing to say, or if we can't know it.
namespace octet::explain {

std::string describe_timers_of(const Run& run, NodeId node);

/// Names the running nodes, apart from one, that have set a timer at some point and now have none.
std::string describe_nodes_without_timers(const Run& run, std::optional<NodeId> except);

std::string describe_faults_at_end(const Run& run);
std::string describe_logs(const Run& run, const std::vector<NodeId>& nodes);

}  // namespace octet::explain
