#include "runtime/process/fleet.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <array>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>
#include <chrono>
#include <csignal>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

#include "runtime/process/ports.h"
#include "runtime/tests/error_of.h"

namespace octet {
namespace {

/// Runs the script and returns the error that check() reports after it exits.
std::string end_of(const std::string& script) {
  Fleet fleet;
  fleet.start("it", {"sh", "-c", script});
  return error_of<std::runtime_error>([&] {
    while (true) fleet.check();
  });
}

TEST(Fleet, SaysWhyAProgramHasEnded) {
  EXPECT_EQ(end_of("echo one >&2; echo two >&2; exit 1"), "it has ended: two");
  EXPECT_EQ(end_of("echo one; exit 7"), "it has ended: exit code 7");
  EXPECT_EQ(end_of("kill -TERM $$"), "it has ended: signal 15");
}

TEST(Fleet, ProgramsAreKilledAndRestarted) {
  Fleet fleet;
  EXPECT_FALSE(fleet.is_up("it"));
  for (int incarnation = 0; incarnation < 2; ++incarnation) {
    fleet.start("it", {"sleep", "1000"});
    EXPECT_TRUE(fleet.pause("it"));
    EXPECT_TRUE(fleet.is_up("it"));
    EXPECT_TRUE(fleet.resume("it"));
    EXPECT_TRUE(fleet.kill("it"));
    EXPECT_FALSE(fleet.is_up("it"));
    EXPECT_FALSE(fleet.kill("it"));
    fleet.check();  // a deliberate kill is not an error
  }
}

TEST(Fleet, KillsTheWholeProcessGroup) {
  std::array<int, 2> ends{};
  ASSERT_EQ(pipe(ends.data()), 0);

  Fleet fleet;
  const std::string notify = "echo > /dev/fd/" + std::to_string(ends[1]);
  fleet.start("it", {"sh", "-c", "sleep 1000 & " + notify + "; wait"});
  close(ends[1]);  // leaves the write end open only in sh and sleep

  char byte = 0;
  EXPECT_EQ(read(ends[0], &byte, 1), 1);
  EXPECT_TRUE(fleet.kill("it"));
  EXPECT_EQ(read(ends[0], &byte, 1), 0);
  close(ends[0]);
}

TEST(Fleet, ReportsAnExitAfterOutputIsClosed) {
  asio::io_context io(1);
  Fleet fleet;
  std::vector<std::string> lines;
  ExitStatus end;
  // Terminate the program from a timer, which can fire only if the event loop isn't blocked.
  asio::steady_timer later(io);
  const auto on_line = [&](const std::string& line) {
    lines.push_back(line);
    later.expires_after(std::chrono::milliseconds(100));
    later.async_wait([&](asio::error_code) { ::kill(fleet.pid("it"), SIGTERM); });
  };

  const std::string script =
      "trap 'exit 3' TERM; echo one; exec >&- 2>&-; while :; do sleep 0.01; done";
  fleet.start("it", {"sh", "-c", script}, {io, on_line, [&](const ExitStatus& how) { end = how; }});
  io.run();

  EXPECT_EQ(lines, std::vector<std::string>{"one"});
  EXPECT_EQ(end, ExitStatus{.exit_code = 3});
}

TEST(Fleet, AListenerDoesNotHearOfAKill) {
  asio::io_context io(1);
  Fleet fleet;
  fleet.start("it", {"sleep", "1000"},
              {io, [](const std::string&) {},
               [](const ExitStatus&) { FAIL() << "on_end ran after kill()"; }});
  EXPECT_TRUE(fleet.kill("it"));
  io.run();
}

TEST(Fleet, AStoppedProgramIsForgotten) {
  Fleet fleet;
  fleet.start("it", {"sleep", "1000"});
  fleet.stop("it");
  EXPECT_FALSE(fleet.is_up("it"));
  fleet.check();
}

TEST(Fleet, WaitForThrowsIfTheServerExits) {
  Fleet fleet;
  fleet.start("it", {"false"});
  EXPECT_THROW(fleet.wait_for(free_port()), std::runtime_error);
}

TEST(Ports, AreFreeUntilSomebodyListens) {
  const std::vector<std::uint16_t> ports = free_ports(100);
  EXPECT_EQ(std::set(ports.begin(), ports.end()).size(), ports.size());
  asio::io_context io;
  const asio::ip::tcp::acceptor server(io, {asio::ip::address_v4::loopback(), 0});
  const std::uint16_t port = server.local_endpoint().port();
  EXPECT_FALSE(is_free(port));
  Fleet().wait_for(port);
}

TEST(Ports, APortIsNotHandedOutTwice) {
  std::set<std::uint16_t> ports;
  for (int i = 0; i < 500; ++i) ASSERT_TRUE(ports.insert(free_port()).second);
}

}  // namespace
}  // namespace octet
