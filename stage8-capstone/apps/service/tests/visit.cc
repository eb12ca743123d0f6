// Tests the dashboard of a running service in a browser (`./lab test service`).
#include <asio/detached.hpp>

#include "runtime/http/client.h"
#include "runtime/http/tests/browser.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

constexpr std::uint16_t service_port = 9480;  // the dashboard listens on service_port + 1
constexpr int client_count = 4;
using http::step_timeout;

void wait_until_ready(ChildProcess& service) {
  std::string output;
  while (const auto line = service.read_line()) {
    if (*line == "Ctrl-C stops") return;
    output += *line + "\n";
  }
  throw std::runtime_error(output);
}

/// Proxies between the browser and the dashboard in order to inject a test script.
class BrowserTest {
 public:
  BrowserTest(asio::io_context& io, std::string script)
      : io_(io),
        script_(std::move(script)),
        dashboard_(io, loopback(service_port + 1)),
        service_(io, loopback(service_port)) {
    for (int i = 0; i < client_count; ++i) {
      asio::co_spawn(io, generate_load("/missing", 10ms), asio::detached);
    }
  }

  asio::awaitable<http::Response> answer(const http::Request& request) {
    if (request.target == "/answered") co_return http::Response{.body = std::to_string(answered_)};
    if (request.target == "/read") {
      asio::co_spawn(io_, generate_load("/seats?section=0", 10ms), asio::detached);
      co_return http::Response();
    }

    if (request.target.starts_with("/load/")) {
      has_load_ = request.target == "/load/on";
      co_return http::Response();
    }

    http::Request outgoing = request;
    std::erase_if(outgoing.headers, [](const auto& header) { return header.first != "Cookie"; });
    if (request.target.starts_with("/shop/")) co_return co_await ask_shop(outgoing);

    const auto response = co_await dashboard_.ask(outgoing, step_timeout);
    if (!response) co_return http::Response{.status = 502};

    http::Response shown{.status = response->status, .body = response->body};
    if (request.target == "/") shown.body += script_;
    co_return shown;
  }

 private:
  /// Lets the script read the shop's pages, which would otherwise come from another origin.
  asio::awaitable<http::Response> ask_shop(http::Request request) {
    request.target.erase(0, std::string_view("/shop").size());
    auto response = co_await service_.ask(request, step_timeout);
    if (!response) co_return http::Response{.status = 502};

    std::erase_if(response->headers, [](const auto& header) {
      return header.first != "Set-Cookie" && header.first != "Location";
    });
    for (auto& [name, value] : response->headers) {
      if (name == "Location") value.insert(0, "/shop");
    }
    co_return *response;
  }

  /// Requests `target` in a loop and counts the 404 responses as a sign of progress. A gateway can
  /// produce a 404 without the database, which might have no leader for a while on a busy machine.
  asio::awaitable<void> generate_load(std::string target, Clock::duration interval) {
    const http::Request request{.target = std::move(target)};
    for (;;) {
      co_await wait_for(interval);
      if (!has_load_) continue;

      const auto response = co_await service_.ask(request, step_timeout);
      if (response && response->status == 404) ++answered_;
    }
  }

  asio::io_context& io_;
  std::string script_;
  http::Client dashboard_;
  http::Client service_;
  std::uint64_t answered_ = 0;
  bool has_load_ = true;
};

}  // namespace
}  // namespace octet::service::app

int main(int argc, char** argv) try {
  using namespace octet;
  using namespace octet::service::app;
  if (argc != 4) throw std::runtime_error("start this test with: ./lab test service");

  const std::string port = std::to_string(service_port);
  ChildProcess up(
      {.command = {argv[1], "up", "8", "--reference", "--port", port, "--seconds=10", "--seed=1"},
       .output = Launch::Output::pipe,
       .errors = Launch::Output::pipe});
  wait_until_ready(up);

  asio::io_context io(1);
  BrowserTest visit(io, http::script_element(argv[3]));
  const bool has_passed =
      http::passes_in_browser(io, argv[2], std::bind_front(&BrowserTest::answer, &visit));

  up.signal(SIGTERM);
  up.wait();
  return has_passed ? 0 : 1;
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return 2;
}
