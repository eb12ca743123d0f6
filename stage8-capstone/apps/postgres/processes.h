#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "runtime/http/message.h"
#include "stage8-capstone/apps/postgres/layout.h"

namespace octet::service::app::postgres {

/// What the proxy knows about a database server.
struct ServerStatus {
  std::string name;
  std::uint64_t requests = 0;  // that it has answered
  bool is_primary = false;
  std::uint64_t lag_bytes = 0;  // behind the primary
};

/// Makes the response to GET /metrics.
using MetricsPage = std::function<http::Response(const std::vector<ServerStatus>&)>;

/// Turns this process into a PostgreSQL server. The primary keeps its data, or makes new data. Any
/// other server first copies the primary's data, because its own can have writes that the primary
/// has never had. What the server says is in the file NAME.log in the layout's folder.
[[noreturn]] void exec_server(const Layout& layout, NodeId server);

/// Runs the balancer before the database servers. PostgreSQL's clients connect to it as to a
/// server, as users without a password. Returns when a signal ends it.
void run_balancer(const Layout& layout, const MetricsPage& page);

}  // namespace octet::service::app::postgres
