#include "stage8-capstone/apps/service/server.h"

#include <fmt/format.h>

#include <csignal>
#include <fstream>

#include "runtime/net/connect.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {

bool Server::apply_action(const std::string& action) {
  const auto with_children = [&](int signal) -> octet::Fleet& {
    if (is_up()) signal_children(processes->pid(name), signal);
    return *processes;
  };
  if (action == "kill") {
    with_children(SIGKILL).kill(name);
  } else if (action == "pause") {
    is_paused = with_children(SIGSTOP).pause(name);
  } else if (action == "resume") {
    is_paused = !with_children(SIGCONT).resume(name);
  } else if (action == "slow" || action == "fast") {
    is_slow = action == "slow";
  } else if (action == "drain") {
    is_drained = true;
  } else if (action == "undrain") {
    is_drained = is_leaving = is_idle = false;
  } else if (action == "remove") {
    is_drained = is_leaving = true;
  } else {
    return false;
  }
  return true;
}

asio::awaitable<void> probe(std::shared_ptr<Server> server) {
  const net::Address address = server->address();
  for (;;) {
    server->is_reachable = (co_await net::connect(address, std::chrono::seconds(1))).has_value();
    co_await wait_for(std::chrono::milliseconds(500));
  }
}

void signal_children(pid_t process, int signal) {
  std::ifstream children(fmt::format("/proc/{0}/task/{0}/children", process));
  for (pid_t child = 0; children >> child;) kill(child, signal);
}

}  // namespace octet::service::app
