#include "stage8-capstone/apps/service/fleet/server.h"

#include <fmt/format.h>

#include <csignal>
#include <fstream>

#include "runtime/net/connect.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {

bool Server::change_setting(const std::string& action) {
  if (action == "slow" || action == "fast") {
    is_slow = action == "slow";
  } else if (tier == "frontends" && (action == "partition" || action == "heal")) {
    is_partitioned = action == "partition";
  } else if (action == "drain") {
    is_drained = true;
  } else if (action == "undrain") {
    is_drained = is_leaving = is_idle = false;
  } else {
    return false;
  }
  return true;
}

OperatorSettings Server::operator_settings() const {
  return {.is_slow = is_slow,
          .is_partitioned = is_partitioned,
          .is_drained = is_drained,
          .is_leaving = is_leaving,
          .algorithm = algorithm};
}

void Server::restore(const OperatorSettings& chosen) {
  is_slow = chosen.is_slow;
  is_partitioned = chosen.is_partitioned;
  is_drained = chosen.is_drained;
  is_leaving = chosen.is_leaving;
  algorithm = chosen.algorithm;
}

std::string Server::problem() const {
  if (is_up()) return settings_error;
  if (process.failure.empty() || process.crashed_stage() || code.empty()) return process.failure;

  // The crash has no location, perhaps for lack of addr2line, but we at least know the folders.
  return fmt::format("{}, running {}", process.failure, code);
}

asio::awaitable<void> probe(std::shared_ptr<Server> server) {
  constexpr std::chrono::seconds connect_timeout(1);
  constexpr std::chrono::milliseconds probe_interval(500);

  const net::Address address = server->address();
  for (;;) {
    server->process.is_up = (co_await net::connect(address, connect_timeout)).has_value();
    server->is_probed = true;
    co_await wait_for(probe_interval);
  }
}

void signal_children(pid_t process, int signal) {
  std::ifstream children(fmt::format("/proc/{0}/task/{0}/children", process));
  for (pid_t child = 0; children >> child;) kill(child, signal);
}

}  // namespace octet::service::app
