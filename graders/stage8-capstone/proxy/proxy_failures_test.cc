#include <fmt/format.h>

#include <chrono>
#include <cstdlib>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/proxy/proxy_rig.h"
#include "graders/stage8-capstone/require.h"

/// Upstreams that fail or are slow, and clients that wait or leave.
namespace octet::service::trial {
namespace {

using namespace std::chrono_literals;

/// All three upstreams fail the same request, one after the other.
void expect_three_attempts(ProxyProcess& proxy) {
  Wire client(proxy, {.name = "a client without luck"});
  client.send(get("/lost"));
  std::set<const ScriptedUpstream*> tried;
  for (int attempt = 1; attempt <= 3; ++attempt) {
    const Request lost = proxy.expect_request("/lost");
    require(tried.insert(lost.upstream).second,
            "{} gets a request again that another upstream has not had yet (8d.9)",
            lost.upstream->name());
    lost.close();
    proxy.advance(1s);  // the retry may wait for a while
  }
  proxy.expect_no_request("3 attempts have failed, and max_attempts is 3 (8c.1)");
  expect_response(client, 502);
}

/// With this algorithm, all requests of one client go to the same upstream, as long as it is
/// usable.
void expect_failures_to_move_on() {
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
    const Request failed = proxy.ask(client, "/page");
    failed.close();
    proxy.advance(1s);  // the retry may wait for a while
    const Request next = proxy.expect_request("/page");
    require(next.upstream != failed.upstream,
            "{} has failed this request, so the next attempt must go to another one (8d.9)",
            failed.upstream->name());
    expect_reply(next, client);
  }
}

/// Nobody has received a request whose connection was refused, so it can be sent again.
void expect_refused_orders_to_move_on() {
  ScriptedUpstream down("the upstream that is down", true);
  ScriptedUpstream up("the other upstream");
  ProxyProcess proxy({&down, &up}, {.check_interval = 1h});
  Wire client(proxy);
  for (const char* const target : {"/one", "/two"}) {  // one of them goes to the first upstream
    client.send(post(target));
    proxy.advance(1s);  // the retry may wait for a while
    expect_reply(proxy.expect_request(target), client);
  }
}

/// Lets a request become slow. Returns its first attempt.
Request ask_slowly(ProxyProcess& proxy, Wire& client) {
  const Request slow = proxy.ask(client, "/slow");
  proxy.advance(10ms);
  proxy.expect_no_request(
      "an attempt has taken 10 ms, and 20 ms are usual, so no other one must begin (8c.6)");
  proxy.advance(100ms);  // now it is slow,
  proxy.advance(100ms);  // and retry() may ask for a delay
  return slow;
}

/// After 100 responses within 20 ms, an attempt that takes longer is slow. The budget is enough for
/// two hedged requests.
void expect_slow_attempts_to_be_hedged() {
  ScriptedUpstream left("the left upstream");
  ScriptedUpstream right("the right upstream");
  ProxyProcess proxy(
      {&left, &right},
      {.health = {.fall = 1},
       .retries = {.max_attempts = 2, .budget_percent = 0, .min_budget = 2, .hedge_percentile = 95},
       .check_interval = 1h});
  std::vector<Wire> clients;
  for (int i = 0; i < 120; ++i) clients.emplace_back(proxy);
  for (Wire& client : clients) client.send(get("/usual"));
  proxy.advance(20ms);
  for (const Request& request : proxy.requests()) request.reply("done");
  for (Wire& client : clients) expect_response(client, 200);

  clients[1].send(post("/order"));
  const Request order = proxy.expect_request("/order");
  for (int i = 0; i < 2; ++i) proxy.advance(100ms);
  proxy.expect_no_request("a POST is not idempotent, so it must not be sent twice (8c.1)");
  expect_reply(order, clients[1]);

  for (const bool hedge_wins : {true, false}) {
    const Request slow = ask_slowly(proxy, clients[0]);
    const Request hedge = proxy.expect_request("/slow");
    require(hedge.upstream != slow.upstream,
            "the second attempt must go to another upstream (8d.9)");
    const Request& loser = hedge_wins ? slow : hedge;
    expect_reply(hedge_wins ? hedge : slow, clients[0], "first");
    proxy.settle();
    require(loser.has_ended(), "the client has its response, so the other attempt must end (8d.9)");
    const auto is_next = [&] {
      return proxy.expect_served(clients[2], "/next").upstream == loser.upstream;
    };
    require(is_next() || is_next(),
            "{} gets no requests any more, as if it had failed; but it was only slower than "
            "another attempt (8d.8)",
            loser.upstream->name());
  }
  const Request last = ask_slowly(proxy, clients[0]);
  proxy.expect_no_request(
      "two hedged requests have used up the budget, so this one must not be hedged (8c.6)");
  expect_reply(last, clients[0]);
}

GRADED_TEST(Proxy, AnotherUpstreamHelps, 1,
            "when an upstream fails or is slow, the next attempt goes to another one (8d.9)") {
  expect_failures_to_move_on();
  expect_refused_orders_to_move_on();
  expect_slow_attempts_to_be_hedged();
}

void expect_time_left(const Request& request, long most) {
  const std::string left = request.header(time_left_header).value_or("nothing");
  const long number = std::strtol(left.c_str(), nullptr, 10);
  require(number > most - 1'100 && number <= most,
          "a request has {} ms left, but the upstream is told \"{}: {}\" (8d.10)", most,
          time_left_header, left);
}

/// The upstream has one connection. The time in which a request waits for it counts, too.
void expect_lines_to_end() {
  ScriptedUpstream upstream("the upstream");
  ProxyProcess proxy({&upstream},
                     {.check_interval = 1h, .max_connections = 1, .response_timeout = 10s});
  Wire busy(proxy, {.name = "the first client"});
  const Request first = proxy.ask(busy, "/busy");
  Wire hurried(proxy, {.name = "a client with little time"});
  hurried.send(get("/hurried", fmt::format("{}: 1000\r\n", time_left_header)));
  Wire patient(proxy, {.name = "a client with more time"});
  patient.send(get("/patient"));
  proxy.advance(2s);
  expect_response(hurried, 504);
  expect_reply(first, busy);
  expect_time_left(proxy.expect_request("/patient"), 8'000);
  busy.send(get("/late"));
  proxy.settle();
  proxy.stop();  // one request has the connection, and another one waits for it
}

GRADED_TEST(Proxy, NobodyWaitsInVain, 1,
            "a request ends at its deadline, or when its client has gone (8d.10)") {
  ScriptedUpstream left("the left upstream");
  ScriptedUpstream right("the right upstream");
  ProxyProcess proxy({&left, &right},
                     {.health = {.fall = 100}, .check_interval = 1h, .response_timeout = 10s});
  // The client may want less than response_timeout, but gets no more.
  for (const auto& [wish, seconds] :
       {std::pair("", 10), std::pair("4000", 4), std::pair("60000", 10)}) {
    Wire client(proxy);
    const std::string header = fmt::format("{}: {}\r\n", time_left_header, wish);
    const Request first = proxy.ask(client, "/slow", *wish == '\0' ? "" : header);
    expect_time_left(first, 1'000 * seconds);
    proxy.advance(2s);
    first.close();
    proxy.advance(1s);  // the retry may wait for a while
    const Request second = proxy.expect_request("/slow");
    expect_time_left(second, 1'000 * seconds - 2'000);
    proxy.advance(seconds * 1s - 2s);  // the deadline was a second ago
    expect_response(client, 504);
    require(second.has_ended(), "the deadline has passed, so the attempt must end (8d.10)");
  }
  Wire reader(proxy, {.name = "a client with a long download"});
  const Request download = proxy.ask(reader, "/long");
  download.send("HTTP/1.1 200 OK\r\nContent-Length: 12\r\n\r\npart");
  for (int i = 0; i < 2; ++i) {  // the response has begun in time, and is never silent for long
    proxy.advance(6s);
    download.send("part");
  }
  EXPECT_EQ(expect_response(reader, 200), "partpartpart") << "(8d.10)";

  Wire client(proxy, {.name = "a client that leaves"});
  const Request request = proxy.ask(client, "/left");
  client.reset();
  proxy.advance(1s);
  require(request.has_ended(),
          "the client has gone, so the proxy must close the connection on which the upstream works "
          "for it (8d.10)");
  proxy.advance(1s);
  proxy.expect_no_request("nobody waits for this request any more (8d.10)");
  expect_lines_to_end();
}

}  // namespace
}  // namespace octet::service::trial
