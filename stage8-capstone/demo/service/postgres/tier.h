#pragma once

#include <CLI/App.hpp>
#include <functional>
#include <vector>

#include "stage8-capstone/demo/service/postgres/layout.h"
#include "stage8-capstone/demo/service/server.h"

namespace octet::service::demo::postgres {

/// The database servers and the balancer before them. Their commands are those of add_commands().
std::vector<Server> members(const Layout& layout);

/// Turns this process into a PostgreSQL server. The primary keeps its data, or makes new data. Any
/// other server first copies the primary's data, because its own can have writes that the primary
/// has never had. What the server says is in the file NAME.log in the layout's folder.
[[noreturn]] void become_server(const Layout& layout, NodeId server);

/// Runs the balancer before the database servers. PostgreSQL's clients connect to it as to a
/// server, as users without a password. Returns when a signal ends it.
void run_balancer(const Layout& layout);

/// Adds a command for each of these processes, and "databases", which runs the whole tier without
/// the rest of the service. The result runs the chosen command. It returns false if another one was
/// chosen.
std::function<bool()> add_commands(CLI::App& app);

}  // namespace octet::service::demo::postgres
