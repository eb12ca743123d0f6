#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <vector>

#include "stage8-capstone/apps/service/fleet/fleet.h"
#include "stage8-capstone/apps/service/stages/8-box-office/audit.h"

namespace octet::service::app {

/// Runs audit_store() on the service's database, in a process of its own. Throws SolutionError if
/// the box office is at fault, and std::runtime_error if the store doesn't respond within
/// `timeout`.
asio::awaitable<StoreContents> read_store(asio::io_context& io, const Fleet& fleet,
                                          std::vector<std::uint64_t> orders,
                                          std::chrono::seconds timeout);

/// The command line of that process, which is this program's subcommand `audit`.
struct AuditOptions {
  std::vector<net::Address> store;
  std::vector<std::uint64_t> orders;
  unsigned timeout_s = 0;  // for each key
};

/// The other side of read_store().
void run_audit(const AuditOptions& options, const FleetConfig& config);

}  // namespace octet::service::app
