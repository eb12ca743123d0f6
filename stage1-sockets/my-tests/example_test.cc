// Your own tests: ./lab grade 1 --my-tests (docs/learn/testing.md). This example needs part 1a.
#include "graders/harness/my_test.h"
#include "graders/harness/net/wire.h"
#include "stage1-sockets/api/solution.h"

namespace octet::sockets {
namespace {

grading::HostedServer start_echo(asio::io_context& io) {
  const std::shared_ptr<Server> server =
      make_echo_server(io, {asio::ip::address_v4::loopback(), 0}, {});
  return {.server = server, .port = server->port(), .stop = [raw = server.get()] { raw->stop(); }};
}

MY_TEST(HalfAFrame, "the server answers a frame only when it is complete") {
  grading::ServerProcess server(start_echo);
  grading::Wire client(server);
  const std::string frame = encode_frame("hello");

  client.send(frame.substr(0, 6));
  client.expect_silence();
  client.send(frame.substr(6));
  client.expect(frame);
}

}  // namespace
}  // namespace octet::sockets
