#include "graders/harness/net/server_process.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <array>
#include <asio/post.hpp>
#include <csignal>
#include <cstdlib>
#include <memory>
#include <stdexcept>
#include <vector>

#include "graders/harness/net/tests/failure.h"
#include "graders/harness/net/tests/small_servers.h"
#include "graders/harness/net/wire.h"
#include "graders/harness/sandbox/sanitizers.h"
#include "runtime/check.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;

std::string failure_in_handler(void (*each)()) {
  return failure_of([&] {
    ServerProcess server(with_behavior([each](Socket&, const std::string&) { each(); }));
    Wire wire(server);
    wire.send("hello");
    wire.expect("hello");
  });
}

TEST(ServerProcess, ReportsHowItEnded) {
  expect_contains(failure_in_handler([] { std::raise(SIGSEGV); }), "killed by SIGSEGV");
  expect_contains(failure_in_handler([] { std::exit(0); }), "it called exit(0)");
  expect_contains(failure_in_handler([] { throw std::runtime_error("out of tea"); }), "out of tea");
}

TEST(ServerProcess, ReportsWhyItDidNotStart) {
  const StartServer throws = [](asio::io_context&) -> HostedServer {
    throw std::runtime_error("the port is in use");
  };
  expect_contains(failure_of([&] { const ServerProcess server(throws); }), "the port is in use");

  const StartServer open = [](asio::io_context&) -> HostedServer { YOUR_CODE_HERE; };
  EXPECT_THROW(const ServerProcess server(open), NotWritten);
}

TEST(ServerProcess, TimersFireWhenTheClockMovesAndNotBefore) {
  const auto echo_from_another_loop = [](Socket& socket, const std::string& bytes) {
    asio::io_context own;
    Timer timer(own, 1s);
    timer.async_wait([&](asio::error_code) { echo(socket, bytes); });
    own.run();
  };
  for (const StartServer& start : {echoes_after<Timer>(1s), in_threads(echo_from_another_loop)}) {
    ServerProcess server(start);
    Wire wire(server);
    wire.send("hello");

    server.advance(999ms);
    wire.expect_silence();

    server.advance(1ms);
    wire.expect("hello");
  }
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its target

TEST(ServerProcess, ThereMayBeAThreadForEachClient) {
  ServerProcess server(in_threads([](Socket& socket, const std::string& bytes) {
    echo(socket, *std::make_unique<std::string>(bytes));  // threads allocate memory, too
    for (;;) pause();
  }));

  std::vector<Wire> clients;
  for (int i = 0; i < 120; ++i) {
    clients.emplace_back(server);
    clients.back().send("hello");
    clients.back().expect("hello");
  }
}

TEST(ServerProcess, DistinguishesIdlenessFromABusyLoop) {
  ServerProcess idle(echoes());
  idle.expect_idle();

  ServerProcess spinning(spins_and_echoes);
  expect_contains(failure_of([&] { spinning.expect_idle(); }), "keeps the CPU busy");
}

TEST(ServerProcess, SleepBeforeProgressDoesNotCount) {
  ServerProcess server(echoes());
  Watchdog watchdog(server);
  while (!watchdog.wait(-1, 0)) continue;

  watchdog.progress();
  EXPECT_EQ(watchdog.wait(-1, 0), std::nullopt);
}

TEST(ServerProcess, DescriptorsRunOut) {
  ServerProcess server(echoes());
  const std::size_t before = server.open_descriptors();
  server.limit_descriptors(2);

  Wire first(server);
  Wire second(server);
  Wire third(server);
  first.send("1");
  first.expect("1");
  second.send("2");
  second.expect("2");

  server.settle();
  EXPECT_EQ(server.open_descriptors(), before + 2);
}

TEST(ServerProcess, LargeAllocationsAreSeen) {
  constexpr std::size_t large = 50 << 20;
  ServerProcess server([](asio::io_context& io) {
    asio::post(io, [] { std::string().append(large, 'x'); });
    return echoes()(io);
  });

  server.settle();
  if (sanitized()) return;
  constexpr std::size_t pages_of_the_program = 4 << 20;
  EXPECT_GE(server.peak_memory() + pages_of_the_program, large);
  EXPECT_GE(server.largest_allocation(), large);
}

/// The server writes to 10 MiB of static memory and 10 MiB of heap. It also allocates and frees
/// another 10 MiB, which must not be counted even though a later allocation keeps free() from
/// returning those pages to the kernel.
TEST(ServerProcess, MemoryIsWhatWasWrittenAndNotFreed) {
  if (sanitized()) GTEST_SKIP() << "a sanitizer keeps what is freed";
  constexpr std::size_t large = 10 << 20;
  static std::array<char, large> array;
  std::vector<std::unique_ptr<char[]>> kept;

  ServerProcess server([&](asio::io_context& io) {
    asio::post(io, [&] {
      array.fill('x');
      kept.push_back(std::make_unique<char[]>(large));
      std::vector<std::unique_ptr<char[]>> freed;
      for (int i = 0; i < 100; ++i) freed.push_back(std::make_unique<char[]>(large / 100));
      kept.push_back(std::make_unique<char[]>(1));
    });
    return echoes()(io);
  });

  server.settle();
  EXPECT_NEAR(static_cast<double>(server.memory()), 2 * large, 1 << 20);
}

}  // namespace
}  // namespace octet::grading
