#include "stage8-capstone/apps/service/fleet/container.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <stdexcept>
#include <system_error>
#include <vector>

#include "stage8-capstone/apps/service/fleet/data_folder.h"

namespace octet::service::app {

void exec_server(const FleetConfig& config, const std::string& name) {
  const std::vector<Server> servers = initial_servers(config);
  const auto server = std::ranges::find(servers, name, &Server::name);
  if (server == servers.end()) {
    std::vector<std::string> names;
    for (const Server& each : servers) names.push_back(each.name);
    throw std::invalid_argument(
        fmt::format("unknown server \"{}\"; expected one of {}", name, fmt::join(names, ", ")));
  }

  open_volume(config, *server);

  std::vector<net::Address> upstreams;
  for (const Server& each : servers) {
    if (each.tier == server->upstream_tier) upstreams.push_back({each.name, each.port});
  }

  std::vector<std::string> command = full_command(*server, upstreams);
  std::vector<char*> arguments;
  for (std::string& word : command) arguments.push_back(word.data());
  arguments.push_back(nullptr);

  execvp(arguments.front(), arguments.data());
  throw std::system_error(errno, std::generic_category(), "cannot start " + command.front());
}

}  // namespace octet::service::app
