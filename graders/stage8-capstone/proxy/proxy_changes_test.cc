#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/proxy/proxy_control.h"
#include "graders/stage8-capstone/proxy/proxy_fixture.h"
#include "graders/stage8-capstone/require.h"

/// Tests a proxy whose upstreams are added, removed or ejected while it runs.
namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

void expect_state(ProxyProcess& proxy, ProxyControl& control, const std::string& expected,
                  const std::string& why) {
  const std::string state = control.state(proxy);
  require(state == expected, cite("8d.8"), "{}, so upstreams() must say \"{}\", but it says \"{}\"",
          why, expected, state);
}

/// Checks that three requests reach exactly the upstreams in `usable`. With least_connections, we
/// have to let the proxy finish each request before sending the next.
void expect_round_robin(ProxyProcess& proxy, Wire& client,
                        const std::set<ScriptedUpstream*>& usable, const std::string& why,
                        Algorithm algorithm = Algorithm::round_robin) {
  std::set<ScriptedUpstream*> used;
  for (int i = 0; i < 3; ++i) {
    const Request request = proxy.forward_get(client, "/turn");
    require(usable.contains(request.upstream), cite("8d.8"), "{}, but {} gets a request", why,
            request.upstream->name());
    used.insert(request.upstream);
    expect_reply(request, client);
    if (algorithm == Algorithm::least_connections) proxy.settle();
  }
  require(used == usable, cite("8d.8"), "{}, but one of the usable upstreams gets no requests",
          why);
}

GRADED_TEST(Proxy, UpstreamsComeAndGo, 1,
            "requests in progress complete when their upstream is removed, while new ones go to "
            "the new upstream" +
                cite("8d.8")) {
  ScriptedUpstream old("the old upstream");
  ScriptedUpstream next("the new upstream");
  ProxyControl control;
  ProxyProcess proxy(control.start({&old}, {&next}), {&old, &next});
  Wire first(proxy, {.name = "the first client"});
  Wire second(proxy, {.name = "the second client"});

  const Request slow = proxy.forward_get(first, "/slow");
  proxy.expect_served(second, "/idle");

  control.change(proxy);
  expect_round_robin(proxy, second, {&next}, "only the new upstream is in the list");
  expect_reply(slow, first, "for /slow");
  expect_round_robin(proxy, first, {&next}, "only the new upstream is in the list");

  proxy.requests();  // lets the upstream notice closed connections
  require(old.open() == 0, cite("8d.8"),
          "the old upstream has left and has no requests, but the proxy keeps {} connections to it "
          "open",
          old.open());

  for (Wire* const client : {&first, &second}) {
    proxy.forward_get(*client, "/endless");
    control.change(proxy);
  }
  proxy.stop();  // must also abort requests at removed upstreams
}

/// We can tell the algorithms apart because least_connections avoids a busy upstream, whereas round
/// robin does not.
GRADED_TEST(Proxy, TheAlgorithmCanChange, 1,
            "set_upstreams() switches the balancing algorithm" + cite("8d.8")) {
  ScriptedUpstream left("the left upstream");
  ScriptedUpstream right("the right upstream");
  const Upstreams both{&left, &right};
  ProxyControl control;
  ProxyProcess proxy(control.start(both, both, {}, Algorithm::least_connections), both);

  control.change(proxy);
  Wire waiting(proxy, {.name = "a client that waits"});
  const Request slow = proxy.forward_get(waiting, "/slow");
  Wire client(proxy, {.name = "the next client"});
  expect_round_robin(
      proxy, client, {slow.upstream == &left ? &right : &left},
      "set_upstreams() has chosen least_connections, so requests must go to the idle upstream",
      Algorithm::least_connections);

  control.change(proxy);
  expect_round_robin(proxy, client, {&left, &right},
                     "round robin is back, so both upstreams take turns");
}

/// Both hosts remain in the list, but one drops to weight 0 and the other moves to a new address.
GRADED_TEST(Proxy, HostsCanChange, 1,
            "set_upstreams() updates the weight and the address of a host that stays in the list" +
                cite("8d.8")) {
  ScriptedUpstream left("the left upstream");
  ScriptedUpstream right("the right upstream");
  ScriptedUpstream drained("the left upstream without weight");
  ScriptedUpstream moved("the right upstream at its new address", right.address);
  drained.address = left.address;
  drained.address.host.weight = 0;
  ProxyControl control;
  ProxyProcess proxy(control.start({&left, &right}, {&drained, &moved}), {&left, &right, &moved});

  Wire client(proxy);
  expect_round_robin(proxy, client, {&left, &right}, "two upstreams are usable");

  control.change(proxy);
  expect_round_robin(proxy, client, {&moved},
                     "one host's weight dropped to 0, and the other moved to a new address");

  for (int second = 0; second < 3; ++second) {
    proxy.advance(1s);
    proxy.expect_no_request("no client has sent a request");
  }
  require(moved.checks > 0, cite("8d.8"),
          "the proxy must also send /health checks to a new upstream");
}

/// At a draining host, a request remains in progress until the last byte of the response.
GRADED_TEST(Proxy, HostsDrain, 1,
            "a host whose weight drops to 0 finishes its request but gets no new ones" +
                cite("8d.8")) {
  ScriptedUpstream upstream("the upstream");
  ScriptedUpstream drained("the upstream without weight");
  drained.address = upstream.address;
  drained.address.host.weight = 0;
  ProxyControl control;
  ProxyProcess proxy(control.start({&upstream}, {&drained}), {&upstream});

  Wire first(proxy, {.name = "the first client"});
  const Request slow = proxy.forward_get(first, "/slow");
  slow.send("HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nhalf");

  control.change(proxy);
  const std::string host = fmt::format("host {}: not usable", upstream.address.host.id.value);
  expect_state(proxy, control, host + ", 1 in progress",
               "the host's weight dropped to 0 during a response");

  Wire second(proxy, {.name = "the second client"});
  second.send(get("/next"));
  expect_response(second, 503);

  slow.send("half");
  expect_state(proxy, control, host + ", 0 in progress", "the last response has ended");
}

/// Makes requests fail in four ways, checking that none remains in progress. Only two of the
/// failures are the upstream's fault, which is one too few to eject it.
void fail_in_every_way(ProxyProcess& proxy, ProxyControl& control) {
  const std::string idle = control.state(proxy);
  Wire client(proxy, {.name = "a client whose upstream closes"});
  proxy.forward_get(client, "/closed").close();
  expect_response(client, 502);
  expect_state(proxy, control, idle, "the upstream has closed the connection of the only request");

  Wire leaving(proxy, {.name = "a client that leaves"});
  proxy.forward_get(leaving, "/left");
  leaving.reset();
  proxy.advance(1s);
  expect_state(proxy, control, idle, "the only client has disconnected");

  Wire uploader(proxy, {.name = "a client that leaves during its upload"});
  constexpr std::size_t size = 64 << 20;
  uploader.send(post("/upload", size));
  proxy.expect_request("/upload");
  uploader.send_until_full(std::string(size, 'x'));  // the upstream does not read it
  uploader.reset();
  proxy.advance(1s);
  expect_state(proxy, control, idle, "the only client has disconnected during its upload");

  Wire waiting(proxy, {.name = "a client that waits"});
  proxy.forward_get(waiting, "/slow");
  proxy.advance(31s);  // past the default response_timeout
  expect_response(waiting, 504);
  expect_state(
      proxy, control, idle,
      "all four requests have ended, and only two of the failures were the upstream's fault");
}

GRADED_TEST(Proxy, UpstreamHealthAndLoad, 3,
            "upstreams() reports which upstreams are usable and how many requests they have, "
            "however those requests end" +
                cite("8d.8")) {
  ScriptedUpstream left("the left upstream");
  ScriptedUpstream right("the right upstream");
  const ProxyConfig config{.algorithm = Algorithm::least_connections,
                           .health = {.fall = 3, .min_healthy_percent = 0},
                           .retries = {.max_attempts = 1},
                           .check_interval = 1h};
  ProxyControl control;
  ProxyProcess proxy(control.start({&left}, {&left, &right}, config), {&left, &right});

  fail_in_every_way(proxy, control);
  left.poll();
  require(left.checks <= 1, cite("8d.8"),
          "check_interval is 1 h, but the upstream has already received {} health checks",
          left.checks);
  control.change(proxy);

  // Failed requests must not count as load in the balancer either.
  std::vector<Wire> clients;
  for (int i = 0; i < 8; ++i) clients.emplace_back(proxy);
  for (Wire& client : clients) client.send(get("/"));
  const std::vector<Request> requests = proxy.requests(8);
  const auto at_left = std::ranges::count(requests, &left, &Request::upstream);
  require(at_left == 4, cite("8d.8"),
          "two idle upstreams get 8 requests, so each must have 4 with the algorithm "
          "least_connections, but the left one has {}",
          at_left);

  const auto state = [&](const char* of_left, int count) {
    return fmt::format("host {0}: {1}, {3} in progress; host {2}: usable, {3} in progress",
                       left.address.host.id.value, of_left, right.address.host.id.value, count);
  };
  expect_state(proxy, control, state("usable", 4), "each upstream has 4 requests");

  for (const Request& request : requests) {
    const char* const status = request.upstream == &left ? "500 Not Well" : "404 Not Found";
    request.send(fmt::format("HTTP/1.1 {}\r\nContent-Length: 0\r\n\r\n", status));
  }
  expect_state(
      proxy, control, state("not usable", 0),
      "the left upstream has failed 4 requests, while the right one returned only client errors");
}

GRADED_TEST(Proxy, HealthChecks, 4,
            "the proxy polls /health, ejects upstreams that fail or stay silent, and readmits "
            "those that recover" +
                cite("8d.8")) {
  ScriptedUpstream healthy("the healthy upstream");
  ScriptedUpstream unhealthy("the unhealthy upstream");
  ScriptedUpstream silent("the silent upstream");
  ScriptedUpstream drained("the upstream without weight");

  healthy.health = 404;  // any status below 500 passes
  unhealthy.health = 500;
  silent.health = std::nullopt;
  drained.address.host.weight = 0;

  ProxyProcess proxy({&healthy, &unhealthy, &silent, &drained},
                     {.health = {.fall = 2, .min_healthy_percent = 0}, .check_interval = 1s});

  const auto pass_time = [&] {
    for (int second = 0; second < 6; ++second) {
      proxy.expect_no_request("no client has sent a request");
      proxy.advance(1s);
    }
  };

  pass_time();
  require(unhealthy.checks >= 2, cite("8d.8"),
          "the proxy must ask each upstream for /health every second, but in 5 s it has asked {} "
          "times",
          unhealthy.checks);

  Wire client(proxy);
  expect_round_robin(proxy, client, {&healthy}, "only the healthy upstream is usable");

  unhealthy.health = 200;
  pass_time();
  expect_round_robin(proxy, client, {&healthy, &unhealthy},
                     "the unhealthy upstream passes its checks again, so two are usable");

  proxy.stop();  // with a check pending at the silent upstream
}

GRADED_TEST(
    Proxy, HealthChecksKeepTheirInterval, 1,
    "health checks continue on schedule while all connections are busy and the list is set again" +
        cite("8d.8")) {
  ScriptedUpstream upstream("the upstream");
  ProxyControl control;
  const ProxyConfig config{.health = {.fall = 1, .rise = 9, .min_healthy_percent = 0},
                           .check_interval = 4s,
                           .max_connections = 1,
                           .response_timeout = 1h};
  ProxyProcess proxy(control.start({&upstream}, {&upstream}, config), {&upstream});

  Wire client(proxy);
  const Request slow = proxy.forward_get(client, "/slow");

  for (int step = 1; step <= 4; ++step) {
    control.change(proxy);
    // We advance one second at a time so that no health check starts late.
    for (int second = 0; second < 3; ++second) proxy.advance(1s);
    proxy.requests(0);
  }

  require(upstream.checks >= 2, cite("8d.8"),
          "check_interval is 4 s, but in 12 s the upstream has had {} checks", upstream.checks);

  expect_reply(slow, client);
  proxy.expect_served(client, "/next");
}

/// With fall = 2, the 302 between the first two failures prevents an ejection. However, the 400 and
/// the disconnects that follow are not successes, which makes the third failure eject the upstream.
GRADED_TEST(Proxy, ClientErrorsDoNotAffectHealth, 1,
            "a success resets an upstream's failure count, but a 4xx response or a client's "
            "disconnect does not" +
                cite("8d.8")) {
  ProxyWith<OneUpstream> proxy({.health = {.fall = 2, .min_healthy_percent = 0},
                                .retries = {.max_attempts = 1},
                                .check_interval = 1h});

  const auto fail_once = [&] {
    Wire client(proxy, {.name = "a client whose upstream closes"});
    proxy.forward_get(client, "/closed").close();
    expect_response(client, 502);
  };
  const auto respond = [&](const char* status) {
    Wire client(proxy);
    proxy.forward_get(client, "/")
        .send(fmt::format("HTTP/1.1 {}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n", status));
    client.receive_until("\r\n\r\n");
  };

  fail_once();
  respond("302 Found");
  fail_once();
  respond("400 Bad Request");

  Wire leaving(proxy, {.name = "a client that leaves"});
  proxy.forward_get(leaving, "/left");
  leaving.reset();
  Wire uploader(proxy, {.name = "a client that disconnects during its upload"});
  uploader.send(post("/upload", 8));
  proxy.expect_request("/upload");
  uploader.close();
  proxy.advance(1s);

  fail_once();
  Wire last(proxy, {.name = "the last client"});
  proxy.settle();
  last.send(get("/last"));
  proxy.expect_no_request("the upstream has failed twice in a row, so it must get no request" +
                          cite("8d.8"));
  expect_response(last, 503);
}

}  // namespace
}  // namespace octet::service::grader
