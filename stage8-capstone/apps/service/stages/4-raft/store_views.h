#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "stage8-capstone/apps/service/fleet/fleet.h"

namespace octet::service::app {

/// Polls the views of the store's servers.
class StoreViews {
 public:
  StoreViews(asio::io_context& io, const Fleet& fleet);

  /// Returns a kv::View or shards::View, or null if the server hasn't reported a recent one.
  nlohmann::json of(const std::string& server) const;

  /// Returns the consensus::Status in a kv::View, or null if there is no such view.
  nlohmann::json log_of(const std::string& server) const;

  /// Returns a role such as "leader", or an empty string if no view is available.
  std::string role_of(const std::string& server) const;

  /// Whether we have asked the server for its view, but lack a recent one.
  bool is_silent(const std::string& server) const;

 private:
  struct Probe {
    std::shared_ptr<const Server> server;
    nlohmann::json view;
    std::uint64_t hall = 0;  // the Fleet::hall_id() that the view belongs to
    bool is_waiting = false;
  };

  asio::awaitable<void> watch();
  asio::awaitable<void> poll(std::shared_ptr<Server> server);

  asio::io_context& io_;
  const Fleet& fleet_;
  std::map<std::string, Probe> probes_;  // by server
};

bool is_leader(const nlohmann::json& view);

}  // namespace octet::service::app
