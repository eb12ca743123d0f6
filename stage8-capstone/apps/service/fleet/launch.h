#pragma once

#include <string>
#include <vector>

#include "stage8-capstone/apps/service/fleet/options.h"

namespace octet::service::app {

/// Runs the whole service on this machine until SIGINT or SIGTERM arrives, and returns the exit
/// status. `arguments` are those of this process, which the dashboard receives as well.
int run_supervisor(const Options& options, const std::vector<std::string>& arguments);

/// Runs the dashboard, either as the supervisor's child or beside servers that Docker has started.
int run_dashboard(const Options& options);

}  // namespace octet::service::app
