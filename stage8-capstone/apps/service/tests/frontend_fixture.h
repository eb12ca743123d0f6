#pragma once

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <atomic>
#include <chrono>
#include <deque>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "runtime/clock.h"
#include "runtime/http/client.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/electives/tracing/otlp.h"
#include "stage8-capstone/apps/service/servers/frontend.h"
#include "stage8-capstone/apps/service/tests/fake_cache.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app::frontend_tests {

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

inline const http::Request purchase{.method = "POST", .body = "customer=70&seat=5"};
inline constexpr const char* taken_seat = R"(value="5" disabled)";

/// Runs a frontend and a gateway without balancers, along with a fake collector and name server.
class Service {
  asio::io_context io_{1};  // first, because the caches need it

 public:
  explicit Service(int cache_count = 0) {
    for (int i = 0; i < cache_count; ++i) caches.emplace_back(io_);
    change_frontend();
  }

  /// Switches all requests to a new frontend and waits for it to discover the caches.
  void change_frontend(std::uint32_t hall_key = 1) {
    const Caches& found =
        found_.emplace_back(io_, net::loopback(collector_.port()), caches.empty() ? "" : "secret");
    const FrontendOptions options{.balancers = {net::loopback(gateway_server_.port())},
                                  .payments = net::loopback(provider_.port()),
                                  .hall_key = hall_key};
    frontends_.emplace_back(io_, options, found, audience_, log_);
    while (!caches.empty() && found.current().empty()) io_.run_one();
  }

  /// Requests a page and retains the session's cookie, as a browser would.
  std::string browse(const std::string& target) {
    const http::Response page =
        ask({{.target = target, .headers = {{"Cookie", "a=b; " + cookie}}}}).at(0);
    EXPECT_EQ(page.status, 200u) << page.body;

    for (const auto& [name, given] : page.headers) {
      const bool is_session = name == "Set-Cookie" && given.starts_with("session=");
      if (is_session) cookie = given.substr(0, given.find(';'));
    }
    return page.body;
  }

  /// Sends all requests to the frontend concurrently.
  std::vector<http::Response> ask(const std::vector<http::Request>& requests) {
    std::vector<http::Response> responses(requests.size());
    std::size_t missing = requests.size();
    const auto ask_one = [&](std::size_t i) -> asio::awaitable<void> {
      const auto response = co_await client_.ask(requests[i], std::chrono::minutes(1));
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

}  // namespace octet::service::app::frontend_tests
