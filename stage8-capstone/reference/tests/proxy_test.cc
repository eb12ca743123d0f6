#include <gtest/gtest.h>

#include <asio/buffer.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/read_until.hpp>
#include <asio/write.hpp>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <thread>

#include "runtime/http/server.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

using asio::ip::tcp;
using namespace std::chrono_literals;

const tcp::endpoint any_port(asio::ip::address_v4::loopback(), 0);

asio::awaitable<http::Response> greet(const http::Request&) {
  co_return http::Response{.body = "done"};
}

/// Imitates ApacheBench, which waits for the server to close the connection unless the response
/// says "keep-alive".
TEST(ProxyClients, AClientOfHttp10KeepsItsConnection) {
  asio::io_context io(1);
  const http::Server upstream(io, any_port, greet);
  const auto proxy = make_proxy(
      io, any_port,
      {.upstreams = {{.host = {.id = 1}, .endpoint = {any_port.address(), upstream.port()}}}});
  const std::jthread server([&] { io.run(); });

  asio::io_context own;
  asio::ip::tcp::socket client(own);
  client.connect({any_port.address(), proxy->port()});
  for (int i = 0; i < 2; ++i) {
    asio::write(client,
                asio::buffer(std::string("GET / HTTP/1.0\r\nConnection: Keep-Alive\r\n\r\n")));
    std::string response;
    asio::read_until(client, asio::dynamic_buffer(response), "done");
    EXPECT_NE(response.find("Connection: keep-alive\r\n"), response.npos) << response;
  }
  io.stop();
}

/// Responds with the headers of the request.
asio::awaitable<http::Response> list_headers(const http::Request& request) {
  http::Response response;
  for (const auto& [name, value] : request.headers) response.body += name + "=" + value + ";";
  co_return response;
}

enum class Upstreams { one, none };

/// Sends a request through a tracing proxy, and returns all that the client receives.
std::string reply_to(const std::string& method, const std::string& lines,
                     Upstreams upstreams = Upstreams::one) {
  asio::io_context io(1);
  const http::Server upstream(io, any_port, list_headers);
  ProxyConfig config{.on_attempt = [](const Attempt&) {}};
  if (upstreams == Upstreams::one) {
    config.upstreams = {{.host = {.id = 1}, .endpoint = {any_port.address(), upstream.port()}}};
  }
  const auto proxy = make_proxy(io, any_port, config);

  tcp::socket client(io);
  client.connect({any_port.address(), proxy->port()});
  const std::string request =
      method + " / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + lines + "\r\n";
  asio::async_write(client, asio::buffer(request), [](asio::error_code, std::size_t) {});

  std::string reply;
  asio::async_read(client, asio::dynamic_buffer(reply),
                   [&](asio::error_code, std::size_t) { io.stop(); });
  io.run();
  return reply;
}

TEST(ProxyHeaders, ViaGainsOneEntry) {
  const std::string reply = reply_to("GET", "Via: 1.0 earlier\r\n");
  EXPECT_TRUE(reply.contains("Via=1.0 earlier;")) << reply;
  EXPECT_TRUE(reply.substr(reply.find("earlier")).contains("Via=1.1 octet;")) << reply;
}

TEST(ProxyHeaders, MaxForwardsCountsDownForOptionsAndTrace) {
  EXPECT_TRUE(reply_to("OPTIONS", "Max-Forwards: 1\r\n").contains("Max-Forwards=0;"));
  EXPECT_TRUE(reply_to("GET", "Max-Forwards: 0\r\n").contains("Max-Forwards=0;"));

  const std::string last_hop = "Max-Forwards: 0\r\n";
  EXPECT_TRUE(reply_to("OPTIONS", last_hop, Upstreams::none).starts_with("HTTP/1.1 200 "));
  EXPECT_TRUE(reply_to("TRACE", last_hop, Upstreams::none).starts_with("HTTP/1.1 501 "));
}

TEST(ProxyHeaders, TraceStateStaysOnlyWithItsTrace) {
  const std::string state = "tracestate: k=v\r\n";
  const std::string parent =
      "traceparent: 00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01\r\n";
  EXPECT_TRUE(reply_to("GET", parent + state).contains("tracestate=k=v;"));
  EXPECT_FALSE(reply_to("GET", "traceparent: bad\r\n" + state).contains("tracestate"));
  EXPECT_FALSE(reply_to("GET", state).contains("tracestate"));
}

TEST(ProxyErrors, HaveNoBodyForHead) {
  EXPECT_TRUE(reply_to("HEAD", "", Upstreams::none).ends_with("\r\n\r\n"));
  EXPECT_TRUE(reply_to("HEAD", "Host: twice\r\n").ends_with("\r\n\r\n"));
  EXPECT_TRUE(reply_to("GET", "", Upstreams::none).ends_with("request\n"));
}

TEST(ProxyErrors, NameTheLimitOfAHead) {
  EXPECT_TRUE(
      reply_to("GET", "Cookie: " + std::string(70'000, 'x') + "\r\n").contains("65536 bytes"));
}

/// Freezes time so that no timer fires until the test calls advance().
class FakeClock {
 public:
  FakeClock() { Clock::use_virtual_time(&now_); }
  ~FakeClock() { Clock::use_virtual_time(nullptr); }
  FakeClock(const FakeClock&) = delete;
  FakeClock& operator=(const FakeClock&) = delete;

  void advance(asio::io_context& io, Clock::duration by) {
    now_ += by.count();
    Timer due(io, Clock::time_point());  // a new earliest timer makes Asio recheck the rest
    bool has_fired = false;
    due.async_wait([&](asio::error_code) { has_fired = true; });
    while (!has_fired) io.run_one();
  }

 private:
  std::atomic<std::int64_t> now_ = Clock::duration(1h).count();
};

TEST(ProxyStop, WaitsNeitherForARetryNorForACheck) {
  FakeClock clock;
  asio::io_context io;
  tcp::acceptor silent(io, any_port);  // receives only health checks and never responds
  tcp::socket down(io, any_port);      // reserves a port without listening
  bool has_failed = false;
  const auto proxy = make_proxy(
      io, any_port,
      {.upstreams = {{.host = {.id = 1, .weight = 0}, .endpoint = silent.local_endpoint()},
                     {.host = {.id = 2}, .endpoint = down.local_endpoint()}},
       .on_attempt = [&](const Attempt&) { has_failed = true; }});
  io.poll();

  bool is_checked = false;
  tcp::socket check(io);
  silent.async_accept(check, [&](asio::error_code) { is_checked = true; });
  clock.advance(io, 1s);
  while (!is_checked) io.run_one();

  tcp::socket client(io);
  client.connect({any_port.address(), proxy->port()});
  constexpr std::string_view request = "GET / HTTP/1.1\r\nHost: notes\r\n\r\n";
  asio::write(client, asio::buffer(request));
  while (!has_failed) io.run_one();
  io.poll();  // the retry is now in its backoff

  proxy->stop();
  io.run_for(10s);
  EXPECT_TRUE(io.stopped()) << "an operation is still pending";
}

/// Connects a new client and sends a request with a four-second deadline.
tcp::socket ask(asio::io_context& io, std::uint16_t port) {
  tcp::socket client(io);
  client.connect({any_port.address(), port});
  asio::write(client, asio::buffer(std::string_view(
                          "GET / HTTP/1.1\r\nHost: notes\r\nTime-Left-Ms: 4000\r\n\r\n")));
  return client;
}

/// Runs the event loop until the head of a message has arrived.
std::string receive_head(asio::io_context& io, tcp::socket& socket) {
  std::string text;
  bool is_done = false;
  asio::async_read_until(socket, asio::dynamic_buffer(text), "\r\n\r\n",
                         [&](asio::error_code, std::size_t) { is_done = true; });
  while (!is_done) io.run_one();
  return text;
}

/// Runs a proxy that is limited to one connection, with the test acting as the upstream.
class ProxyOverload : public testing::Test {
 protected:
  explicit ProxyOverload(RetryConfig retries = {.max_attempts = 1}) : retries_(retries) {}

  /// Sends one request, to which the upstream responds after `time` with the status and headers in
  /// `lines`.
  void serve(Clock::duration time, const std::string& lines) {
    tcp::socket client = ask(io_, proxy_->port());
    if (!upstream_.is_open()) {
      listener_.async_accept(upstream_, [](asio::error_code) {});
      while (!upstream_.is_open()) io_.run_one();
    }
    receive_head(io_, upstream_);
    clock_.advance(io_, time);
    asio::write(upstream_, asio::buffer("HTTP/1.1 " + lines + "\r\nContent-Length: 0\r\n\r\n"));
    receive_head(io_, client);
  }

  RetryConfig retries_;
  int shed_ = 0;  // number of attempts shed
  FakeClock clock_;
  asio::io_context io_;
  tcp::acceptor listener_{io_, any_port};
  tcp::socket upstream_{io_};
  std::unique_ptr<AnyProxy> proxy_ =
      make_proxy(io_, any_port,
                 {.upstreams = {{.host = {.id = 1}, .endpoint = listener_.local_endpoint()}},
                  .health = {.fall = 1, .min_healthy_percent = 0},
                  .retries = retries_,
                  .check_interval = 1h,
                  .max_connections = 1,
                  .on_attempt = [this](const Attempt& each) { shed_ += each.is_shed ? 1 : 0; }});
};

TEST_F(ProxyOverload, RejectsARequestThatWouldWaitTooLong) {
  // Teach the proxy that a request takes three of the four seconds that a client allows.
  for (int i = 0; i < 30; ++i) serve(3s, "200 OK");

  const tcp::socket served = ask(io_, proxy_->port());
  receive_head(io_, upstream_);
  const tcp::socket waiting = ask(io_, proxy_->port());
  while (proxy_->upstreams().front().in_progress < 2) io_.run_one();
  io_.poll();

  tcp::socket rejected = ask(io_, proxy_->port());
  const std::string response = receive_head(io_, rejected);

  EXPECT_TRUE(response.starts_with("HTTP/1.1 503")) << response;
  EXPECT_NE(response.find("Retry-After"), response.npos) << response;
  EXPECT_TRUE(proxy_->upstreams().front().is_usable);
  EXPECT_EQ(shed_, 1);
}

TEST_F(ProxyOverload, LessThanAMillisecondLeftIsATimeout) {
  serve(1ms, "200 OK");

  const tcp::socket served = ask(io_, proxy_->port());
  receive_head(io_, upstream_);
  tcp::socket waiting = ask(io_, proxy_->port());
  while (proxy_->upstreams().front().in_progress < 2) io_.run_one();

  clock_.advance(io_, 4s - 500us);
  asio::write(upstream_, asio::buffer(std::string_view("HTTP/1.1 204 No Content\r\n\r\n")));
  const std::string response = receive_head(io_, waiting);

  EXPECT_TRUE(response.starts_with("HTTP/1.1 504")) << response;
}

TEST_F(ProxyOverload, ReportsWhatAnUpstreamSheds) {
  serve(1ms, "404 Not Found");
  io_.poll();
  EXPECT_EQ(shed_, 0);
  serve(1ms, "429 Too Many Requests");
  io_.poll();
  EXPECT_EQ(shed_, 1);
}

TEST_F(ProxyOverload, KeepsAHostThatShedsLoad) {
  serve(1ms, "503 Overloaded\r\nRetry-After: 1");
  io_.poll();
  EXPECT_TRUE(proxy_->upstreams().front().is_usable);
  serve(1ms, "503 Broken");
  io_.poll();
  EXPECT_FALSE(proxy_->upstreams().front().is_usable);
}

TEST_F(ProxyOverload, InterimResponsesWaitForASlowClientUntilTheDeadline) {
  serve(1ms, "200 OK");
  const tcp::socket client = ask(io_, proxy_->port());
  receive_head(io_, upstream_);

  const std::string hint = "HTTP/1.1 103 Hints\r\nLink: " + std::string(4'000, 'x') + "\r\n\r\n";
  std::string hints;
  while (hints.size() < 64'000'000) hints += hint;
  bool is_sent = false;
  asio::async_write(upstream_, asio::buffer(hints),
                    [&](asio::error_code, std::size_t) { is_sent = true; });

  // Run until the proxy stalls. The hints far exceed what the sockets can buffer.
  while (io_.run_one_for(100ms) > 0) {
  }
  EXPECT_FALSE(is_sent);

  clock_.advance(io_, 4s);
  io_.poll();
  EXPECT_EQ(proxy_->upstreams().front().in_progress, 0U);
}

/// Trains the retry policy to hedge attempts after two seconds.
class Hedge : public ProxyOverload {
 protected:
  Hedge() : ProxyOverload(RetryConfig{.first_delay = 0s, .hedge_percentile = 50}) {
    for (int i = 0; i < 100; ++i) serve(2s, "200 OK");
  }

  void set_weights(std::uint32_t first, std::uint32_t second) {
    proxy_->set_upstreams(
        {{.host = {.id = 1, .weight = first}, .endpoint = listener_.local_endpoint()},
         {.host = {.id = 2, .weight = second}, .endpoint = second_listener_.local_endpoint()}},
        Algorithm::round_robin);
  }

  std::size_t at_host_1() const { return proxy_->upstreams().front().in_progress; }

  tcp::acceptor second_listener_{io_, any_port};
  tcp::socket second_{io_};
};

TEST_F(Hedge, ALoserThatOwesItsFinalResponseIsClosed) {
  const tcp::socket client = ask(io_, proxy_->port());
  receive_head(io_, upstream_);
  // We send 103 responses one at a time, so that the proxy stalls exactly between two of them.
  const std::string hint = "HTTP/1.1 103 Hints\r\nLink: " + std::string(4'000, 'x') + "\r\n\r\n";
  upstream_.set_option(tcp::no_delay(true));
  upstream_.non_blocking(true);
  for (asio::error_code full; !full; io_.poll()) asio::write(upstream_, asio::buffer(hint), full);

  set_weights(/*first=*/0, /*second=*/1);
  clock_.advance(io_, 3s);
  second_listener_.async_accept(second_, [](asio::error_code) {});
  while (!second_.is_open()) io_.run_one();
  receive_head(io_, second_);
  asio::write(second_, asio::buffer(std::string_view("HTTP/1.1 204 No Content\r\n\r\n")));

  bool is_closed = false;
  upstream_.async_wait(tcp::socket::wait_read, [&](asio::error_code) { is_closed = true; });
  while (!is_closed && io_.run_one_for(10s) > 0) {
  }
  EXPECT_TRUE(is_closed);
}

/// Sets up a request that is slow at host 2 and whose hedge is queued behind a download at host 1.
class QueuedHedge : public Hedge {
 protected:
  QueuedHedge() {
    downloader_ = ask(io_, proxy_->port());
    receive_head(io_, upstream_);
    begin_response(upstream_, downloader_);

    set_weights(/*first=*/0, /*second=*/1);
    client_ = ask(io_, proxy_->port());
    second_listener_.async_accept(second_, [](asio::error_code) {});
    while (!second_.is_open()) io_.run_one();
    receive_head(io_, second_);

    set_weights(/*first=*/1, /*second=*/0);
    clock_.advance(io_, 3s);
    while (at_host_1() < 2) io_.run_one();
    begin_response(second_, client_);
  }

  void begin_response(tcp::socket& from, tcp::socket& to) {
    constexpr std::string_view head = "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n";
    asio::write(from, asio::buffer(head));
    receive_head(io_, to);
  }

  void end_response(tcp::socket& from) {
    asio::write(from, asio::buffer(std::string_view("x")));
    while (at_host_1() == 2) io_.run_one();
    io_.poll();
  }

  tcp::socket downloader_{io_};
  tcp::socket client_{io_};
};

TEST_F(QueuedHedge, NoLongerCountsAsWaitingOnceCanceled) {
  end_response(second_);
  const tcp::socket next = ask(io_, proxy_->port());
  while (shed_ == 0 && at_host_1() < 2) io_.run_one();
  EXPECT_EQ(shed_, 0);
}

TEST_F(QueuedHedge, IsNotSentAfterTheResponseHasBegun) {
  end_response(upstream_);
  EXPECT_EQ(at_host_1(), 0U);
  EXPECT_EQ(upstream_.available(), 0U);
}

}  // namespace
}  // namespace octet::service
