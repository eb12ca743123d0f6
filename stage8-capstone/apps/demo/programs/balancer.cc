// An HTTP load balancer, which you can try by running `curl -i localhost:8080` a few times. Without
// --upstream, it starts three sample servers.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <list>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "runtime/http/server.h"
#include "runtime/net/options.h"
#include "runtime/support/exit_status.h"
#include "runtime/support/run_main.h"
#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/demo/algorithms.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/demo/named_upstreams.h"

namespace octet::service::app {
namespace {

/// Responds to every request with `name`.
http::Server::Handler sample_handler(const std::string& name) {
  const http::Response response{.headers = {{"Content-Type", "text/plain"}}, .body = name + "\n"};
  return [response](const auto&) -> asio::awaitable<http::Response> { co_return response; };
}

struct Options {
  net::Address listen = net::loopback(8080);
  bool is_open = false;
  std::vector<NamedUpstreams::Target> upstreams;
  std::size_t threads = 1;
  ProxyConfig proxy = {};
};

/// A proxy with a dedicated event loop.
struct Worker {
  Worker(const Options& options, std::uint64_t seed)
      : names(io, [this, algorithm = options.proxy.algorithm] {
          proxy->set_upstreams(names.upstreams(), algorithm);
        }) {
    names.set_targets(options.upstreams);
    ProxyConfig config = options.proxy;
    config.upstreams = names.upstreams();
    config.balancer.seed = seed;
    config.shares_port = options.threads > 1;
    proxy = make_proxy(io, net::endpoint_of(options.listen), config);
  }

  asio::io_context io{ASIO_CONCURRENCY_HINT_UNSAFE};  // single-threaded, so locking is disabled
  NamedUpstreams names;
  std::unique_ptr<AnyProxy> proxy;
};

void run(Options options) {
  check_open_port(options.listen, options.is_open);
  asio::io_context io(1);
  std::list<http::Server> samples;
  if (options.upstreams.empty()) {
    for (const char* const name : {"server 1", "server 2", "server 3"}) {
      samples.emplace_back(io, loopback(0), sample_handler(name));
      if (!is_loopback(options.listen)) samples.back().open_to_network();
      options.upstreams.push_back({net::loopback(samples.back().port())});
    }
  }

  std::list<Worker> workers;
  for (std::size_t i = 0; i < options.threads; ++i) workers.emplace_back(options, i);
  fmt::print("balancing http://{} over {} servers; Ctrl-C stops\n", to_string(options.listen),
             options.upstreams.size());
  std::fflush(stdout);
  std::vector<std::jthread> threads;
  for (Worker& worker : workers) threads.emplace_back([&worker] { worker.io.run(); });
  io.run();  // runs the sample servers until a signal terminates the process
}

}  // namespace
}  // namespace octet::service::app

int main(int argc, char** argv) try {
  CLI::App app("A load balancer for HTTP servers.");
  octet::service::app::Options options;
  octet::net::add_address(app, "--listen,--port", options.listen, "listen here; default: 8080");
  octet::net::add_open_flag(app, options.is_open);
  std::vector<std::string> upstreams;
  app.add_option("--upstream", upstreams, "a server, as HOST:PORT or PORT; repeatable");
  app.add_option("--algorithm", options.proxy.algorithm, "load-balancing algorithm")
      ->transform(CLI::CheckedTransformer(octet::service::app::algorithms()));
  app.add_option("--threads", options.threads, "number of proxy threads")
      ->check(CLI::Range(1, 64))
      ->capture_default_str();

  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;
  for (const std::string& text : upstreams) {
    options.upstreams.push_back({octet::net::parse_address(text)});
  }
  octet::service::app::run(options);
} catch (const std::invalid_argument& error) {
  fmt::print(stderr, "{}\n", error.what());
  return 2;
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return octet::exit_status::after(error);
}
