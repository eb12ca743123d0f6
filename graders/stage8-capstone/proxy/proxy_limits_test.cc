#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/leaks.h"
#include "graders/stage8-capstone/proxy/proxy_control.h"
#include "graders/stage8-capstone/proxy/proxy_fixture.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"

/// Tests a proxy's connection limits, backpressure and memory use.
namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t megabyte = 1 << 20;

/// A streaming proxy needs far less, whereas the tests offer it 30 to 64 MB to buffer (8d.6, 8d.7).
constexpr std::size_t max_proxy_memory = 16 * megabyte;

/// With a limit of two connections, we check after every action that the upstream has at most two
/// open and that no request waits while a connection is available.
GRADED_TEST(Proxy, ConnectionsHaveALimit, 3,
            "an upstream never has more than max_connections connections, and waiting requests get "
            "their turn" +
                cite("8d.4")) {
  enum Action {
    send_get,       // from a new client
    send_post,      // from a new client
    change_weight,  // toggles the upstream's weight between 1 and 3

    // Each of these finishes a random one of the requests that have reached the upstream.
    reply,
    reply_and_close,
    close_without_reply,
    client_leaves,
  };

  ScriptedUpstream upstream("the upstream");
  ScriptedUpstream heavier("the upstream with another weight");
  heavier.address = upstream.address;
  heavier.address.host.weight = 3;
  ProxyControl control;
  const ProxyConfig config{.check_interval = 1h, .max_connections = 2, .response_timeout = 1h};
  ProxyProcess proxy(control.start({&upstream}, {&heavier}, config), {&upstream});
  Random random(grading::seed(), "requests");
  std::map<std::string, Wire> clients;  // awaiting a response, keyed by request target
  std::vector<Request> busy;            // in progress at the upstream
  int created = 0;

  const auto perform_one = [&](Action action) {
    if (action == send_get || action == send_post) {
      const std::string target = fmt::format("/{}", ++created);
      clients.try_emplace(target, proxy)
          .first->second.send(action == send_get ? get(target) : post(target));
    } else if (action == change_weight) {
      control.change(proxy);
    } else {
      std::swap(busy[random.below(busy.size())], busy.back());
      const std::string& head = busy.back().head;
      const std::size_t target_begin = head.find('/');
      const std::string target = head.substr(target_begin, head.find(" HTTP") - target_begin);
      Wire& client = clients.at(target);

      if (action == client_leaves) {
        client.reset();
        proxy.advance(1s);
      } else if (action == close_without_reply) {
        busy.back().close();
        expect_response(client, 502);
      } else {
        busy.back().send(fmt::format("HTTP/1.1 200 OK\r\n{}Content-Length: {}\r\n\r\n{}",
                                     action == reply_and_close ? "Connection: close\r\n" : "",
                                     target.size(), target));
        if (action == reply_and_close) busy.back().close();
        EXPECT_EQ(expect_response(client, 200), target)
            << "each client must get the response to its own request" << cite("8d.1");
      }

      clients.erase(target);
      busy.pop_back();
    }

    const std::size_t due = std::min<std::size_t>(clients.size(), 2);
    for (const Request& request : proxy.requests(due - busy.size())) busy.push_back(request);
    if (upstream.open() > 2) proxy.requests();  // a close might still be in flight
    require(upstream.open() <= 2, cite("8d.4"),
            "an upstream with max_connections = 2 has {} connections at a time", upstream.open());
    require(busy.size() == due, cite("8d.4"),
            "{} clients wait, and max_connections is 2, but the upstream has {} requests",
            clients.size(), busy.size());
  };

  const auto perform = [&](std::initializer_list<Action> actions) {
    for (const Action action : actions) perform_one(action);
  };

  // 1. Two GETs open both connections and leave them idle.
  perform({send_get, send_get, reply, reply});

  // 2. A proxy that opens new connections for POSTs has to close idle ones to make room.
  perform({send_post, send_post, reply, send_post, reply, reply});

  // 3. Changing the weight while both connections are busy must not reset the limit, which means
  //    that the next three requests have to queue.
  perform({send_get, send_get, change_weight, send_get, send_post, send_get});

  // 4. However a request finishes, a queued request takes its place.
  perform({client_leaves, reply_and_close, reply});

  // 5. After another weight change, one more request queues and the remaining three finish.
  perform({change_weight, send_get, reply, client_leaves, reply});

  // 6. Connections that fail also free their slots. We use POSTs because they are not retried.
  perform({send_post, send_post, send_post, close_without_reply, close_without_reply, reply});

  // 7. After those failures, the limit is still exactly two.
  perform({send_get, send_get, send_get, reply, reply, reply});

  // 8. The proxy has to stop cleanly while both connections are busy.
  perform({send_post, send_get});
  proxy.stop();
}

GRADED_TEST(Proxy, RefusedConnectionsDoNotCount, 1,
            "a connection that was refused does not count toward max_connections" + cite("8d.4")) {
  ScriptedUpstream upstream("the upstream", /*is_down=*/true);
  ProxyProcess proxy({&upstream}, {.retries = {.max_attempts = 1}, .max_connections = 2});
  for (int i = 0; i < 5; ++i) {
    Wire client(proxy);
    client.send(get("/early"));
    expect_response(client, 503);  // the upstream is not listening yet
  }

  upstream.listen();
  Wire client(proxy);
  proxy.expect_served(client, "/late");
}

GRADED_TEST(Proxy, EachUpstreamHasItsOwnLimit, 1,
            "max_connections applies to each upstream separately" + cite("8d.4")) {
  ProxyWith<TwoUpstreams> proxy({.max_connections = 1});
  Wire one(proxy, {.name = "the first client"});
  Wire other(proxy, {.name = "the second client"});
  for (Wire* const client : {&one, &other}) client->send(get("/"));

  const std::size_t busy = proxy.requests(2).size();
  require(busy == 2, cite("8d.4"),
          "two upstreams can have a connection each, so both must get a request at the same time, "
          "but only {} does",
          busy);
  proxy.stop();  // both upstreams are busy
}

GRADED_TEST(Proxy, AClientCanLeaveTheQueue, 1,
            "a request that is waiting for a connection is dropped when its client leaves" +
                cite("8d.10")) {
  ScriptedUpstream upstream("the upstream");
  ProxyControl control;
  ProxyProcess proxy(control.start({&upstream}, {}, {.max_connections = 1}), {&upstream});

  Wire busy(proxy, {.name = "the first client"});
  const Request request = proxy.forward_get(busy, "/busy");
  Wire leaving(proxy, {.name = "a client that leaves while it waits"});
  leaving.send(get("/left"));
  Wire next(proxy, {.name = "the next client"});

  proxy.settle();
  next.send(get("/next"));
  proxy.settle();

  leaving.reset();
  proxy.advance(1s);
  const std::string state = control.state(proxy);  // might or might not include queued requests
  require(!state.ends_with(" 3 in progress"), cite("8d.10"),
          "one of three clients has left, so its request must end, but upstreams() says \"{}\"",
          state);

  expect_reply(request, busy);
  expect_reply(proxy.expect_request("/next"), next, "at last");
}

/// Returns 64 MB of digits.
std::string large_body() {
  std::string body;
  for (int i = 0; body.size() < megabyte; ++i) body += std::to_string(i);
  while (body.size() < 64 * megabyte) body += body;
  body.resize(64 * megabyte);
  return body;
}

/// Sends until the proxy stops reading and returns the number of bytes sent.
std::size_t send_until_full(ProxyProcess& proxy, const Request& request, std::string_view rest) {
  const std::size_t size = rest.size();
  for (std::size_t before = 0; before != rest.size() && !rest.empty(); proxy.settle()) {
    before = rest.size();
    for (std::size_t sent = 1; sent > 0 && !rest.empty(); rest.remove_prefix(sent)) {
      sent = request.send_some(rest);
    }
  }
  return size - rest.size();
}

GRADED_TEST(
    Proxy, UploadsAreStreamed, 4,
    "the proxy reads an upload no faster than the upstream does, and passes on an early response" +
        cite("8d.6")) {
  ProxyWith<OneUpstream> proxy;
  const std::string body = large_body();
  const std::string length = "Content-Length: 67108864\r\n\r\n";
  const std::string chunk = "Transfer-Encoding: chunked\r\n\r\n4000000\r\n";  // 64 MB, in hex

  for (const std::string& head :
       {"POST / HTTP/1.1\r\nHost: notes\r\n" + length, "PUT / HTTP/1.1\r\nHost: notes\r\n" + length,
        "PUT / HTTP/1.1\r\nHost: notes\r\n" + chunk}) {
    Wire client(proxy, {.receive_buffer = 32 << 10});
    const std::string first_bytes = "first";
    client.send(head + first_bytes);
    const Request upload = proxy.expect_request("/");

    const std::size_t sent =
        client.send_until_full(std::string_view(body).substr(first_bytes.size()));
    const std::size_t memory = proxy.memory();
    require(memory <= max_proxy_memory, cite("8d.6"),
            "the proxy must stop reading an upload that the upstream is not reading, but its "
            "memory use grew to {} MB",
            memory / megabyte);
    require(sent + first_bytes.size() < body.size(), cite("8d.6"),
            "the proxy buffers a whole upload that the upstream does not read");

    // The upstream rejects the upload without reading the rest.
    upload.send("HTTP/1.1 413 Payload Too Large\r\nContent-Length: 3\r\n\r\nbig");
    EXPECT_EQ(expect_response(client, 413), "big")
        << "the client must get a response that comes during its upload" << cite("8d.6");
    upload.close();
  }
  proxy.stop();
}

GRADED_TEST(Proxy, DownloadsAreStreamed, 4,
            "the proxy reads a response no faster than its client does" + cite("8d.6")) {
  ProxyWith<OneUpstream> proxy;
  const std::string body = large_body();
  const std::string length = "Content-Length: 67108864\r\n\r\n";
  const std::string chunk = "Transfer-Encoding: chunked\r\n\r\n4000000\r\n";  // 64 MB, in hex

  for (const std::string& rest : {length, chunk, std::string("\r\n")}) {
    Wire reader(proxy, {.name = "a client that does not read", .receive_buffer = 32 << 10});
    const Request download = proxy.forward_get(reader, "/download");
    download.send("HTTP/1.1 200 OK\r\n" + rest);
    const std::size_t taken = send_until_full(proxy, download, body);
    require(taken < body.size(), cite("8d.6"),
            "the proxy buffers a whole download that its client does not read");

    // While one download is stalled, other clients are served, and the download can resume.
    if (rest != length) continue;
    Wire other(proxy, {.name = "another client"});
    proxy.expect_served(other, "/other");
    reader.receive_until("\r\n\r\n");
    require(body.starts_with(reader.receive(taken)), cite("8d.6"),
            "a download must continue unchanged when its client reads");
  }
  proxy.stop();
}

/// The upstream responds before receiving the whole body, the rest of which looks like another
/// request.
GRADED_TEST(Proxy, ARejectedUploadEndsItsConnections, 1,
            "after an early response, the rest of an upload is never mistaken for another request" +
                cite("8d.6")) {
  ProxyWith<OneUpstream> proxy;
  Wire client(proxy, {.name = "a client whose upload is rejected"});
  client.send(post("/upload", 64 * megabyte) + "body");
  const Request upload = proxy.expect_request("/upload");
  expect_reply(upload, client, "no, thanks");

  Wire other(proxy, {.name = "another client"});
  const Request next = proxy.forward_get(other, "/other");
  require(next.connection != upload.connection, cite("8d.6"),
          "the proxy reuses a connection with an incomplete upload, so the upstream would read the "
          "next request as part of the body");
  expect_reply(next, other);

  client.send_until_full(get("/hidden"));
  for (const Request& request : proxy.requests()) {
    require(request.connection == upload.connection,  // there, the bytes are still part of the body
            cite("8d.6"),
            "the rest of an upload is not a request, but the proxy passes it on as one");
  }
}

/// The client requests 30 MB of header-only responses without reading any.
GRADED_TEST(
    Proxy, UnreadResponsesTakeLittleMemory, 1,
    "the proxy stops serving a client that pipelines requests without reading the responses" +
        cite("8d.7")) {
  ProxyWith<OneUpstream> proxy;
  Wire client(proxy, {.name = "a client that does not read", .receive_buffer = 32 << 10});
  std::string requests;
  for (int i = 0; i < 500; ++i) requests += "HEAD / HTTP/1.1\r\nHost: notes\r\n\r\n";
  client.send_until_full(requests);

  const std::string head = fmt::format("HTTP/1.1 200 OK\r\nContent-Length: 0\r\nFiller: {}\r\n\r\n",
                                       std::string(60'000, 'x'));

  for (auto asked = proxy.requests(); !asked.empty(); asked = proxy.requests(0)) {
    for (const Request& request : asked) send_until_full(proxy, request, head);
    const std::size_t memory = proxy.memory();
    require(memory <= max_proxy_memory, cite("8d.7"),
            "the proxy must stop serving a client that does not read its responses, but the "
            "proxy's memory use grew to {} MB",
            memory / megabyte);
  }
}

/// Since the POST either reuses or replaces the GET's connection, no connection remains after each
/// iteration.
GRADED_TEST(Proxy, ClosedConnectionsDoNotLeak, 1,
            "a connection that has ended leaves no memory behind" + cite("8d.7")) {
  ProxyWith<OneUpstream> proxy({.check_interval = 1h, .max_connections = 1});
  grading::expect_no_leak(proxy, "ended connections" + cite("8d.7"), [&] {
    Wire client(proxy);
    const Request first = proxy.expect_served(client, "/first");
    client.send(post("/last"));
    const Request last = proxy.expect_request("/last");
    last.send("HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
    expect_response(client, 200);
    first.close();
    last.close();
    client.reset();  // frees the port immediately
  });
}

GRADED_TEST(Proxy, ClosedIdleConnectionsDoNotLeak, 1,
            "an idle connection that its upstream has closed leaves no memory behind" +
                cite("8d.7")) {
  ProxyWith<OneUpstream> proxy({.retries = {.budget_percent = 200}, .check_interval = 1h});
  grading::expect_no_leak(proxy, "idle connections that were closed" + cite("8d.7"), [&] {
    Wire client(proxy);
    client.send(get("/"));
    const std::vector<Request> prompt = proxy.requests(0);
    if (prompt.empty()) proxy.advance(RetryConfig().first_delay);  // allow for retry backoff
    const Request request = prompt.empty() ? proxy.expect_request("/") : prompt.front();
    expect_reply(request, client);
    request.close();
    client.reset();  // frees the port immediately
  });
}

GRADED_TEST(Proxy, InterimResponsesAreStreamed, 1,
            "the proxy reads interim responses no faster than its client does" + cite("8d.7")) {
  ProxyWith<OneUpstream> proxy;
  Wire client(proxy, {.name = "a client that does not read", .receive_buffer = 32 << 10});
  std::string hints = "HTTP/1.1 103 Early Hints\r\nLink: " + std::string(4'000, 'x') + "\r\n\r\n";
  while (hints.size() < 60 * megabyte) hints += hints;
  require(send_until_full(proxy, proxy.forward_get(client, "/"), hints) < hints.size(),
          cite("8d.7"),
          "the proxy must stop reading interim responses when the client does not read them, but "
          "it accepted 60 MB");
}

}  // namespace
}  // namespace octet::service::grader
