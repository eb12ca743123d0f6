#pragma once

#include <string>

#include "stage8-capstone/apps/service/fleet/topology.h"

namespace octet::service::app {

/// Replaces this process with the server of this name, in a service whose servers each run on a
/// host that bears their name, as in deploy/compose.yaml. Throws std::invalid_argument if there is
/// no such server, and std::system_error if its program can't be started.
[[noreturn]] void exec_server(const FleetConfig& config, const std::string& name);

}  // namespace octet::service::app
