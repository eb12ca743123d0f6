// Part 8d: an HTTP proxy on real sockets, tested against scripted upstreams (scripted_upstream.h).
// Start with this file and proxy_messages_test.cc, then move on to failing upstreams
// (proxy_failures_test.cc), changing upstreams (proxy_changes_test.cc), resource limits
// (proxy_limits_test.cc) and deadlines (proxy_timeouts_test.cc).

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/proxy/proxy_fixture.h"
#include "graders/stage8-capstone/require.h"

/// Tests response routing, connection reuse and the safety of retries.
namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

/// A proxy that re-chunks a body may still send the CRLF that ends its last chunk.
constexpr std::size_t max_trailing_bytes = 2;

GRADED_TEST(
    Proxy, EachClientGetsItsOwnResponse, 2,
    "each response reaches the client that asked for it, whatever order the upstreams respond in" +
        cite("8d.1")) {
  ProxyWith<TwoUpstreams> proxy;
  Wire first(proxy, {.name = "the first client"});
  Wire second(proxy, {.name = "the second client"});
  for (int round = 0; round < 3; ++round) {
    const Request earlier = proxy.forward_get(first, fmt::format("/one/{}", round));
    const Request later = proxy.forward_get(second, fmt::format("/two/{}", round));
    require(later.upstream != earlier.upstream, cite("8a.2"),
            "two upstreams take turns, but {} gets two requests in a row", later.upstream->name());

    later.reply("for the second");
    earlier.reply("for the first");
    EXPECT_EQ(expect_response(second, 200), "for the second")
        << "the client must get the body of the response to its request" << cite("8d.1");
    EXPECT_EQ(expect_response(first, 200), "for the first")
        << "the client must get the body of the response to its request" << cite("8d.1");
  }

  proxy.expect_idle();
  proxy.stop();
}

GRADED_TEST(Proxy, ATruncatedResponseIsNoticed, 1,
            "the client's connection ends if the upstream closes in the middle of a response" +
                cite("8d.1")) {
  ProxyWith<OneUpstream> proxy;
  Wire client(proxy);

  const Request broken = proxy.forward_get(client, "/long");
  broken.send("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf");
  proxy.settle();
  broken.close();

  client.receive_until("\r\n\r\n");
  client.receive_all();  // waits for the close that signals the truncation
  proxy.expect_idle();
  proxy.stop();
}

GRADED_TEST(Proxy, PipelinedRequestsKeepTheirOrder, 1,
            "pipelined requests get their responses in order" + cite("8d.1")) {
  ProxyWith<TwoUpstreams> proxy;
  Wire client(proxy);
  const std::string put = "PUT /2 HTTP/1.1\r\nHost: notes\r\nContent-Length: 4\r\n\r\nbody";
  client.send(get("/1") + put + get("/3"));

  // The proxy can forward the requests one by one or together.
  for (std::size_t replied = 0; replied < 3;) {
    std::vector<Request> requests = proxy.requests();
    require(!requests.empty(), cite("8d.1"), "only {} of 3 requests reach an upstream", replied);
    // We reply in an order that differs from that of the requests, echoing each target.
    std::ranges::stable_partition(requests,
                                  [&](const Request& one) { return one.upstream == &proxy.right; });
    for (const Request& request : requests) {
      const std::string target = request.head.substr(4, 2);  // after "GET " or "PUT "
      request.reply(target);
    }
    replied += requests.size();
  }

  for (const char* const body : {"/1", "/2", "/3"}) {
    EXPECT_EQ(expect_response(client, 200), body)
        << "responses must come in the order of their requests" << cite("8d.1");
  }
}

GRADED_TEST(Proxy, MessagesMayArriveInPieces, 1,
            "requests and responses pass through however TCP splits them" + cite("8d.1")) {
  ProxyWith<OneUpstream> proxy;
  Wire client(proxy);
  client.send_in_pieces(get("/cut"), 10);  // TCP can split a message anywhere
  const Request cut = proxy.expect_request("/cut");
  for (const char* const piece : {"HTTP/1.1 200 OK\r\nConte", "nt-Length: 8\r\n\r\nhalf", "half"}) {
    cut.send(piece);
    proxy.settle();
  }
  EXPECT_EQ(expect_response(client, 200), "halfhalf")
      << "a response that arrives in pieces must reach the client intact" << cite("8d.1");
}

GRADED_TEST(Proxy, ExtraBytesReachNobody, 2,
            "bytes that an upstream sends after the end of a response never reach a client" +
                cite("8d.1")) {
  ProxyWith<OneUpstream> proxy({.check_interval = 1h});
  for (int round = 0; round < 2; ++round) {
    Wire client(proxy, {.name = fmt::format("client {}", round + 1)});
    const Request first = proxy.forward_get(client, "/first");
    first.send(
        "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"
        "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nwrong");
    EXPECT_EQ(expect_response(client, 200), "ok")
        << "bytes after the end of a response must be discarded" << cite("8d.1");

    const Request second = proxy.expect_served(client, "/second");
    require(second.connection != first.connection, cite("8d.1"),
            "the proxy must close a connection on which extra bytes arrived, but reuses it");

    // Some servers send an unsolicited 408 before closing an idle connection.
    second.send("HTTP/1.1 408 Request Timeout\r\nContent-Length: 0\r\n\r\n");
    proxy.settle();

    proxy.forward_get(client, "/third")
        .send("HTTP/1.1 304 Not Modified\r\nContent-Length: 5\r\n\r\nwrong");
    client.receive_until("\r\n\r\n");
    proxy.expect_served(client, "/fourth");
  }
}

GRADED_TEST(Proxy, AStartedResponseIsNotRetried, 1,
            "a response that breaks off is followed by neither a retry nor a 502" + cite("8d.1")) {
  ProxyWith<OneUpstream> proxy({.check_interval = 1h});
  Wire earlier(proxy);
  proxy.expect_served(earlier, "/first");  // leaves an idle connection

  for (const char* const rest :
       {"Content-Length: 9\r\n\r\nhalf", "Transfer-Encoding: chunked\r\n\r\n9\r\nhalf"}) {
    Wire client(proxy, {.name = "a client whose upstream closes"});
    const Request broken = proxy.forward_get(client, "/long");
    broken.send(fmt::format("HTTP/1.1 200 OK\r\n{}", rest));
    client.receive_until("half");

    broken.close();
    proxy.advance(1s);
    proxy.expect_no_request("a response has begun, so its request must not be sent again" +
                            cite("8d.1"));
    require(client.receive_all().size() <= max_trailing_bytes, cite("8d.1"),
            "after a truncated response, the proxy must close the client's connection, but it sent "
            "more bytes");
  }
}

/// Without a length or chunked encoding, only a reset distinguishes a truncated body from a
/// complete one (RFC 9112, §8).
GRADED_TEST(Proxy, AResetIsPassedOn, 1,
            "a client can tell that a response without a length was cut off by a reset" +
                cite("8d.1")) {
  ProxyWith<OneUpstream> proxy({.check_interval = 1h});
  Wire client(proxy, {.name = "a client whose upstream resets"});
  const Request broken = proxy.forward_get(client, "/endless");
  broken.send("HTTP/1.1 200 OK\r\n\r\nhalf");
  const bool has_chunks = !client.receive_until("half").ends_with("\r\n\r\nhalf");

  broken.reset();
  proxy.advance(1s);
  const std::string rest = client.receive_all();
  require(has_chunks ? rest.size() <= max_trailing_bytes : client.was_reset(), cite("8d.1"),
          "the upstream reset its connection mid-response, but the proxy ended the response "
          "normally, so the client cannot tell that it is truncated");
}

GRADED_TEST(Proxy, ConnectionsAreReused, 5,
            "an idle connection to an upstream is reused for the next request" + cite("8d.2")) {
  ProxyWith<OneUpstream> proxy;
  for (int i = 0; i < 20; ++i) {
    Wire client(proxy);
    expect_reply(proxy.forward_get(client, "/", i % 2 == 0 ? "" : "Connection: close\r\n"), client);
    client.close();
  }

  // One connection is enough (8d.2), but health checks open their own, and the next request may
  // arrive just before a connection returns to the pool.
  constexpr std::size_t max_accepted = 4;
  require(proxy.upstream.accepted() <= max_accepted, cite("8d.2"),
          "20 requests, one after the other, need one connection to the upstream; the proxy has "
          "opened {}",
          proxy.upstream.accepted());

  Wire last(proxy);
  proxy.expect_served(last, "/last");
  last.shut_down_sending();
  last.expect_close();  // no more requests can arrive
}

GRADED_TEST(Proxy, AnIdleConnectionMayEnd, 3,
            "clients do not notice when an upstream closes an idle connection" + cite("8d.2")) {
  ProxyWith<OneUpstream> proxy({.check_interval = 1h});
  Wire client(proxy);
  for (int round = 0; round < 3; ++round) {
    const Request before = proxy.expect_served(client, "/before");

    // 1. The upstream closes while the next request is in transit.
    proxy.pause();
    client.send(get("/after"));
    before.close();
    proxy.resume();
    proxy.advance(1s);  // allow for retry backoff
    expect_reply(proxy.expect_request("/after"), client, "again");

    // 2. The upstream closes just after receiving a request.
    proxy.forward_get(client, "/last").close();
    proxy.advance(1s);
    expect_reply(proxy.expect_request("/last"), client, "at last");
  }
}

GRADED_TEST(Proxy, OnlyOneResendIsFree, 1,
            "a request that breaks every idle connection gets at most one extra attempt" +
                cite("8d.2")) {
  ProxyWith<OneUpstream> proxy({.retries = {.max_attempts = 1}, .check_interval = 1h});
  Wire client(proxy);
  Wire other(proxy, {.name = "another client"});

  // Two overlapping requests leave two idle connections.
  const Request busy = proxy.forward_get(other, "/one");
  proxy.expect_served(client, "/two");
  expect_reply(busy, other);

  proxy.forward_get(client, "/fatal").close();
  proxy.advance(1s);  // allow for retry backoff
  for (const Request& again : proxy.requests()) again.close();
  proxy.advance(1s);

  proxy.expect_no_request("max_attempts is 1, and only one resend is exempt from it" +
                          cite("8d.2"));
  expect_response(client, 502);
}

/// Proxy with an idle connection to each of two upstreams, configured so that failures won't eject
/// them.
struct WarmProxy : ProxyWith<TwoUpstreams> {
  WarmProxy() : ProxyWith({.health = {.fall = 100}, .check_interval = 1h}) {
    Wire client(*this);
    for (const char* const target : {"/one", "/two"}) expect_served(client, target);
  }
};

constexpr std::size_t long_body = 100'000;

/// Checks that the upstream receives all `long_body` bytes of the body.
void expect_long_body(ProxyProcess& proxy, const Request& request) {
  std::size_t before = 0;
  do {
    before = request.body().size();
    proxy.settle();
    request.upstream->poll();
  } while (request.body().size() > before);
  require(before == long_body, cite("8d.3"),
          "{} must receive the whole body of a PUT, {} bytes, but it receives {}",
          request.upstream->name(), long_body, before);
}

GRADED_TEST(Proxy, APostIsNotRetried, 2,
            "a POST that an upstream may have executed is not retried" + cite("8d.3")) {
  WarmProxy proxy;
  Wire client(proxy);

  client.send(post("/order"));
  proxy.expect_request("/order").close();
  proxy.advance(1s);  // allow for retry backoff
  proxy.expect_no_request(
      "an upstream has read a POST and closed, so the order may have been executed; the proxy must "
      "not send it again" +
      cite("8d.3"));
  expect_response(client, 502);
}

GRADED_TEST(Proxy, IdempotentMethodsAreRetried, 2,
            "HEAD, OPTIONS, PUT, DELETE and TRACE are retried, but PATCH is not" + cite("8d.3")) {
  ProxyWith<TwoUpstreams> proxy({.health = {.fall = 100}, .check_interval = 1h});
  Wire client(proxy);

  const auto fail_once = [&](const char* method) {
    client.send(fmt::format("{} /note HTTP/1.1\r\nHost: notes\r\n\r\n", method));
    proxy.expect_request("/note").close();
    proxy.advance(1s);  // allow for retry backoff
  };

  for (const char* const method : {"HEAD", "OPTIONS", "PUT", "DELETE", "TRACE"}) {
    fail_once(method);
    const std::vector<Request> again = proxy.requests(1);
    require(again.size() == 1, cite("8d.2", "8d.3"),
            "{} is idempotent, so the proxy must send it again", method);
    expect_reply(again[0], client, "");
  }

  fail_once("PATCH");
  proxy.expect_no_request("PATCH is not idempotent, so the proxy must not send it again" +
                          cite("8d.3"));
  expect_response(client, 502);
}

GRADED_TEST(Proxy, APutIsOnlyRetriedInFull, 1,
            "a PUT with a long body is either retried with its whole body or not at all" +
                cite("8d.3")) {
  WarmProxy proxy;
  Wire client(proxy, {.name = "a client that uploads"});

  client.send(
      fmt::format("PUT /note HTTP/1.1\r\nHost: notes\r\nContent-Length: {}\r\n\r\n", long_body) +
      std::string(long_body, 'x'));
  const Request first = proxy.expect_request("/note");
  expect_long_body(proxy, first);

  first.close();
  proxy.advance(1s);  // allow for retry backoff

  for (const Request& second : proxy.requests(0)) {
    expect_long_body(proxy, second);
    expect_reply(second, client, "stored");
    return;
  }
  expect_response(client, 502);
}

GRADED_TEST(Proxy, AFailureAfterEarlyHintsGets502, 1,
            "a client gets 502 if the upstream closes after sending only an interim response" +
                cite("8d.1")) {
  WarmProxy proxy;
  Wire hinted(proxy, {.name = "a client that gets no final response"});
  hinted.send(post("/hints"));
  const Request hints = proxy.expect_request("/hints");
  hints.send("HTTP/1.1 103 Early Hints\r\n\r\n");
  hints.close();
  expect_response(hinted, 502);
}

GRADED_TEST(Proxy, AFailureDuringAnUploadGets502, 1,
            "a client gets 502 if the upstream closes in the middle of an upload" +
                cite("8d.1", "8d.6")) {
  WarmProxy proxy;
  Wire uploader(proxy, {.name = "a client in the middle of an upload"});
  uploader.send(post("/upload", 8) + "half");
  const Request upload = proxy.expect_request("/upload");
  EXPECT_EQ(upload.body(), "half")
      << "the proxy must not wait for the rest of a body" << cite("8d.6");
  upload.close();
  expect_response(uploader, 502);
}

}  // namespace
}  // namespace octet::service::grader
