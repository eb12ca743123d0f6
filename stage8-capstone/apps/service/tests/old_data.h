#pragma once

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <string>
#include <vector>

#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/service/fleet/data_folder.h"

namespace octet::service::app {

/// A copy of a fixture, as the service's data folder.
class OldData {
 public:
  explicit OldData(const std::string& fixture) {
    config.data = folder_.path();
    copy(std::filesystem::path(OCTET_FIXTURES) / fixture, config.data,
         std::filesystem::copy_options::recursive);
  }

  /// Prepares the folder as the volume of this server, and returns where the server will look.
  std::filesystem::path mount_in(const std::string& name) {
    config.starts_servers = false;
    config.pieces.collector = "collector";

    const std::vector<Server> servers = initial_servers(config);
    const Server& server = *std::ranges::find(servers, name, &Server::name);
    open_volume(config, server);
    return *std::next(std::ranges::find(server.command, "--data"));
  }

  FleetConfig config;

 private:
  TemporaryFolder folder_;
};

}  // namespace octet::service::app
