#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "runtime/clock.h"
#include "runtime/tcp/control_connection.h"
#include "stage8-capstone/apps/service/fleet/fleet.h"

namespace octet::service::app {

/// Polls the views of the store's servers, which they offer only on the loopback.
class StoreViews {
 public:
  StoreViews(asio::io_context& io, const Fleet& fleet);

  /// Returns a kv::View or shards::View, or null if the server is down, paused or on another host.
  nlohmann::json of(const std::string& server) const;

  /// Returns the consensus::Status in a kv::View, or null if there is no such view.
  nlohmann::json log_of(const std::string& server) const;

  /// Returns a role such as "leader", or an empty string if no view is available.
  std::string role_of(const std::string& server) const;

  /// Whether we have asked the server for its view, but lack a recent one.
  bool is_silent(const std::string& server) const;

 private:
  struct Probe {
    std::unique_ptr<tcp::ControlConnection> connection;
    nlohmann::json view;
    Clock::time_point asked_at;
  };

  asio::awaitable<void> watch();
  void poll(const Server& server);

  asio::io_context& io_;
  const Fleet& fleet_;
  std::map<std::string, Probe> probes_;  // by server
};

bool is_leader(const nlohmann::json& view);

}  // namespace octet::service::app
