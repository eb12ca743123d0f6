#include <sys/socket.h>
#include <unistd.h>

#include <cstdint>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/wire.h"
#include "graders/harness/sandbox/machine/machine.h"
#include "graders/stage1-sockets/frames.h"
#include "graders/stage1-sockets/servers.h"
#include "runtime/descriptor.h"

/// Tests of the listening port and of recovery from a failed accept.
namespace octet::sockets::grader {
namespace {

using grading::log_step;
using grading::ServerProcess;
using grading::Wire;
using namespace std::chrono_literals;

constexpr auto max_accept_backoff = 10s;  // after a failed accept

GRADED_TEST(Echo, DescriptorExhaustion, 1,
            "the server resumes accepting connections after running out of descriptors" +
                cite("1a.8")) {
  ServerProcess server(echo_server());
  Wire early(server, {.name = "early client"});
  expect_echo(early, "before");

  log_step("the server may open no more descriptors");
  server.limit_descriptors(0);
  Wire waiting(server, {.name = "waiting client"});
  waiting.send(frame("let me in"));
  server.settle();
  expect_echo(early, "meanwhile");

  log_step("the server may open descriptors again");
  server.limit_descriptors(std::nullopt);
  server.advance(max_accept_backoff);
  expect_served(server, "newcomer");

  server.settle();  // lets the server close the newcomer's connection
  log_step("the server may open one more descriptor");
  server.limit_descriptors(1);
  Wire last(server, {.name = "client with the last descriptor"});
  expect_echo(last, "in");
  Wire outside(server, {.name = "client outside"});
  server.settle();
  last.close();
  outside.close();
  // Accepting `outside` uses up the last descriptor again, which can cause a second backoff.
  for (int pause = 0; pause < 2; ++pause) server.advance(max_accept_backoff);
  expect_served(server, "client after that");
}

GRADED_TEST(Echo, LongDescriptorExhaustion, 1,
            "the server accepts again within 10 seconds, even after a day without descriptors" +
                cite("1a.8")) {
  ServerProcess server(echo_server(), {.name = "a server that has no descriptor for a day"});
  server.settle();  // lets any other threads finish opening descriptors
  server.limit_descriptors(0);
  Wire waiting(server, {.name = "waiting client"});
  for (int hour = 0; hour < 24; ++hour) server.advance(1h);

  log_step("the server may open descriptors again");
  server.limit_descriptors(std::nullopt);
  server.advance(max_accept_backoff);
  expect_served(server, "newcomer");
}

/// Returns a free port below the ephemeral range that other tests use.
std::uint16_t free_port() {
  grading::depend_on(grading::Need::sockets);
  const Descriptor probe(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));

  // Starting from our process ID keeps concurrent runs apart.
  constexpr int first_ephemeral_port = 32'768;
  const int first_candidate = 10'000 + getpid() % 20'000;
  for (int port = first_candidate; probe.number() >= 0 && port < first_ephemeral_port; ++port) {
    const Endpoint at(asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(port));
    if (::bind(probe.number(), at.data(), sizeof(sockaddr_in)) == 0) return at.port();
  }
  grading::fail("the test could not find a free port");
}

GRADED_TEST(Echo, ListensOnTheGivenPort, 1,
            "the server listens on the port that it was given" + cite("1a.9")) {
  const std::uint16_t port = free_port();
  ServerProcess server(echo_server({}, port), {.name = "a server with a given port"});
  ASSERT_TRUE(server.port() == port)
      << "expected the given port; port() returns another one" << cite("1a.9");
  expect_served(server, "client");
}

}  // namespace
}  // namespace octet::sockets::grader
