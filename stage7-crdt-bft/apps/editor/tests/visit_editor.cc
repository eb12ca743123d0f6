// Types into three pages of the editor in a browser: `./lab test editor`. Prints "PASS STEP" or
// "FAIL STEP: REASON" for each step.
#include <fmt/format.h>

#include <asio/io_context.hpp>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <exception>
#include <stdexcept>
#include <string>
#include <utility>

#include "runtime/clock.h"
#include "runtime/http/server.h"
#include "runtime/process/child_process.h"
#include "runtime/read_file.h"
#include "stage7-crdt-bft/apps/editor/server.h"

namespace octet::editor {
namespace {

constexpr std::chrono::seconds step_timeout(100);  // the script gives up earlier, and says why

/// Three servers, and a page with a frame for each of their pages. All have one address, so that a
/// script may type into the frames. The script announces each step with POST /next. A step has
/// passed when the next one begins. POST /failed says why it has not.
class BrowserTest {
 public:
  BrowserTest(asio::io_context& io, std::string script)
      : io_(io),
        script_(std::move(script)),
        listener_(io, {asio::ip::address_v4::loopback(), 0},
                  [this](const http::Request& request) -> asio::awaitable<http::Response> {
                    co_return answer(request);
                  }),
        deadline_(io) {
    begin("the pages open");
  }

  std::string url() const { return fmt::format("http://127.0.0.1:{}/", listener_.port()); }
  bool has_passed() const { return step_.empty(); }

 private:
  /// The page of server 0 is /0/.
  http::Response answer(http::Request request) {
    const std::string target = request.target;
    if (target == "/") return html("<!doctype html><body></body><script>" + script_ + "</script>");
    if (target == "/next") {
      fmt::print("PASS {}\n", step_);
      begin(request.body);
      return {};
    }
    if (target == "/failed") {
      fail(request.body);
      return {};
    }
    const auto number = static_cast<std::size_t>(target[1] - '0');
    if (number >= authors.size()) return {.status = 404};
    request.target = target.substr(2);
    return servers_.all[number].answer(request);
  }

  void begin(const std::string& step) {
    step_ = step;
    if (step.empty()) return io_.stop();
    deadline_.expires_after(step_timeout);
    deadline_.async_wait([this](asio::error_code cancelled) {
      if (!cancelled) fail("the browser does not answer");
    });
  }

  void fail(const std::string& reason) {
    fmt::print("FAIL {}: {}\n", step_, reason);
    io_.stop();
  }

  asio::io_context& io_;
  std::string script_;
  Servers servers_{io_};
  http::Server listener_;
  Timer deadline_;
  std::string step_;
};

}  // namespace
}  // namespace octet::editor

int main(int argc, char** argv) try {
  using namespace octet;
  if (argc != 3) throw std::runtime_error("start this test with: ./lab test editor");
  asio::io_context io(1);
  editor::BrowserTest visit(io, read_file(argv[2]));
  ChildProcess browser(
      {.command = {argv[1], "--headless", "--no-sandbox", "--disable-gpu",
                   "--remote-debugging-port=0", "--window-size=1400,900",
                   std::string("--user-data-dir=") + argv[0] + "-profile", visit.url()},
       .errors = Launch::Output::discard});
  io.run();
  browser.signal(SIGTERM);
  browser.wait();
  return visit.has_passed() ? 0 : 1;
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return 2;
}
