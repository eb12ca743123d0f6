#include <fmt/format.h>

#include <asio/io_context.hpp>
#include <asio/signal_set.hpp>
#include <cmath>
#include <csignal>

#include "runtime/net/options.h"
#include "runtime/net/resolve.h"
#include "tools/shared/console/terminal.h"
#include "tools/student/chaos/proxy.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

using asio::ip::tcp;

struct Options {
  net::Address listen;
  net::Address to;
  bool is_open = false;
  std::uint64_t seed = 1;
  bool quiet = false;
  chaos::Faults faults;
};

void add_faults(CLI::App& app, chaos::Faults& faults) {
  const CLI::AsNumberWithUnit seconds(
      std::map<std::string, double>{{"ms", 1e-3}, {"s", 1}, {"m", 60}},
      CLI::AsNumberWithUnit::UNIT_REQUIRED);
  const auto add_time = [&](const char* name, auto& time) {
    const auto set = [&time](double value) { time = Clock::duration(std::llround(value * 1e9)); };
    app.add_option_function<double>(name, set)
        ->transform(seconds)
        ->transform(
            [](const std::string& text) { return text.substr(text.starts_with("after=") ? 6 : 0); })
        ->check(CLI::Range(0.0, 1e6));
  };

  add_time("--delay", faults.delay);
  add_time("--jitter", faults.jitter);
  add_time("--cut", faults.cut);
  add_time("--blackhole", faults.blackhole);
  app.add_option("--chunk", faults.chunk)->transform(CLI::AsSizeValue(/*kb_is_1000=*/true));
  app.add_option("--bandwidth", faults.bandwidth)->transform(CLI::AsSizeValue(/*kb_is_1000=*/true));
}

chaos::Proxy listen(asio::io_context& io, const Options& options) {
  const tcp::endpoint at = endpoint_of(options.listen);
  const tcp::endpoint server = endpoint_of(options.to);
  const auto log = [&options, start = Clock::now()](const std::string& line, bool is_error) {
    const std::chrono::duration<double> time = Clock::now() - start;
    if (!options.quiet || is_error) print_now(fmt::format("{:8.3f}s  {}", time.count(), line));
  };
  try {
    return {io, {at, server, options.faults, options.seed, log}};
  } catch (const std::system_error& error) {
    throw Failure(fmt::format("cannot listen on port {}: {}", at.port(), error.code().message()));
  }
}

int run_chaos(const Project&, const Options& options) try {
  check_open_port(options.listen, options.is_open);
  asio::io_context io;
  chaos::Proxy proxy = listen(io, options);
  print_now(fmt::format("listening on port {}, forwarding to {}, seed {}; Ctrl-C stops",
                        proxy.port(), to_string(options.to), options.seed));

  asio::signal_set interrupt(io, SIGINT, SIGTERM);
  interrupt.async_wait([&](std::error_code, int) { io.stop(); });
  io.run();
  return 0;
} catch (const std::invalid_argument& error) {
  throw UsageError(error.what());
}

void define(CLI::App& app, Options& options) {
  net::add_address(app, "--listen", options.listen)->required();
  net::add_address(app, "--to", options.to)->required();
  net::add_open_flag(app, options.is_open);
  app.add_option("--seed", options.seed);
  app.add_flag("--quiet", options.quiet);
  add_faults(app, options.faults);
}

const Subcommand subcommand("chaos", define, run_chaos);

}  // namespace
}  // namespace octet::lab
