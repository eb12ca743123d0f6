#pragma once

#include <CLI/App.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <vector>

#include "runtime/net/address.h"
#include "stage8-capstone/apps/service/fleet/server.h"
#include "stage8-capstone/apps/service/stages/4-raft/store.h"

namespace octet::service::app {

/// The database tier of `--database postgres`. The elective application in apps/postgres/
/// implements it, so that the service itself needs none of that application's code or packages.
class SqlDatabase {
 public:
  virtual ~SqlDatabase() = default;

  /// Creates the tier's folder in `data`, and describes the database servers followed by their
  /// balancer, which listens on `port`. They all run subcommands from add_commands().
  virtual std::vector<Server> prepare(const std::filesystem::path& data,
                                      std::uint16_t port) const = 0;

  /// Adds the tier's subcommands. The returned function runs the selected one, or returns false if
  /// none of these was selected.
  virtual std::function<bool()> add_commands(CLI::App& app) const = 0;

  /// Uses the table `store` in the database at `at`, creating the table on first use.
  virtual std::unique_ptr<Store> connect(asio::io_context& io, const net::Address& at) const = 0;
};

}  // namespace octet::service::app
