#include <fmt/format.h>

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/proxy/proxy_rig.h"
#include "graders/stage8-capstone/require.h"

/// Limits and large bodies.
namespace octet::service::trial {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t megabyte = 1 << 20;

void expect_two_connections(const ScriptedUpstream& upstream) {
  require(upstream.open() <= 2,
          "an upstream with max_connections = 2 has {} connections at a time (8d.4)",
          upstream.open());
}

void expect_failed_connections_to_count_no_more() {
  ScriptedUpstream upstream("the upstream", true);
  ProxyProcess proxy({&upstream}, {.retries = {.max_attempts = 1}, .max_connections = 2});
  for (int i = 0; i < 5; ++i) {
    Wire client(proxy);
    client.send(get("/early"));
    expect_response(client, 503);  // nobody listens
  }
  upstream.listen();
  Wire client(proxy);
  proxy.expect_served(client, "/late");
}

/// A request does not wait for a connection to another upstream.
void expect_limits_not_to_be_shared() {
  ScriptedUpstream left("the left upstream");
  ScriptedUpstream right("the right upstream");
  ProxyProcess proxy({&left, &right}, {.max_connections = 1});
  Wire one(proxy, {.name = "the first client"});
  Wire other(proxy, {.name = "the second client"});
  for (Wire* const client : {&one, &other}) client->send(get("/"));
  const std::size_t busy = proxy.requests().size();
  require(busy == 2,
          "two upstreams can have a connection each, so both must get a request at the same time, "
          "but only {} does (8d.4)",
          busy);
  proxy.stop();  // both upstreams are busy
}

/// A client that leaves the line must not get its turn.
void expect_lines_to_move_on() {
  ScriptedUpstream upstream("the upstream");
  ProxyProcess proxy({&upstream}, {.max_connections = 1});
  Wire busy(proxy, {.name = "the first client"});
  const Request request = proxy.ask(busy, "/busy");
  Wire hasty(proxy, {.name = "a client that leaves while it waits"});
  hasty.send(get("/left"));
  Wire next(proxy, {.name = "the next client"});
  proxy.settle();
  next.send(get("/next"));
  proxy.settle();
  hasty.reset();
  proxy.advance(1s);
  expect_reply(request, busy);
  expect_reply(proxy.expect_request("/next"), next, "at last");
}

/// Replies until no further request comes.
void reply_to_all(ProxyProcess& proxy) {
  for (auto requests = proxy.requests(); !requests.empty(); requests = proxy.requests()) {
    for (const Request& request : requests) request.reply("done");
  }
}

GRADED_TEST(Proxy, ConnectionsHaveALimit, 1,
            "no upstream gets more than max_connections, and no request waits forever (8d.4)") {
  ScriptedUpstream upstream("the upstream");
  ProxyProcess proxy({&upstream}, {.max_connections = 2});
  std::vector<Wire> clients;
  for (int i = 0; i < 6; ++i)
    clients.emplace_back(proxy, Wire::Options{.name = fmt::format("client {}", i)});
  for (std::size_t i = 0; i < clients.size(); ++i) clients[i].send(get("/" + std::to_string(i)));
  for (std::size_t replied = 0; replied < clients.size();) {
    const std::vector<Request> requests = proxy.requests();
    expect_two_connections(upstream);
    require(!requests.empty(),
            "{} of 6 requests have a response and no connection is in use, but the others still "
            "wait (8d.4)",
            replied);
    if (requests.size() == 2) requests[0].reply(requests[0].head.substr(4, 2));
    requests.back().close();  // another connection can take its place
    replied += requests.size();
  }
  reply_to_all(proxy);  // some requests may have been sent again at once

  // Idle connections count, too, when others are opened beside them.
  std::vector<Wire> late;
  for (int i = 0; i < 2; ++i) late.emplace_back(proxy);
  for (Wire& client : late) client.send(get("/get"));
  reply_to_all(proxy);
  for (Wire& client : late) expect_response(client, 200);
  for (Wire& client : late) client.send(post("/"));
  proxy.requests();
  expect_two_connections(upstream);
  proxy.stop();  // both connections are busy
  expect_failed_connections_to_count_no_more();
  expect_limits_not_to_be_shared();
  expect_lines_to_move_on();
}

/// Sends bytes until the proxy takes no more. Returns their number.
std::size_t send_until_full(ProxyProcess& proxy, const Request& request, std::size_t size) {
  const std::string all_bytes(size, 'x');
  std::string_view rest = all_bytes;
  for (std::size_t before = 0; before != rest.size() && !rest.empty(); proxy.settle()) {
    before = rest.size();
    for (std::size_t sent = 1; sent > 0 && !rest.empty(); rest.remove_prefix(sent)) {
      sent = request.send_some(rest);
    }
  }
  return size - rest.size();
}

/// An upstream responds before it has the whole body of a request, whose rest looks like another
/// one.
void expect_refused_uploads_to_end(ProxyProcess& proxy) {
  Wire client(proxy, {.name = "a client whose upload is refused"});
  client.send(post("/upload", 64 * megabyte) + "body");
  const Request upload = proxy.expect_request("/upload");
  expect_reply(upload, client, "no, thanks");
  Wire other(proxy, {.name = "another client"});
  const Request next = proxy.ask(other, "/other");
  require(next.connection != upload.connection,
          "the upstream lacks the rest of an upload, so it would take the next request on this "
          "connection for it (8d.6)");
  expect_reply(next, other);
  client.send_until_full(get("/hidden"));
  for (const Request& request : proxy.requests()) {
    require(request.connection == upload.connection,  // there it is still a body
            "the rest of an upload is no request, but the proxy passes it on as one (8d.6)");
  }
}

GRADED_TEST(Proxy, BodiesFlow, 1,
            "a body of any size flows through the proxy, and takes little memory there (8d.6)") {
  ScriptedUpstream upstream("the upstream");
  ProxyProcess proxy({&upstream});
  Wire client(proxy, {.receive_buffer = 32 << 10});
  proxy.expect_served(client, "/first");
  expect_refused_uploads_to_end(proxy);
  constexpr std::size_t size = 64 * megabyte;
  client.send(post("/upload", size));
  const Request upload = proxy.expect_request("/upload");
  const std::size_t sent = client.send_until_full(std::string(size, 'x'));
  const std::size_t memory = proxy.memory();
  require(memory <= 16 * megabyte,
          "the upstream does not read, so the proxy must stop reading an upload; it has {} MB of "
          "memory (8d.6)",
          memory / megabyte);
  require(sent < size, "the proxy takes a whole upload that nobody reads (8d.6)");
  // The upstream wants no more of it.
  upload.send("HTTP/1.1 413 Payload Too Large\r\nContent-Length: 3\r\n\r\nbig");
  EXPECT_EQ(expect_response(client, 413), "big");

  Wire reader(proxy, {.name = "a client that does not read", .receive_buffer = 32 << 10});
  const Request download = proxy.ask(reader, "/download");
  download.send(fmt::format("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n", size));
  const std::size_t taken = send_until_full(proxy, download, size);
  require(taken < size, "the proxy takes a whole download that its client does not read (8d.6)");
  reader.receive_until("\r\n\r\n");
  reader.receive(taken);  // the download goes on when its client reads
}

}  // namespace
}  // namespace octet::service::trial
