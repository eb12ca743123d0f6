#include "runtime/http/server.h"

#include <gtest/gtest.h>

#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/ip/host_name.hpp>
#include <asio/read.hpp>
#include <asio/read_until.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <chrono>
#include <cstdlib>
#include <stdexcept>

#include "runtime/http/client.h"
#include "runtime/http/fields.h"

namespace octet::http {
namespace {

using namespace std::chrono_literals;

asio::awaitable<Response> echo(const Request& request) {
  if (request.target == "/broken") throw std::runtime_error("the store is gone");
  if (request.target == "/none") co_return Response{.status = 204};
  co_return Response{.headers = {{"Served-By", "echo"}}, .body = request.method + request.body};
}

TEST(HttpServer, AnswersItsClient) {
  asio::io_context io(1);
  Server server(io, {asio::ip::address_v4::loopback(), 0}, echo);
  Client client(io, {asio::ip::address_v4::loopback(), server.port()});

  const std::vector<Request> requests{{},
                                      {.method = "POST", .body = "x"},
                                      {.target = "/broken"},
                                      {.method = "POST", .body = std::string(2 << 20, 'x')},
                                      {.method = "HEAD"}};

  std::vector<Response> responses;
  const auto ask_all = [&]() -> asio::awaitable<void> {
    for (const Request& request : requests) {
      const auto response = co_await client.ask(request, 10s);
      responses.push_back(response.value_or(Response{.status = 0}));
    }
    io.stop();
  };
  asio::co_spawn(io, ask_all(), asio::detached);
  io.run();

  ASSERT_EQ(responses.size(), 5u);
  EXPECT_EQ(responses[0].body, "GET");
  EXPECT_EQ(responses[0].headers.back().second, "echo");
  EXPECT_EQ(responses[1].body, "POSTx");
  EXPECT_EQ(responses[2].status, 500u);
  EXPECT_EQ(responses[3].status, 413u);
  EXPECT_EQ(responses[4].body, "");
}

TEST(HttpServer, FinishesARequestAfterItHasStoppedAccepting) {
  asio::io_context io(1);
  asio::steady_timer release(io, 1h);
  const auto wait_for_release = [&](const Request&) -> asio::awaitable<Response> {
    asio::error_code canceled;
    co_await release.async_wait(asio::redirect_error(asio::use_awaitable, canceled));
    co_return Response{.body = "finished"};
  };
  Server server(io, {asio::ip::address_v4::loopback(), 0}, wait_for_release);
  Client client(io, {asio::ip::address_v4::loopback(), server.port()});

  const Request request;
  std::vector<std::optional<Response>> responses;
  const auto ask_twice = [&]() -> asio::awaitable<void> {
    for (int i = 0; i < 2; ++i) responses.push_back(co_await client.ask(request, 1h));
  };
  asio::co_spawn(io, ask_twice(), asio::detached);
  while (server.is_idle()) io.run_one();

  server.stop_accepting();
  release.cancel();
  while (responses.size() < 2) io.run_one();

  EXPECT_EQ(responses[0].value().body, "finished");
  EXPECT_FALSE(responses[1]) << "the server has accepted a request after its last response";
  EXPECT_TRUE(server.is_idle());
}

/// Sends `bytes`, half-closes the connection, and returns everything that the server sends back.
std::string answer_to(const std::string& bytes) {
  asio::io_context io(1);
  const Server server(io, {asio::ip::address_v4::loopback(), 0}, echo);
  std::string answer;

  const auto talk = [&]() -> asio::awaitable<void> {
    asio::ip::tcp::socket socket(io);
    co_await socket.async_connect({asio::ip::address_v4::loopback(), server.port()},
                                  asio::use_awaitable);
    co_await asio::async_write(socket, asio::buffer(bytes), asio::use_awaitable);
    socket.shutdown(asio::ip::tcp::socket::shutdown_send);
    asio::error_code end;
    co_await asio::async_read(socket, asio::dynamic_buffer(answer),
                              asio::redirect_error(asio::use_awaitable, end));
    EXPECT_EQ(end, asio::error::eof) << "the client cannot read everything";
    io.stop();
  };

  asio::co_spawn(io, talk(), asio::detached);
  io.run();
  return answer;
}

TEST(HttpServer, SendsKeepAliveToHttp10Clients) {
  const std::string request = "GET / HTTP/1.0\r\nConnection: Keep-Alive\r\n\r\n";
  const std::string answer = answer_to(request + request);
  EXPECT_TRUE(answer.contains("Connection: keep-alive\r\n")) << answer;
  EXPECT_TRUE(answer.contains("GETHTTP/1.1 200 OK\r\n"))
      << "there must be two responses: " << answer;
  EXPECT_TRUE(answer_to("GET / HTTP/1.0\r\n\r\n").contains("Connection: close\r\n"));
}

TEST(HttpServer, TakesBodiesInChunks) {
  const std::string head = "POST / HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: ";
  EXPECT_TRUE(
      answer_to(head + "chunked\r\n\r\n3\r\nabc\r\n1\r\nd\r\n0\r\n\r\n").contains("POSTabcd"));
  EXPECT_TRUE(answer_to(head + "gzip, chunked\r\n\r\n").contains("HTTP/1.1 501 "));
}

TEST(HttpServer, RejectsCrossSiteWrites) {
  const auto status_of = [](const std::string& method, const std::string& header) {
    return answer_to(method + " / HTTP/1.1\r\nHost: localhost:80\r\n" + header + "\r\n\r\n")
        .substr(9, 3);
  };
  EXPECT_EQ(status_of("POST", "Sec-Fetch-Site: cross-site"), "403");
  EXPECT_EQ(status_of("POST", "Origin: http://b"), "403");
  EXPECT_EQ(status_of("POST", "Origin: null"), "403");
  EXPECT_EQ(status_of("POST", "Origin: http://localhost:8080"), "200");
  EXPECT_EQ(status_of("GET", "Sec-Fetch-Site: cross-site"), "200");
}

TEST(HttpServer, RejectsAForeignHostForEveryMethod) {
  for (const std::string method : {"GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS"}) {
    const std::string answer = answer_to(method + " / HTTP/1.1\r\nHost: page.example:80\r\n\r\n");
    EXPECT_TRUE(answer.starts_with("HTTP/1.1 403 ")) << answer;
    EXPECT_FALSE(answer.contains("Served-By")) << answer;
  }
}

TEST(HttpServer, ChecksTheHostOfEachRequestOnAConnection) {
  const std::string answer = answer_to(
      "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"
      "GET http://page.example/ HTTP/1.1\r\nHost: localhost\r\n\r\n");
  EXPECT_TRUE(answer.starts_with("HTTP/1.1 200 ") && answer.contains("HTTP/1.1 403 ")) << answer;
}

TEST(HttpServer, TakesFurtherHostsFromTheEnvironment) {
  setenv(allowed_hosts_variable, "shop.example", /*replace=*/1);
  const std::string answer = answer_to("GET / HTTP/1.1\r\nHost: shop.example\r\n\r\n");
  unsetenv(allowed_hosts_variable);

  EXPECT_TRUE(answer.starts_with("HTTP/1.1 200 ")) << answer;
}

TEST(AllowedHosts, AreThoseThatNoWebsiteCanRedirect) {
  const AllowedHosts hosts("");
  for (const char* const host : {"localhost", "LocalHost:9000", "localhost.", "shop.localhost:80",
                                 "127.0.0.1:8080", "192.0.2.1", "[::1]", "[::1]:8080"}) {
    EXPECT_TRUE(hosts.contains(host)) << host;
  }
  EXPECT_TRUE(hosts.contains(asio::ip::host_name() + ":7700"));

  for (const char* const host : {"page.example", "page.example.:80", "page", "notlocalhost",
                                 "localhost.page.example", "127.0.0.1.page.example:80", "[page]"}) {
    EXPECT_FALSE(hosts.contains(host)) << host;
  }
}

TEST(AllowedHosts, IncludeTheListedNamesAndSubdomains) {
  const AllowedHosts hosts("shop.example:8080, .cluster.local,");
  EXPECT_TRUE(hosts.contains("Shop.Example"));
  EXPECT_TRUE(hosts.contains("shop.svc.cluster.local:8080"));
  EXPECT_FALSE(hosts.contains("my.shop.example"));
  EXPECT_FALSE(hosts.contains("mycluster.local"));
}

TEST(AllowedHosts, OnlyAListRestrictsAnOpenServer) {
  AllowedHosts unlisted("");
  unlisted.open_to_network();
  EXPECT_TRUE(unlisted.contains("page.example"));

  AllowedHosts listed("localhost");
  listed.open_to_network();
  EXPECT_TRUE(listed.contains("balancer-1:8080"));
  EXPECT_FALSE(listed.contains("page.example"));
}

TEST(HttpServer, HandlesExpectContinue) {
  const std::string head =
      "POST / HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: ";
  EXPECT_EQ(answer_to(head + "3\r\n\r\n"), "HTTP/1.1 100 Continue\r\n\r\n");
  EXPECT_TRUE(answer_to(head + "2000000\r\n\r\n").starts_with("HTTP/1.1 413 "));
  EXPECT_TRUE(answer_to("no request\r\n\r\n").starts_with("HTTP/1.1 400 "));
}

TEST(HttpServer, AcceptsWhitespaceAfterAValue) {
  const std::string head =
      "POST / HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked \r\n\r\n";
  EXPECT_TRUE(answer_to(head + "1\r\nk\r\n0\r\n\r\n").ends_with("POSTk"));
}

TEST(HttpServer, DatesItsResponses) {
  const std::string answer =
      answer_to("GET http://localhost/none HTTP/1.1\r\nHost: localhost\r\n\r\n");
  EXPECT_TRUE(answer.starts_with("HTTP/1.1 204 \r\nDate: ")) << answer;
  EXPECT_FALSE(answer.contains("Content-Length")) << answer;

  EXPECT_EQ(date(std::chrono::system_clock::from_time_t(784'111'777)),
            "Sun, 06 Nov 1994 08:49:37 GMT");
}

TEST(HttpServer, NamesTheLimitThatARequestExceeds) {
  const std::string head = answer_to("GET /" + std::string(70'000, 'x') + " HTTP/1.1\r\n\r\n");
  EXPECT_TRUE(head.starts_with("HTTP/1.1 431 ") && head.contains("65536 bytes")) << head;

  const std::string body =
      answer_to("PUT / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1048577\r\n\r\n");
  EXPECT_TRUE(body.starts_with("HTTP/1.1 413 ") && body.contains("1048576 bytes")) << body;
}

TEST(HttpServer, OmitsTheBodyOfAnErrorOnlyForHead) {
  EXPECT_TRUE(answer_to("HEAD / HTTP/1.1\r\nno header\r\n\r\n").ends_with("\r\n\r\n"));
  EXPECT_TRUE(
      answer_to("HEAD / HTTP/1.1\r\nHost: localhost\r\n\r\n?\r\n\r\n").ends_with("request\n"));
}

TEST(HttpClient, SkipsInterimResponses) {
  asio::io_context io(1);
  asio::ip::tcp::acceptor acceptor(io, {asio::ip::address_v4::loopback(), 0});
  const std::vector<std::string> replies{
      "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n"
      "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok",
      "HTTP/1.1 204 No Content\r\n\r\n"};
  const auto serve = [&]() -> asio::awaitable<void> {
    auto socket = co_await acceptor.async_accept(asio::use_awaitable);
    for (const std::string& reply : replies) {
      std::string request;
      co_await asio::async_read_until(socket, asio::dynamic_buffer(request), "\r\n\r\n",
                                      asio::use_awaitable);
      co_await asio::async_write(socket, asio::buffer(reply), asio::use_awaitable);
    }
  };
  asio::co_spawn(io, serve(), asio::detached);

  Client client(io, acceptor.local_endpoint());
  const Request request;
  std::vector<std::optional<Response>> responses;
  const auto ask_twice = [&]() -> asio::awaitable<void> {
    for (int i = 0; i < 2; ++i) responses.push_back(co_await client.ask(request, 1min));
  };
  asio::co_spawn(io, ask_twice(), asio::detached);
  while (responses.size() < 2) io.run_one();

  EXPECT_EQ(responses[0].value().body, "ok");
  EXPECT_EQ(responses[0].value().headers.size(), 1u);
  EXPECT_EQ(responses[1].value().status, 204u);
}

}  // namespace
}  // namespace octet::http
