#include <fmt/format.h>
#include <gtest/gtest.h>

#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/post.hpp>
#include <asio/use_awaitable.hpp>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <nlohmann/json.hpp>
#include <set>
#include <stdexcept>

#include "runtime/clock.h"
#include "runtime/http/client.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/electives/tracing/otlp.h"
#include "stage8-capstone/apps/service/servers/frontend.h"
#include "stage8-capstone/apps/service/tests/fake_cache.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

/// Freezes time so that a slow machine cannot affect the result.
class FakeClock {
 public:
  FakeClock() { Clock::use_virtual_time(&now_); }
  ~FakeClock() { Clock::use_virtual_time(nullptr); }
  FakeClock(const FakeClock&) = delete;
  FakeClock& operator=(const FakeClock&) = delete;

  void advance(Clock::duration time) { now_ += time.count(); }

 private:
  std::atomic<std::int64_t> now_ = Clock::now().time_since_epoch().count();
};

/// Sells seat 5, regardless of which seat is requested.
struct FakeGateway {
  asio::awaitable<http::Response> answer(const http::Request& request, const CallContext&) {
    targets.push_back(request.target);
    tracestate = find_header(request.headers, "tracestate");
    if (request.method == "PUT" && status == 200) taken = {5};
    http::Response response = json_response({{"taken", taken}}, status);
    if (status == 200) response.headers.emplace_back("Cache-Control", "max-age=1");
    if (status == 429) response.headers.emplace_back("Retry-After", "1");
    co_return response;
  }

  std::vector<std::string> targets;       // one per request received
  std::optional<std::string> tracestate;  // of the latest request
  std::vector<int> taken;
  unsigned status = 200;
};

const http::Request purchase{.method = "POST", .body = "customer=70&seat=5"};
constexpr const char* taken_seat = R"(value="5" disabled)";

/// Runs a frontend and a gateway without balancers, along with a fake collector and name server.
class Service {
  asio::io_context io_{1};  // first, because the caches need it

 public:
  explicit Service(int cache_count = 0) {
    for (int i = 0; i < cache_count; ++i) caches.emplace_back(io_);
    change_frontend();
  }

  /// Switches all requests to a new frontend and waits for it to discover the caches.
  void change_frontend() {
    const Caches& found =
        found_.emplace_back(io_, net::loopback(collector_.port()), caches.empty() ? "" : "secret");
    const FrontendOptions options{.balancers = {net::loopback(gateway_server_.port())},
                                  .payments = net::loopback(provider_.port())};
    frontends_.emplace_back(io_, options, found, audience_, log_);
    while (!caches.empty() && found.current().empty()) io_.run_one();
  }

  /// Requests a page and retains the session's cookie, as a browser would.
  std::string browse(const std::string& target) {
    const http::Response page =
        ask({{.target = target, .headers = {{"Cookie", "a=b; " + cookie}}}}).at(0);
    EXPECT_EQ(page.status, 200u) << page.body;

    const auto given = find_header(page.headers, "Set-Cookie");
    if (given && given->starts_with("session=")) cookie = given->substr(0, given->find(';'));
    return page.body;
  }

  /// Sends all requests to the frontend concurrently.
  std::vector<http::Response> ask(const std::vector<http::Request>& requests) {
    std::vector<http::Response> responses(requests.size());
    std::size_t missing = requests.size();
    const auto ask_one = [&](std::size_t i) -> asio::awaitable<void> {
      const auto response = co_await client_.ask(requests[i], 60s);
      if (response) responses[i] = *response;
      --missing;
    };

    for (std::size_t i = 0; i < requests.size(); ++i) {
      asio::co_spawn(io_, ask_one(i), asio::detached);
    }
    while (missing > 0) io_.run_one();
    return responses;
  }

  /// Waits until the collector has received `count` spans.
  const std::vector<SpanRecord>& spans(std::size_t count) {
    while (spans_.size() < count) io_.run_one();
    return spans_;
  }

  FakeGateway gateway;
  std::deque<FakeCache> caches;
  std::string cookie;
  http::Response ledger{.body = "{}"};  // what the payment provider responds

 private:
  http::Response names() const {
    nlohmann::json addresses = nlohmann::json::object();
    for (std::size_t i = 0; i < caches.size(); ++i) {
      if (!caches[i].is_listed) continue;
      addresses[fmt::format("cache-{}", i + 1)] = fmt::format("127.0.0.1:{}", caches[i].port);
    }
    return json_response({{"addresses", addresses}, {"ttl_s", 2}});
  }

  asio::awaitable<http::Response> collect(const http::Request& request) {
    if (request.target == "/names/caches") co_return names();
    for (SpanRecord& span : read_otlp(request.body)) spans_.push_back(std::move(span));
    co_return http::Response();
  }

  std::vector<SpanRecord> spans_;
  http::Server collector_{io_, loopback(0), [this](const http::Request& r) { return collect(r); }};
  WebServer gateway_server_{io_, "gateway-1", loopback(0), net::loopback(collector_.port()),
                            std::bind_front(&FakeGateway::answer, &gateway)};
  http::Server provider_{
      io_, loopback(0),
      [this](const http::Request&) -> asio::awaitable<http::Response> { co_return ledger; }};
  std::deque<Caches> found_;
  GossipSocket gossip_{io_, {}, ""};
  Audience audience_{io_, gossip_, /*program=*/"", {}};
  OrderLog log_{io_, {}};
  std::deque<Frontend> frontends_;
  WebServer frontend_server_{io_, "frontend-1", loopback(0), net::loopback(collector_.port()),
                             [this](const http::Request& r, const CallContext& context) {
                               return frontends_.back().answer(r, context);
                             }};
  http::Client client_{io_, loopback(frontend_server_.port())};
};

TEST(Frontend, ManyReadersCauseOneQuery) {
  const FakeClock clock;
  Service service;
  for (const http::Response& page : service.ask(std::vector<http::Request>(20))) {
    EXPECT_EQ(page.status, 200u);
  }
  EXPECT_EQ(service.gateway.targets.size(), 1u);
}

TEST(Frontend, WaitingReadersGiveUpAfterTwoFailures) {
  const FakeClock clock;
  asio::io_context io(1);
  ResponseCache cache(io);
  int fetches = 0;

  const ResponseCache::Fetcher fail = [&]() -> asio::awaitable<http::Response> {
    ++fetches;
    for (int turn = 0; turn < 10; ++turn) co_await asio::post(io, asio::use_awaitable);
    co_return http::Response{.status = fetches == 1 ? 429u : 503u};
  };

  const std::string target = "/seats";
  for (int i = 0; i < 20; ++i) {
    asio::co_spawn(io, cache.get(target, Clock::now() + 1h, fail), asio::detached);
  }
  io.run();

  EXPECT_EQ(fetches, 2);
}

bool has(const std::string& page, const std::string& text) {
  return page.find(text) != std::string::npos;
}

TEST(Frontend, APurchaseIsOnTheNextPage) {
  const FakeClock clock;
  Service service;
  EXPECT_FALSE(has(service.browse("/"), taken_seat));

  EXPECT_TRUE(has(service.ask({purchase}).at(0).body, "Seat 5 is yours"));
  EXPECT_EQ(service.gateway.targets.at(1), "/seats?section=0&seat=5&customer=70");
  EXPECT_TRUE(has(service.browse("/"), taken_seat));
}

TEST(Frontend, AnUnconfirmedPurchaseOffersTheSameOrderAgain) {
  Service service;
  service.gateway.status = 429;
  const std::string page = service.ask({purchase}).at(0).body;
  EXPECT_TRUE(has(page, R"(name="customer" value="70")"));
  EXPECT_TRUE(has(page, R"(value="5">Try again)"));
}

/// The ledger after customer 70 has paid for seat 5 in sections 0 and 1, and customer 1 for seat 6.
constexpr const char* three_charges = R"({"35845": 1, "35909": 1, "518": 1})";

TEST(Frontend, ACustomerSeesWhichSeatsAreHers) {
  Service service;
  service.ledger.body = three_charges;
  service.cookie = "customer=70";

  const std::string page = service.browse("/");
  EXPECT_TRUE(has(page, "Your seats: 5 in section 0; 5 in section 1<"));
  EXPECT_TRUE(has(page, R"(value="5" disabled class="yours")"));
  EXPECT_TRUE(has(page, R"(value="6" disabled>)"));
}

TEST(Frontend, WithoutTheLedgerNoSeatIsCalledHersOrUnpaid) {
  Service service;
  service.ledger.status = 503;
  service.gateway.taken = {5};
  service.cookie = "customer=70";

  const std::string page = service.browse("/");
  EXPECT_TRUE(has(page, "look up which seats are yours"));
  EXPECT_TRUE(has(page, R"(value="5" disabled>)"));
}

TEST(Frontend, AFailedPurchaseCanBeFinishedFromAnyLaterPage) {
  Service service;
  service.gateway.status = 429;
  const http::Request first_attempt{
      .method = "POST", .headers = {{"Cookie", "customer=70"}}, .body = purchase.body};
  const auto given = find_header(service.ask({first_attempt}).at(0).headers, "Set-Cookie");
  service.cookie = "customer=70; " + given.value().substr(0, given->find(';'));

  service.gateway.status = 200;
  const std::string finish_button = R"(value="5" formaction="/?section=0">Finish)";
  EXPECT_TRUE(has(service.browse("/?section=3"), finish_button));

  service.ledger.body = three_charges;
  EXPECT_FALSE(has(service.browse("/?section=3"), finish_button));
}

TEST(Frontend, AnUnpaidSeatCanBeOrderedAgainWithoutACookieForIt) {
  Service service;
  service.gateway.taken = {5};
  service.cookie = "customer=70; unfinished=512.x..-1";

  const std::string page = service.browse("/");
  EXPECT_TRUE(has(page, R"(value="5" class="unpaid")"));
  EXPECT_FALSE(has(page, "Finish buying"));
}

TEST(Frontend, ABadAddressGetsAPage) {
  Service service;
  const http::Response response = service.ask({{.target = "/?section=8"}}).at(0);
  EXPECT_EQ(find_header(response.headers, "Content-Type"), "text/html; charset=utf-8");
  EXPECT_TRUE(has(response.body, "section must be a number from 0 to 7"));
}

TEST(Frontend, ABrowserRemainsTheSameCustomer) {
  Service service;
  const http::Response first = service.ask({{.target = "/"}}).at(0);
  const std::string given = find_header(first.headers, "Set-Cookie").value_or("");
  service.cookie = given.substr(0, given.find(';'));

  const std::string field =
      fmt::format(R"(name="customer" value="{}")", form_value(service.cookie, "customer"));
  EXPECT_TRUE(has(first.body, field));
  EXPECT_TRUE(has(service.browse("/"), field));
}

TEST(Frontend, FrontendsShareASeatMapUntilAPurchase) {
  const FakeClock clock;
  Service service(1);
  service.browse("/");

  service.change_frontend();
  EXPECT_TRUE(has(service.browse("/"), "through frontend-1, cache-1."));
  EXPECT_EQ(service.gateway.targets.size(), 1u);

  service.ask({purchase});
  service.change_frontend();
  EXPECT_TRUE(has(service.browse("/"), taken_seat));
}

TEST(Frontend, SharedSeatMapsExpireEvenIfTheCacheKeepsThem) {
  FakeClock clock;
  Service service(1);
  service.browse("/");

  clock.advance(1s);
  service.change_frontend();
  service.browse("/");
  EXPECT_EQ(service.gateway.targets.size(), 2u);
}

TEST(Frontend, TheFrontPageCreatesNoSession) {
  const FakeClock clock;
  Service service(1);
  service.browse("/");

  service.caches[0].commands = 0;
  service.browse("/");
  EXPECT_EQ(service.caches[0].commands, 0);
  EXPECT_EQ(service.cookie, "");
}

TEST(Frontend, ASessionServesAllFrontendsAndMovesOnce) {
  const FakeClock clock;
  Service service(2);
  service.caches[1].is_listed = false;
  service.change_frontend();
  service.browse("/?section=1");

  service.change_frontend();
  EXPECT_TRUE(has(service.browse("/?section=2"), "cache-1: 2, 1<"));

  std::swap(service.caches[0].is_listed, service.caches[1].is_listed);
  service.change_frontend();
  EXPECT_TRUE(has(service.browse("/?section=3"), "cache-2: 3<"));

  service.caches[0].is_listed = true;
  service.change_frontend();
  EXPECT_TRUE(has(service.browse("/"), "cache-2: 3<"));
}

TEST(Frontend, NobodySeesTheSessionOfAnother) {
  const FakeClock clock;
  Service service(1);
  service.browse("/?section=1");
  const std::string genuine = service.cookie;

  const std::string chosen(32, '0');
  service.caches[0].values["session:" + chosen] = service.caches[0].values.begin()->second;
  const std::string forged = "session=" + chosen + genuine.substr(genuine.find('.'));

  for (const std::string& cookie : {forged, genuine + "0", genuine.substr(0, 12)}) {
    service.cookie = cookie;
    EXPECT_FALSE(has(service.browse("/?section=3"), "3, 1<")) << cookie;
    EXPECT_NE(service.cookie, cookie);
  }
}

TEST(Frontend, AWrongCacheFailsNoRequest) {
  const FakeClock clock;
  for (const char* const reply :
       {"-ERR no\r\n", "$-1\r\n", "+OK\r\n", "*0\r\n", ":1\r\n:2\r\n", "?"}) {
    Service service(1);
    service.browse("/?section=1");
    service.caches[0].wrong_reply = reply;
    service.browse("/");
    service.browse("/?section=3");
  }
}

TEST(Frontend, APausedCacheFailsNoRequest) {
  Service service(1);
  service.caches[0].is_paused = true;
  service.browse("/");
  EXPECT_TRUE(has(service.browse("/?section=1"), "cache-1 does not respond"));
  EXPECT_EQ(service.ask({purchase}).at(0).status, 200u);
}

TEST(Frontend, APageWithoutASeatMapCountsAsAnError) {
  Service service;
  service.gateway.status = 502;
  EXPECT_EQ(service.ask({{}}).at(0).status, 502u);
}

TEST(Frontend, AShedPurchaseCountsAsAnError) {
  Service service;
  service.gateway.status = 429;
  EXPECT_EQ(service.ask({purchase}).at(0).status, 429u);
}

TEST(Frontend, ForwardsRetryAfter) {
  Service service;
  service.gateway.status = 429;
  EXPECT_EQ(find_header(service.ask({{.target = "/seats"}}).at(0).headers, "Retry-After"), "1");
}

TEST(Frontend, HeadStatesTheLengthOfTheBody) {
  Service service;
  const auto responses =
      service.ask({{.target = "/seats"}, {.method = "HEAD", .target = "/seats"}});
  EXPECT_EQ(find_header(responses[1].headers, "Content-Length"),
            std::to_string(responses[0].body.size()));
}

TEST(Frontend, AnInvalidFormNeverReachesAGateway) {
  Service service;
  EXPECT_EQ(service.ask({{.target = "/?section=8"}}).at(0).status, 400u);
  for (const char* const form : {"customer=1&seat=64", "customer=0&seat=1", "customer=1&seat=x"}) {
    EXPECT_EQ(service.ask({{.method = "POST", .body = form}}).at(0).status, 400u) << form;
  }
  EXPECT_TRUE(service.gateway.targets.empty());
}

TEST(Frontend, NothingBeginsAfterTheDeadline) {
  Service service;
  const http::Request late{.target = "/seats", .headers = {{"Time-Left-Ms", "0"}}};
  EXPECT_EQ(service.ask({late}).at(0).status, 504u);
  EXPECT_EQ(service.gateway.targets.size(), 0u);
}

TEST(Frontend, ARequestLeavesOneTrace) {
  Service service;
  service.ask({{.target = "/seats?section=3"}});

  std::set<std::string> traces;
  std::set<std::string> names;
  for (const SpanRecord& span : service.spans(3)) {
    traces.insert(span.span.trace_id);
    names.insert(fmt::format("{}: {}", span.server, span.name));
  }

  EXPECT_EQ(traces.size(), 1u);
  EXPECT_EQ(names, (std::set<std::string>{"gateway-1: GET /seats", "frontend-1: GET /seats",
                                          "frontend-1: ask a gateway"}));
}

TEST(Frontend, TraceStateStaysOnlyWithItsTrace) {
  Service service;
  const auto state_after = [&](const std::string& parent) {
    service.ask(
        {{.target = "/seats", .headers = {{"traceparent", parent}, {"tracestate", "k=v"}}}});
    return service.gateway.tracestate;
  };

  EXPECT_EQ(state_after("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"), "k=v");
  EXPECT_EQ(state_after("bad"), std::nullopt);
}

TEST(Frontend, PrometheusUnderstandsTheNumbers) {
  if (std::system("promtool --version > /dev/null 2>&1") != 0) {
    GTEST_SKIP() << "promtool is missing: sudo apt-get install -y prometheus";
  }

  Service service;
  service.ask({{}, {.target = "/nothing"}});
  const http::Response metrics = service.ask({{.target = "/metrics"}}).at(0);

  std::FILE* const promtool = popen("promtool check metrics", "w");
  if (promtool == nullptr) throw std::runtime_error("cannot start promtool");
  std::fputs(metrics.body.c_str(), promtool);
  EXPECT_EQ(pclose(promtool), 0) << metrics.body;
}

}  // namespace
}  // namespace octet::service::app
