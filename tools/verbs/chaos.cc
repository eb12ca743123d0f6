#include <fmt/format.h>

#include <asio/io_context.hpp>
#include <asio/signal_set.hpp>
#include <csignal>
#include <cstdio>

#include "runtime/count_of.h"
#include "tools/chaos/parse.h"
#include "tools/chaos/proxy.h"
#include "tools/verbs/verb.h"

namespace octet::lab {
namespace {

using asio::ip::tcp;

struct Options {
  std::string listen;
  std::string to;
  std::uint64_t seed = 1;
  bool quiet = false;
  chaos::Faults faults{.gap = std::chrono::milliseconds(1)};
};

void add_faults(CLI::App& app, chaos::Faults& faults) {
  const auto add = [&](const char* name, auto& fault, auto parse) {
    app.add_option_function<std::string>(name, [name, &fault, parse](const std::string& text) {
      try {
        fault = parse(text);
      } catch (const chaos::BadValue& bad) {
        throw CLI::ValidationError(name, bad.what());
      }
    });
  };
  add("--delay", faults.delay, chaos::parse_duration);
  add("--jitter", faults.jitter, chaos::parse_duration);
  add("--chunk", faults.chunk, chaos::parse_size);
  add("--gap", faults.gap, chaos::parse_duration);
  add("--coalesce", faults.coalesce, chaos::parse_coalesce);
  add("--bandwidth", faults.bandwidth, chaos::parse_size);
  add("--stall", faults.stall, chaos::parse_stall);
  add("--refuse", faults.refuse, chaos::parse_share);
  add("--loss-of-connection", faults.loss_of_connection, chaos::parse_share);
  add("--cut", faults.cut, chaos::parse_moment);
  add("--reset", faults.reset, chaos::parse_moment);
  add("--blackhole", faults.blackhole, chaos::parse_moment);
  add("--half-open", faults.half_open, chaos::parse_half_open);
}

/// "7000" on this machine alone, or "ADDRESS:7000".
tcp::endpoint parse_endpoint(const std::string& option, const std::string& text) {
  const std::size_t colon = text.rfind(':');
  const bool has_address = colon != std::string::npos;
  const std::string port = has_address ? text.substr(colon + 1) : text;
  std::error_code error;
  const auto address =
      asio::ip::make_address(has_address ? text.substr(0, colon) : "127.0.0.1", error);
  const bool is_number = !port.empty() && port.size() <= 5 &&
                         port.find_first_not_of("0123456789") == std::string::npos;
  if (error || !is_number || std::stoi(port) > 65535) {
    throw UsageError(
        fmt::format("{}: \"{}\" is not a port; write 7000 or 127.0.0.1:7000", option, text));
  }
  return {address, static_cast<std::uint16_t>(std::stoi(port))};
}

/// Prints a line at once, so that a pipe or a log shows it without delay.
void print(const std::string& line) {
  fmt::print("{}\n", line);
  std::fflush(stdout);
}

/// "   1.250s  connection 3  client -> server: 17 bytes"
std::string to_line(const chaos::Event& event) {
  const double seconds = std::chrono::duration<double>(event.at).count();
  std::string line = fmt::format("{:8.3f}s  ", seconds);
  if (event.connection > 0) line += fmt::format("connection {}  ", event.connection);
  line += event.what;
  if (event.bytes > 0) line += ": " + count_of(event.bytes, "byte");
  return line;
}

chaos::Proxy listen(asio::io_context& io, const Options& options) {
  const tcp::endpoint at = parse_endpoint("--listen", options.listen);
  const tcp::endpoint server = parse_endpoint("--to", options.to);
  const auto on_event = [&options](const chaos::Event& event) {
    if (!options.quiet || event.is_error) print(to_line(event));
  };
  try {
    return {io, {at, server, options.faults, options.seed, on_event}};
  } catch (const std::system_error& error) {
    throw Failure(fmt::format("cannot listen on port {}: {}", at.port(), error.code().message()));
  }
}

int run_chaos(const Options& options) {
  asio::io_context io;
  chaos::Proxy proxy = listen(io, options);
  print(fmt::format("listening on port {}, forwarding to {}, seed {}; Ctrl-C stops", proxy.port(),
                    options.to, options.seed));
  if (!options.quiet) {
    for (const std::string& line : describe(options.faults)) print("  " + line);
  }

  asio::signal_set interrupt(io, SIGINT, SIGTERM);
  interrupt.async_wait([&](std::error_code, int) { io.stop(); });
  io.run();
  if (options.quiet) return 0;
  const chaos::Totals totals = proxy.totals();
  print(fmt::format("\n{}, {} client -> server, {} server -> client",
                    count_of(totals.connections, "connection"), count_of(totals.bytes_up, "byte"),
                    count_of(totals.bytes_down, "byte")));
  return 0;
}

}  // namespace

Action chaos_verb(CLI::App& app, const Project&) {
  const auto options = std::make_shared<Options>();
  app.add_option("--listen", options->listen)->required();
  app.add_option("--to", options->to)->required();
  app.add_option("--seed", options->seed);
  app.add_flag("--quiet", options->quiet);
  add_faults(app, options->faults);
  return [options] { return run_chaos(*options); };
}

}  // namespace octet::lab
