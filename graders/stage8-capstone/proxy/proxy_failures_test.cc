#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/proxy/proxy_control.h"
#include "graders/stage8-capstone/proxy/proxy_fixture.h"
#include "graders/stage8-capstone/require.h"

/// Tests how a proxy retries and hedges when upstreams fail or are slow.
namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

/// All three upstreams fail the same request, one after the other.
void expect_three_attempts(ProxyProcess& proxy) {
  Wire client(proxy, {.name = "an unlucky client"});
  client.send(get("/lost"));
  std::set<const ScriptedUpstream*> tried;
  for (int attempt = 1; attempt <= 3; ++attempt) {
    const Request lost = proxy.expect_request("/lost");
    require(tried.insert(lost.upstream).second, cite("8d.9"),
            "the request is retried at {} although another upstream has not been tried",
            lost.upstream->name());
    lost.close();
    proxy.advance(1s);  // allow for retry backoff
  }

  proxy.expect_no_request("3 attempts have failed, and max_attempts is 3" + cite("8c.1"));
  expect_response(client, 502);
}

/// We use bounded_hash because it would keep picking the same upstream unless the proxy excluded
/// that one.
GRADED_TEST(
    Proxy, RetriesGoToAnotherUpstream, 5,
    "a failed request is retried at an upstream that has not had it yet, up to max_attempts" +
        cite("8d.9")) {
  ScriptedUpstream first("the first upstream");
  ScriptedUpstream second("the second upstream");
  ScriptedUpstream third("the third upstream");
  ProxyProcess proxy({&first, &second, &third},
                     {.algorithm = Algorithm::bounded_hash,
                      .health = {.fall = 100},
                      .retries = {.budget_percent = 200, .min_budget = 2},
                      .check_interval = 1h});

  expect_three_attempts(proxy);

  Wire client(proxy);
  for (int round = 0; round < 3; ++round) {
    const Request failed = proxy.forward_get(client, "/page");
    failed.close();
    proxy.advance(1s);  // allow for retry backoff
    Request next = proxy.expect_request("/page");
    if (round == 1) {  // a reused connection failed, which permits one resend to the same host
      next.close();
      proxy.advance(1s);
      next = proxy.expect_request("/page");
    }
    require(next.upstream != failed.upstream, cite("8d.9"),
            "{} has failed this request, so the next attempt must go to another one",
            failed.upstream->name());
    expect_reply(next, client);
  }
}

GRADED_TEST(Proxy, ARetryDoesNotRepeatATurn, 1,
            "after a retry, round robin does not send the next request to the upstream that has "
            "just failed" +
                cite("8d.9")) {
  ScriptedUpstream first("the first upstream");
  ScriptedUpstream second("the second upstream");
  ScriptedUpstream third("the third upstream");
  ProxyProcess proxy({&first, &second, &third}, {.balancer = {.seed = grading::seed()},
                                                 .health = {.fall = 100},
                                                 .retries = {.min_budget = 100},
                                                 .check_interval = 1h});

  const ScriptedUpstream* failed = nullptr;
  for (int round = 0; round < 4; ++round) {
    Wire client(proxy);
    const Request request = proxy.forward_get(client, "/page");
    require(request.upstream != failed, cite("8d.9"),
            "{} failed the previous request, and after the retry it gets the next one too, "
            "although it is another upstream's turn",
            request.upstream->name());
    failed = request.upstream;

    request.close();
    proxy.advance(1s);  // allow for retry backoff
    proxy.expect_request("/page").send(
        "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
    expect_response(client, 200);
  }
}

/// If the connection was refused, no upstream has seen the request, which makes a retry safe.
GRADED_TEST(Proxy, AnUnsentPostIsRetried, 2,
            "a POST whose connection was refused is retried at another upstream" + cite("8d.3")) {
  ScriptedUpstream down("the upstream that is down", /*is_down=*/true);
  ScriptedUpstream up("the other upstream");
  ProxyProcess proxy({&down, &up}, {.check_interval = 1h});
  Wire client(proxy);
  for (const char* const target : {"/one", "/two"}) {  // one will hit the upstream that is down
    client.send(post(target, 4) + "body");
    proxy.advance(1s);  // allow for retry backoff
    const Request request = proxy.expect_request(target);
    EXPECT_EQ(request.body(), "body")
        << "a retried request must include its whole body" << cite("8d.3");
    expect_reply(request, client);
  }
}

/// All retries go to the only upstream with a nonzero weight, after a backoff of up to an hour.
GRADED_TEST(
    Proxy, RetriesWaitForTheirDelay, 1,
    "a retry waits for its backoff delay, and is dropped if the client leaves in the meantime" +
        cite("8d.9", "8d.10")) {
  ScriptedUpstream upstream("the upstream");
  ScriptedUpstream drained("the upstream without weight");
  drained.address.host.weight = 0;
  ProxyProcess proxy({&upstream, &drained},
                     {.health = {.fall = 100},
                      .retries = {.min_budget = 100, .first_delay = 1h, .max_delay = 1h},
                      .check_interval = 100h,
                      .response_timeout = 100h});

  std::vector<Wire> clients;
  constexpr std::size_t staying_clients = 10;  // the other half will leave
  for (std::size_t i = 0; i < 2 * staying_clients; ++i) {
    clients.emplace_back(proxy).send(get(i < staying_clients ? "/stays" : "/leaves"));
  }

  // 1. Every first attempt fails.
  for (const Request& request : proxy.requests()) request.close();
  require(proxy.requests().size() < clients.size(), cite("8c.3"),
          "retries must wait for their backoff delays, but all 20 were sent immediately");

  // 2. After the longest possible backoff, the retries arrive and fail too.
  proxy.advance(1h);
  const std::vector<Request> retries = proxy.requests(1);
  require(!retries.empty(), cite("8d.9"),
          "the only usable upstream must get the retries, but it gets none");
  for (const Request& request : retries) request.close();

  // 3. Half of the clients leave during the second backoff.
  proxy.settle();
  for (std::size_t i = staying_clients; i < clients.size(); ++i) clients[i].reset();
  proxy.advance(1s);
  proxy.requests(0);  // discards the retries that were sent before the proxy could notice

  proxy.advance(30min);
  for (const Request& request : proxy.requests(0)) {
    require(request.head.starts_with("GET /stays"), cite("8d.10"),
            "a request is sent again although its client has left");
  }

  proxy.stop();  // with retries still in their backoff
}

/// Sends a request, stalls long enough to trigger a hedge, and returns the first attempt.
Request start_slow_request(ProxyProcess& proxy, Wire& client, std::string_view lines = "") {
  const Request slow = proxy.forward_get(client, "/slow", lines);
  proxy.advance(100ms);  // exceed the hedging delay of about 20 ms
  proxy.advance(100ms);  // allow for the backoff that retry() can add
  return slow;
}

/// Serves 120 requests in 20 ms each, which exceeds the 100 samples needed to start hedging slower
/// attempts.
std::vector<Wire> warm_up_latencies(ProxyProcess& proxy, const std::string& lines = "") {
  std::vector<Wire> clients;
  for (int i = 0; i < 120; ++i) clients.emplace_back(proxy);
  for (Wire& client : clients) client.send(get("/usual"));
  proxy.advance(20ms);
  for (const Request& request : proxy.requests(clients.size())) {
    request.send("HTTP/1.1 200 OK\r\n" + lines + "Content-Length: 4\r\n\r\ndone");
  }
  for (Wire& client : clients) expect_response(client, 200);
  return clients;
}

/// The budget is enough for two hedged requests.
GRADED_TEST(Proxy, SlowAttemptsAreHedged, 3,
            "a slow idempotent request is hedged within the retry budget, and the slower attempt "
            "is canceled" +
                cite("8d.9")) {
  ProxyWith<TwoUpstreams> proxy({.health = {.fall = 1},
                                 .retries = {.max_attempts = 2,
                                             .budget_percent = 0,
                                             .min_budget = 2,
                                             .first_delay = 1ms,
                                             .hedge_percentile = 95},
                                 .check_interval = 1h});
  std::vector<Wire> clients = warm_up_latencies(proxy);

  // 1. An attempt that is faster than usual is not hedged.
  const Request quick = proxy.forward_get(clients[1], "/quick");
  for (int i = 0; i < 2; ++i) proxy.advance(5ms);
  proxy.expect_no_request(
      "an attempt has taken 10 ms, and the usual latency is 20 ms, so it must not be hedged" +
      cite("8c.6"));
  expect_reply(quick, clients[1]);

  // 2. Neither is a POST, however slow.
  clients[1].send(post("/order"));
  const Request order = proxy.expect_request("/order");
  for (int i = 0; i < 2; ++i) proxy.advance(100ms);
  proxy.expect_no_request("a POST is not idempotent, so it must not be sent twice" + cite("8c.1"));
  expect_reply(order, clients[1]);

  for (const bool hedge_wins : {true, false}) {
    // 3. A slow GET is hedged, and the loser is canceled without ejecting its upstream.
    Wire& client = clients[hedge_wins ? 3 : 4];
    const Request slow = start_slow_request(proxy, client, "Connection: close\r\n");
    const Request hedge = proxy.expect_request("/slow");
    const Request& loser = hedge_wins ? slow : hedge;
    expect_reply(hedge_wins ? hedge : slow, client, "first");
    proxy.settle();
    require(loser.is_closed(), cite("8d.9"),
            "the client has its response, so the other attempt must end");

    const auto is_next = [&] {
      return proxy.expect_served(clients[2], "/next").upstream == loser.upstream;
    };
    require(is_next() || is_next(), cite("8d.8"),
            "{} only lost a race between hedged attempts, which is not a failure, but it no longer "
            "gets requests",
            loser.upstream->name());
  }

  // 4. With the budget spent, the next slow GET is not hedged.
  const Request last = start_slow_request(proxy, clients[0]);
  proxy.expect_no_request(
      "two hedged requests have used up the budget, so this one must not be hedged" + cite("8c.6"));
  expect_reply(last, clients[0]);
}

GRADED_TEST(
    Proxy, OnlyOneHedgedResponseCounts, 1,
    "the client gets the whole of the response that starts first, and nothing of the other" +
        cite("8d.9")) {
  ProxyWith<TwoUpstreams> proxy({.health = {.fall = 1},
                                 .retries = {.max_attempts = 2, .hedge_percentile = 50},
                                 .check_interval = 1h});
  Wire client = std::move(warm_up_latencies(proxy)[0]);

  const auto expect_to_win = [&](const Request& winner, const auto& meanwhile) {
    winner.send("HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nhalf");
    proxy.settle();
    meanwhile();
    for (int i = 0; i < 2; ++i) proxy.advance(100ms);
    proxy.expect_no_request("the response has begun, so no other attempt must begin" +
                            cite("8c.6"));
    winner.send("half");
    EXPECT_EQ(expect_response(client, 200), "halfhalf")
        << "the client must get the response that started first" << cite("8d.9");
  };

  // 1. Once a response has started, it is not hedged.
  expect_to_win(proxy.forward_get(client, "/long"), [] {});

  for (const bool hedge_wins : {true, false}) {
    const Request slow = start_slow_request(proxy, client);
    const Request hedge = proxy.expect_request("/slow");
    // 2. One attempt starts responding, and then the other responds as well.
    expect_to_win(hedge_wins ? hedge : slow, [&] {
      (hedge_wins ? slow : hedge).send_some("HTTP/1.1 204 No Content\r\n\r\n");
    });
  }

  const Request slow = start_slow_request(proxy, client);
  proxy.expect_request("/slow").close();
  proxy.advance(100ms);
  // 3. The hedge has failed, but the original attempt must still be able to respond.
  for (const Request& again : proxy.requests(0)) again.close();  // fail any resend of the hedge
  proxy.advance(100ms);
  expect_reply(slow, client, "the hedged request has failed, but this one has not");
}

/// During the warm-up, the upstreams close every connection, because a failure on a reused
/// connection could be resent without counting as an attempt. We also skew the weights so that a
/// hedge would go to the same upstream unless the proxy excluded that one.
GRADED_TEST(Proxy, HedgedAttemptsMayFail, 1,
            "hedged attempts count toward max_attempts, fail independently, and both end when "
            "their request does" +
                cite("8d.9", "8d.10")) {
  ScriptedUpstream left("the left upstream");
  ScriptedUpstream right("the right upstream");
  left.address.host.weight = 50;
  ProxyProcess proxy({&left, &right}, {.algorithm = Algorithm::weighted,
                                       .health = {.fall = 100},
                                       .retries = {.max_attempts = 2, .hedge_percentile = 95},
                                       .check_interval = 1h});
  warm_up_latencies(proxy, "Connection: close\r\n");

  // 1. Two failures exhaust max_attempts, whether the second attempt is a hedge or a retry.
  for (const bool is_hedged : {true, false}) {
    Wire client(proxy);
    const Request first =
        is_hedged ? start_slow_request(proxy, client) : proxy.forward_get(client, "/slow");
    if (is_hedged) proxy.expect_request("/slow").close();
    first.close();
    if (!is_hedged) {
      for (int i = 0; i < 2; ++i) proxy.advance(100ms);
      proxy.expect_request("/slow").close();
    }

    for (int i = 0; i < 3; ++i) proxy.advance(100ms);
    proxy.expect_no_request("max_attempts is 2, and a hedged request is an attempt, too" +
                            cite("8c.6"));
    expect_response(client, 502);
  }

  // 2. Both attempts are canceled when the client leaves or the 30 s deadline passes.
  for (const bool leaves : {true, false}) {
    Wire client(proxy);
    const Request slow = start_slow_request(proxy, client);
    const Request hedge = proxy.expect_request("/slow");
    require(hedge.upstream != slow.upstream, cite("8d.9"),
            "a hedged request must go to another upstream");
    if (leaves) client.reset();
    proxy.advance(leaves ? 1s : 30s);
    require(slow.is_closed() && hedge.is_closed(), cite("8d.10"), "{}, so both attempts must end",
            leaves ? "the client has left" : "the deadline has passed");
    if (!leaves) expect_response(client, 504);
  }

  Wire client(proxy);
  const Request slow = start_slow_request(proxy, client);
  const Request hedge = proxy.expect_request("/slow");
  // 3. When the original attempt fails, the hedge continues.
  slow.close();
  proxy.settle();
  require(!hedge.is_closed(), cite("8d.9"),
          "the hedged attempt must continue after the original attempt fails, but the proxy "
          "canceled it");
  expect_reply(hedge, client);

  start_slow_request(proxy, client);
  proxy.stop();  // both attempts are in flight
}

/// Changes the upstreams and starts the response while a hedge might still be in its backoff.
void expect_a_slow_attempt_to_survive(const Upstreams& later) {
  ScriptedUpstream left("the left upstream");
  ScriptedUpstream right("the right upstream");
  ProxyControl control;
  const ProxyConfig config{.retries = {.hedge_percentile = 50}, .check_interval = 1h};
  ProxyProcess proxy(control.start({&left, &right}, later, config), {&left, &right});

  Wire client = std::move(warm_up_latencies(proxy)[0]);
  const Request slow = proxy.forward_get(client, "/slow");
  proxy.advance(100ms);

  control.change(proxy);
  slow.send("HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nhalf");
  proxy.advance(100ms);

  slow.send("half");
  EXPECT_EQ(expect_response(client, 200), "halfhalf")
      << "requests in progress must continue" << cite("8d.8");
}

GRADED_TEST(
    Proxy, HedgingSurvivesUpstreamChanges, 1,
    "a slow attempt still completes if the upstreams change while its hedged request is pending" +
        cite("8d.8", "8d.9")) {
  ScriptedUpstream down("an upstream that is down", /*is_down=*/true);
  for (const auto& later : {Upstreams{&down}, Upstreams{}}) expect_a_slow_attempt_to_survive(later);
}

}  // namespace
}  // namespace octet::service::grader
