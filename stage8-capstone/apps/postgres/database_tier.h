#pragma once

#include "stage8-capstone/apps/service/fleet/sql_database.h"

namespace octet::service::app::postgres {

/// Three PostgreSQL servers behind our balancer. It adds a subcommand for each kind of process,
/// plus "databases" to run the tier by itself.
class DatabaseTier final : public SqlDatabase {
 public:
  std::vector<Server> prepare(const std::filesystem::path& data, std::uint16_t port) const override;
  std::function<bool()> add_commands(CLI::App& app) const override;
  std::unique_ptr<Store> connect(asio::io_context& io, const net::Address& at) const override;
};

}  // namespace octet::service::app::postgres
