#include "graders/stage1-sockets/servers.h"

#include <asio/ip/address_v4.hpp>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/bytes.h"
#include "graders/harness/net/leaks.h"
#include "graders/stage1-sockets/frames.h"

namespace octet::sockets::grader {
namespace {

template <class Make, class Config>
grading::StartServer start(Make make, Config config, std::uint16_t port = 0) {
  return [=](asio::io_context& io) {
    const std::shared_ptr<Server> server =
        make(io, Endpoint(asio::ip::address_v4::loopback(), port), config);
    return grading::HostedServer{
        .server = server, .port = server->port(), .stop = [raw = server.get()] { raw->stop(); }};
  };
}

}  // namespace

grading::StartServer echo_server(EchoConfig config, std::uint16_t port) {
  return start(make_echo_server, config, port);
}

grading::StartServer kv_server(KvConfig config) {
  return start(make_kv_server, config);
}

grading::StartServer chat_server(ChatConfig config) {
  return start(make_chat_server, config);
}

void expect_pauses_to_be_allowed(grading::ServerProcess& server, const std::string& request,
                                 const std::string& reply) {
  grading::Wire wire(server, {.name = "client that pauses three times"});
  for (const std::string& piece : {request.substr(0, 4), request.substr(4, 1), request.substr(5)}) {
    server.advance(almost_a_minute);
    wire.send(piece);
  }
  wire.expect(reply);
}

void expect_lingering_close(grading::ServerProcess& server, const std::string& requests,
                            const std::string& replies) {
  server.settle();
  const std::size_t descriptors = server.open_descriptors();

  grading::Wire slow(server, {.name = "slow client that keeps sending", .receive_buffer = 4096});
  slow.send(requests);
  server.settle();
  slow.send_until_full(std::string(8 * megabyte, 'x'));
  server.settle();

  const std::string received = slow.receive_all().substr(0, replies.size());
  if (received != replies) {
    grading::fail("expected all replies before the server closes" + cite("1a.2") + ": " +
                  grading::difference(received, replies));
  }

  constexpr std::chrono::seconds max_linger{10};  // as 1a.2 states
  server.advance(max_linger);
  EXPECT_LE(server.open_descriptors(), descriptors)
      << "the server must close at most 10 seconds after its last reply" << cite("1a.2");
}

void expect_no_connection_leak(const grading::StartServer& start_server, const std::string& request,
                               const std::string& reply) {
  grading::ServerProcess server(start_server, {.name = "a server with many clients"});
  grading::expect_no_leak(server, "ended connections" + cite("1a.7"), [&] {
    grading::Wire resetting(server, {.name = "client that resets"});
    grading::Wire closing(server, {.name = "client that half-closes"});
    for (grading::Wire* const client : {&resetting, &closing}) {
      client->send(request);
      client->expect(reply);
    }

    resetting.reset();
    closing.shut_down_sending();
    closing.expect_close();
  });
}

void expect_echoes(grading::Wire& wire, std::string_view frames, std::size_t already_sent) {
  wire.send_and_expect(frames.substr(already_sent), frames,
                       "the replies differ from the frames that were sent" + cite("1a.3"));
}

void expect_echo(grading::Wire& wire, const std::string& payload) {
  wire.send(frame(payload));
  wire.expect(frame(payload));
}

void expect_served(grading::ServerProcess& server, const std::string& name) {
  grading::Wire wire(server, {.name = name});
  wire.send(header(17) + "is anybody");
  wire.expect_silence();
  wire.send(" there?");
  wire.expect(frame("is anybody there?"));
}

}  // namespace octet::sockets::grader
