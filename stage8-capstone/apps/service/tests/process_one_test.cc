// Under Kubernetes, a server is process 1 of its container, which Linux shields from any signal
// that would have its default effect.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <csignal>
#include <fstream>

#include "runtime/hosts/tests/fixture.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/temporary_folder.h"

namespace octet::service::app {
namespace {

const Fleet::Command as_process_one = {"unshare", "--map-root-user", "--pid", "--kill-child"};

bool has_pid_namespaces() {
  Fleet::Command command = as_process_one;
  command.emplace_back("true");
  return ChildProcess({.command = command, .errors = Launch::Output::discard}).wait() ==
         ExitStatus{};
}

/// Starts a server as process 1, and sends it a signal once it listens.
void expect_to_end(const Fleet::Command& server, int signal) {
  if (!has_pid_namespaces()) GTEST_SKIP() << "this machine doesn't allow PID namespaces";

  const std::uint16_t port = free_ports(1).front();
  Fleet::Command command = as_process_one;
  command.insert(command.end(), server.begin(), server.end());
  command.insert(command.end(), {"--listen", std::to_string(port)});

  Fleet processes;
  processes.start("unshare", command);
  processes.wait_for(port);

  pid_t process_one = 0;
  std::ifstream children(fmt::format("/proc/{0}/task/{0}/children", processes.pid("unshare")));
  ASSERT_TRUE(children >> process_one);
  kill(process_one, signal);

  EXPECT_TRUE(hosts::eventually([&] { return kill(process_one, 0) != 0; }));
}

TEST(ProcessOne, TheCollectorStopsWhenAskedTo) {
  const TemporaryFolder data;
  expect_to_end({OCTET_COLLECTOR, "--data", data.path()}, SIGTERM);
}

TEST(ProcessOne, AServerDiesOfItsWatchdog) {
  const std::string next = std::to_string(free_ports(1).front());
  expect_to_end({OCTET_SERVICE, "proxy", "--name", "balancer", "--next", next}, SIGVTALRM);
}

}  // namespace
}  // namespace octet::service::app
