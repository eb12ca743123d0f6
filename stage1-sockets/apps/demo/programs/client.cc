// Sends requests to a server, printing each outcome and each reconnection attempt. The echo server
// works as a peer because it returns the request number along with the body.
//
//     ./lab run 1 echo_server --reference
//     ./lab run 1 client --reference -- --every 500
#include "client/client.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <asio/post.hpp>
#include <chrono>
#include <iostream>
#include <string>
#include <thread>

#include "runtime/clock.h"
#include "runtime/net/options.h"
#include "runtime/net/resolve.h"
#include "runtime/support/run_main.h"

namespace {

using octet::Clock;
using octet::Timer;
using octet::sockets::Client;
using octet::sockets::ClientConfig;
using octet::sockets::Reply;
using std::chrono::milliseconds;

struct Options {
  octet::net::Address server = octet::net::loopback(7000);
  int timeout_ms = 1000;
  int every_ms = 0;  // interval between requests; 0 reads them from stdin instead
  int count = 0;     // number of periodic requests to send; 0 means no limit
};

void log(const std::string& event) {
  static const Clock::time_point start = Clock::now();
  const std::chrono::duration<double> time = Clock::now() - start;
  fmt::print("{:8.3f} s  {}\n", time.count(), event);
  std::fflush(stdout);
}

std::string text(const Reply& reply) {
  switch (reply.status) {
    case Reply::Status::ok:
      return "ok: " + reply.body;
    case Reply::Status::timed_out:
      return "timed out: the server may or may not have done it";
    case Reply::Status::lost:
      return "lost: the server may or may not have done it";
  }
  return "?";
}

/// Sends requests until the input runs out, then closes the client once all have completed.
class Requester {
 public:
  Requester(asio::io_context& io, const Options& options)
      : options_(options), client_(io, endpoint_of(options.server), config()), next_(io) {}

  void send(std::string body) {
    const int number = ++sent_;
    const Clock::time_point start = Clock::now();
    log(fmt::format("request {}: {}", number, body));
    client_.request(std::move(body), milliseconds(options_.timeout_ms), [=, this](Reply reply) {
      const auto took = (Clock::now() - start) / milliseconds(1);
      log(fmt::format("request {} after {} ms {}", number, took, text(reply)));
      ++ended_;
      close_if_done();
    });
  }

  void send_periodically() {
    send(fmt::format("hello {}", sent_ + 1));
    if (sent_ == options_.count) {
      end_input();
      return;
    }

    next_.expires_after(milliseconds(options_.every_ms));
    next_.async_wait([this](asio::error_code) { send_periodically(); });
  }

  void end_input() {
    input_ended_ = true;
    close_if_done();
  }

 private:
  static ClientConfig config() {
    ClientConfig config;
    config.seed = static_cast<std::uint64_t>(Clock::now().time_since_epoch().count());
    config.log = [](const std::string& event) { log("        client: " + event); };
    return config;
  }

  void close_if_done() {
    if (input_ended_ && ended_ == sent_) client_.close();
  }

  Options options_;
  Client client_;
  Timer next_;
  int sent_ = 0;
  int ended_ = 0;
  bool input_ended_ = false;
};

void run(const Options& options) {
  asio::io_context io(1);
  Requester requester(io, options);

  std::thread keyboard;
  if (options.every_ms > 0) {
    requester.send_periodically();
  } else {
    keyboard = std::thread([&io, &requester, work = asio::make_work_guard(io)] {
      for (std::string line; std::getline(std::cin, line);) {
        asio::post(io, [&requester, line] { requester.send(line); });
      }
      asio::post(io, [&requester] { requester.end_input(); });
    });
  }

  io.run();
  if (keyboard.joinable()) keyboard.join();
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Sends typed or periodic requests and prints the outcome of each.");
  Options options;
  octet::net::add_address(app, "--server,--port", options.server, "address of the server")
      ->default_str("7000");
  app.add_option("--timeout", options.timeout_ms, "ms until a request times out")
      ->check(CLI::Range(1, 3'600'000))
      ->capture_default_str();
  app.add_option("--every", options.every_ms, "ms between requests (default: read stdin)")
      ->check(CLI::Range(1, 3'600'000));
  app.add_option("--count", options.count, "number of requests")->check(CLI::Range(1, 1'000'000));
  return octet::run_main(app, argc, argv, [&] { run(options); });
}
