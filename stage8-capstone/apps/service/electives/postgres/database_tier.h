#pragma once

#include <CLI/App.hpp>
#include <functional>
#include <vector>

#include "stage8-capstone/apps/postgres/layout.h"
#include "stage8-capstone/apps/service/fleet/server.h"

namespace octet::service::app::postgres {

/// Describes the database servers and their balancer, which run the subcommands from
/// add_commands().
std::vector<Server> members(const Layout& layout);

/// Adds a subcommand for each kind of process, plus "databases" to run the tier by itself. The
/// returned function runs the selected subcommand, or returns false if none of these was selected.
std::function<bool()> add_commands(CLI::App& app);

}  // namespace octet::service::app::postgres
