// A load balancer in front of HTTP servers: `curl -i localhost:8080` a few times. Without
// --upstream it starts three small servers of its own.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "runtime/http/server.h"
#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/demo/algorithms.h"
#include "stage8-capstone/demo/event_loop.h"

namespace octet::service::demo {
namespace {

using asio::ip::tcp;

/// "127.0.0.1:8191" or "8191".
tcp::endpoint endpoint_of(const std::string& text) {
  const std::size_t colon = text.rfind(':');
  const auto address = colon == std::string::npos
                           ? asio::ip::address(asio::ip::address_v4::loopback())
                           : asio::ip::make_address(text.substr(0, colon));
  const int port = std::stoi(text.substr(colon == std::string::npos ? 0 : colon + 1));
  if (port < 1 || port > 65'535) throw CLI::ValidationError(text, "is no port");
  return {address, static_cast<std::uint16_t>(port)};
}

/// An HTTP server that answers every request with its name.
std::unique_ptr<http::Server> sample_server(asio::io_context& io, const std::string& name) {
  const http::Response response{.headers = {{"Content-Type", "text/plain"}}, .body = name + "\n"};
  const auto answer = [response](const http::Request&) -> asio::awaitable<http::Response> {
    co_return response;
  };
  return std::make_unique<http::Server>(io, loopback(0), answer);
}

struct Options {
  std::uint16_t port = 8080;
  std::vector<std::string> upstreams;
  std::size_t threads = 1;
  ProxyConfig proxy = {};
};

/// A proxy with an event loop of its own.
struct Worker {
  Worker(const Options& options, std::uint64_t seed) {
    ProxyConfig config = options.proxy;
    config.balancer.seed = seed;
    config.shares_port = options.threads > 1;
    proxy = make_proxy(io, loopback(options.port), config);
  }

  asio::io_context io{ASIO_CONCURRENCY_HINT_UNSAFE};  // one thread needs no locks
  std::unique_ptr<AnyProxy> proxy;
};

void run(Options options) {
  asio::io_context io(1);
  std::vector<std::unique_ptr<http::Server>> samples;
  for (const std::string& upstream : options.upstreams) {
    options.proxy.upstreams.push_back({.endpoint = endpoint_of(upstream)});
  }
  if (options.upstreams.empty()) {
    for (const char* const name : {"server 1", "server 2", "server 3"}) {
      samples.push_back(sample_server(io, name));
      options.proxy.upstreams.push_back({.endpoint = loopback(samples.back()->port())});
    }
  }
  std::uint32_t id = 0;
  for (Upstream& upstream : options.proxy.upstreams) upstream.host.id = ++id;

  std::vector<std::unique_ptr<Worker>> workers;
  for (std::size_t i = 0; i < options.threads; ++i) {
    workers.push_back(std::make_unique<Worker>(options, i));
  }
  fmt::print("balancing http://127.0.0.1:{} over {} servers; Ctrl-C stops\n", options.port, id);
  std::fflush(stdout);
  std::vector<std::jthread> threads;
  for (const auto& worker : workers) threads.emplace_back([&worker] { worker->io.run(); });
  io.run();  // the small servers; a signal ends the process
}

}  // namespace
}  // namespace octet::service::demo

int main(int argc, char** argv) try {
  CLI::App app("A load balancer for HTTP servers.");
  octet::service::demo::Options options;
  app.add_option("--port", options.port, "listen here")->capture_default_str();
  app.add_option("--upstream", options.upstreams, "a server, as ADDRESS:PORT or PORT; repeatable");
  app.add_option("--algorithm", options.proxy.algorithm, "how it chooses the server of a request")
      ->transform(CLI::CheckedTransformer(octet::service::demo::algorithms()));
  app.add_option("--threads", options.threads, "how many processors it may use")
      ->check(CLI::Range(1, 64))
      ->capture_default_str();
  CLI11_PARSE(app, argc, argv);
  octet::service::demo::run(options);
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return 1;
}
