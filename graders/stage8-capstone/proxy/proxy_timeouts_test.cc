#include <fmt/format.h>

#include <chrono>
#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/proxy/proxy_fixture.h"
#include "graders/stage8-capstone/require.h"

/// Tests how a proxy handles deadlines and clients that disconnect.
namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

const ProxyConfig ten_second_deadline = {
    .health = {.fall = 100}, .check_interval = 1h, .response_timeout = 10s};

void expect_time_left(const Request& request, long max_ms) {
  // The tests skip a second to get past a retry's backoff, and the header is rounded down (8c.5).
  constexpr long tolerance_ms = 1'100;

  const std::string left = request.header(time_left_header).value_or("nothing");
  const long number = std::strtol(left.c_str(), nullptr, 10);
  require(number > max_ms - tolerance_ms && number <= max_ms, cite("8d.10"),
          "a request has {} ms left, but the upstream is told \"{}: {}\"", max_ms, time_left_header,
          left);
}

GRADED_TEST(Proxy, RequestsEndAtTheirDeadline, 5,
            "a request gets 504 at its deadline, and each attempt tells its upstream how much time "
            "is left" +
                cite("8d.10")) {
  ProxyWith<TwoUpstreams> proxy(ten_second_deadline);
  // Clients can shorten the deadline but cannot extend it beyond response_timeout.
  for (const auto& [requested_ms, seconds] :
       {std::pair("", 10), std::pair("4000", 4), std::pair("60000", 10)}) {
    Wire client(proxy);
    const std::string header = fmt::format("{}: {}\r\n", time_left_header, requested_ms);
    const Request first = proxy.forward_get(client, "/slow", *requested_ms == '\0' ? "" : header);
    expect_time_left(first, 1'000L * seconds);

    proxy.advance(2s);
    first.close();
    proxy.advance(1s);  // allow for retry backoff
    const Request second = proxy.expect_request("/slow");
    expect_time_left(second, 1'000 * seconds - 2'000);

    proxy.advance(seconds * 1s - 2s);  // one second past the deadline
    expect_response(client, 504);
    require(second.is_closed(), cite("8d.10"), "the deadline has passed, so the attempt must end");
  }
}

GRADED_TEST(
    Proxy, AClientCanShortenTheDeadline, 1,
    "a client's short deadline is enforced, and its header is replaced rather than repeated" +
        cite("8d.10")) {
  ProxyWith<TwoUpstreams> proxy(ten_second_deadline);
  Wire urgent(proxy, {.name = "a client with little time"});
  for (int i = 0; i < 2; ++i) proxy.expect_served(urgent, "/first");

  const Request brief = proxy.forward_get(urgent, "/brief", "time-left-ms: 100\r\n");
  require(brief.head.find(": 100\r\n") == brief.head.rfind(": 100\r\n"), cite("8d.10"),
          "the upstream must receive one Time-Left-Ms header, but it received two");

  proxy.advance(500ms);
  expect_response(urgent, 504);
}

GRADED_TEST(Proxy, ADownloadOutlivesTheDeadline, 1,
            "the deadline no longer applies once the response has started" + cite("8d.10")) {
  ProxyWith<TwoUpstreams> proxy(ten_second_deadline);
  Wire reader(proxy, {.name = "a client with a long download"});
  const Request download = proxy.forward_get(reader, "/long");
  download.send("HTTP/1.1 200 OK\r\nContent-Length: 12\r\n\r\npart");

  for (int i = 0; i < 2; ++i) {  // 12 s in total, but never silent for the whole 10 s
    proxy.advance(6s);
    download.send("part");
  }
  EXPECT_EQ(expect_response(reader, 200), "partpartpart")
      << "a response that started in time must not be cut off at the deadline" << cite("8d.10");
}

GRADED_TEST(
    Proxy, AClientThatLeavesCancelsItsRequest, 2,
    "the proxy abandons an attempt when its client disconnects, before or during the response" +
        cite("8d.10")) {
  ProxyWith<TwoUpstreams> proxy(ten_second_deadline);
  Wire reader(proxy, {.name = "a client with a long download"});
  const Request unread = proxy.forward_get(reader, "/unread");
  unread.send("HTTP/1.1 200 OK\r\nContent-Length: 12\r\n\r\npart");
  reader.receive_until("part");

  reader.reset();
  proxy.advance(1s);
  require(
      unread.is_closed(), cite("8d.10"),
      "the client disconnected during a download, but the proxy kept the upstream connection open");

  Wire client(proxy, {.name = "a client that leaves"});
  const Request request = proxy.forward_get(client, "/left");
  client.reset();
  proxy.advance(1s);
  require(request.is_closed(), cite("8d.10"),
          "the client disconnected while waiting for a response, but the proxy kept the upstream "
          "connection open");
  proxy.advance(1s);
  proxy.expect_no_request("the client has abandoned this request" + cite("8d.10"));
}

/// While /busy holds the only connection for 2 s, /hurried has to time out in the queue and
/// /patient is left with 8 of its 10 s.
GRADED_TEST(Proxy, QueuedRequestsTimeOut, 2,
            "time spent waiting for a connection counts toward the deadline" + cite("8d.10")) {
  ProxyWith<OneUpstream> proxy(
      {.check_interval = 1h, .max_connections = 1, .response_timeout = 10s});
  Wire busy(proxy, {.name = "the first client"});
  const Request first = proxy.forward_get(busy, "/busy");

  Wire waiting(proxy, {.name = "a client with more time"});
  waiting.send(get("/patient"));
  proxy.settle();
  Wire urgent(proxy, {.name = "a client with little time"});
  urgent.send(get("/hurried", fmt::format("{}: 100\r\n", time_left_header)));
  proxy.advance(500ms);
  expect_response(urgent, 504);

  proxy.advance(1'500ms);
  expect_reply(first, busy);
  expect_time_left(proxy.expect_request("/patient"), /*max_ms=*/8'000);

  busy.send(get("/late"));
  proxy.settle();
  proxy.stop();  // with one request in flight and another queued
}

GRADED_TEST(
    Proxy, ATimeoutIsAFailure, 2,
    "a request on a reused connection also times out, which counts as a failure of its upstream" +
        cite("8d.10", "8b.1")) {
  ProxyWith<OneUpstream> proxy({.health = {.fall = 1, .min_healthy_percent = 0},
                                .check_interval = 1h,
                                .response_timeout = 3s});
  Wire client(proxy);
  proxy.expect_served(client, "/first");

  proxy.forward_get(client, "/slow");
  for (int second = 0; second < 4; ++second) proxy.advance(1s);
  expect_response(client, 504);

  Wire next(proxy, {.name = "the next client"});
  proxy.settle();
  next.send(get("/next"));
  proxy.expect_no_request("the upstream has timed out, so it must get no request" + cite("8b.1"));
}

/// The 2,300 ms timeout runs from the request's head to the final response's head. We expect
/// silence 10 ms before the deadline, then cause some activity, and expect a 504 by 100 ms after
/// the deadline.
GRADED_TEST(Proxy, DeadlinesAreExact, 1,
            "neither an interim response nor a slow upload postpones the deadline" +
                cite("8d.10")) {
  ProxyWith<OneUpstream> proxy(
      {.health = {.fall = 100}, .check_interval = 1h, .response_timeout = 2'300ms});
  for (const bool uploads : {false, true}) {
    Wire client(proxy);
    proxy.expect_served(client, "/first");
    proxy.advance(3s);

    client.send(uploads ? post("/slow", 8) : get("/slow"));
    const Request request = proxy.expect_request("/slow");

    proxy.advance(2'290ms);
    client.expect_silence();

    if (uploads) {
      client.send("half");
    } else {
      request.send("HTTP/1.1 103 Early Hints\r\n\r\n");
    }
    proxy.advance(110ms);
    expect_response(client, 504);
  }

  Wire client(proxy, {.name = "a client with no time left"});
  client.send(get("/", fmt::format("{}: 0\r\n", time_left_header)));
  expect_response(client, 504);
}

/// Because the upstream never accepts, connection attempts hang once its backlog is full.
GRADED_TEST(Proxy, HangingConnectsTimeOut, 1,
            "a connection attempt that hangs ends at the deadline, or when the proxy stops" +
                cite("8d.7", "8d.10")) {
  ScriptedUpstream upstream("the upstream", /*is_down=*/true);
  upstream.listen(/*backlog=*/0);
  ProxyProcess proxy({&upstream}, {.health = {.fall = 100}, .check_interval = 1h});

  // The hurried clients time out, and the others are still connecting when the proxy stops.
  constexpr int hurried_clients = 4;
  constexpr int patient_clients = 2;
  std::vector<Wire> clients;
  for (int i = 0; i < hurried_clients + patient_clients; ++i) {
    clients.emplace_back(proxy).send(get("/", i < hurried_clients ? "Time-Left-Ms: 50\r\n" : ""));
  }

  proxy.advance(150ms);
  for (int i = 0; i < hurried_clients; ++i) expect_response(clients[i], 504);
  proxy.stop();
}

}  // namespace
}  // namespace octet::service::grader
