#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <stdexcept>

#include "bench/leader.h"
#include "bench/stage8/breaking_report.h"
#include "bench/stage8/load.h"
#include "bench/stage8/table.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/tcp/spawn.h"
#include "runtime/temporary_folder.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr int per_second = 100;
constexpr Clock::duration timeout = 30s;
constexpr std::uint16_t database_control = 18'070;  // 18,071 for database-1; see Fleet

/// The service, as `./lab up 8` starts it, with an empty database.
class Service {
 public:
  explicit Service(const Stage8& options) : data_(options.folder), ports_(free_ports(2)) {
    processes_.start("the service",
                     {options.service, "--kv-node", options.kv_node, "--kv-gateway",
                      options.kv_gateway, "--data", data_.path(), "--port", std::to_string(port()),
                      "--dashboard", std::to_string(dashboard())});
    processes_.wait_for(port());
  }
  ~Service() { processes_.stop("the service"); }  // it ends its servers
  Service(const Service&) = delete;
  Service& operator=(const Service&) = delete;

  std::uint16_t port() const { return ports_[0]; }
  std::uint16_t dashboard() const { return ports_[1]; }

 private:
  TemporaryFolder data_;
  std::vector<std::uint16_t> ports_;
  Fleet processes_;
};

/// The servers of the service have fixed ports.
void refuse_second_service() {
  if (is_free(database_control + 1)) return;
  throw std::runtime_error("this machine already runs the service; stop ./lab up 8 first");
}

/// Sends requests until some have passed each server.
void warm_up(std::uint16_t port) {
  const Clock::time_point deadline = Clock::now() + timeout;
  const auto is_seen = [](const Load& load, const std::string& server) {
    return std::ranges::any_of(load.sent(), [&](const RequestRecord& sent) {
      return !sent.has_failed() && sent.servers.find(server) != std::string::npos;
    });
  };
  for (bool is_ready = false; !is_ready;) {
    if (Clock::now() > deadline) {
      throw std::runtime_error("the service does not work; ./lab up 8 shows why");
    }
    asio::io_context io(1);
    Load load(io, port);
    load.send(100, 10);
    io.run();
    is_ready = true;
    for (const char* const tier : {"frontend", "backend"}) {
      for (int i = 1; i <= 3; ++i) is_ready &= is_seen(load, fmt::format("{}-{}", tier, i));
    }
  }
}

std::string leader() {
  for (int i = 1; i <= 3; ++i) {
    if (is_leader(static_cast<std::uint16_t>(database_control + i))) {
      return fmt::format("database-{}", i);
    }
  }
  throw std::runtime_error("no server of the database leads");
}

asio::awaitable<void> wait(Clock::duration time) {
  Timer timer(co_await asio::this_coro::executor, time);
  co_await timer.async_wait(asio::use_awaitable);
}

asio::awaitable<void> post_action(http::Client& dashboard, const char* action,
                                  const std::string& server) {
  fmt::print(stderr, "{} {}\n", action, server);
  const http::Request request{.method = "POST", .target = fmt::format("/{}/{}", action, server)};
  const auto response = co_await dashboard.ask(request, timeout);
  if (!response || response->status != 200) {
    throw std::runtime_error(fmt::format("the dashboard does not {} {}", action, server));
  }
}

/// Kills and restarts servers through the service's dashboard, and notes when.
asio::awaitable<void> run_nemesis(http::Client& dashboard, Clock::duration pause,
                                  std::vector<Crash>& crashes) {
  co_await wait(pause);
  for (Crash& next : crashes) {
    next.killed_at = Clock::now();
    co_await post_action(dashboard, "kill", next.server);
    co_await wait(pause);
    next.restarted_at = Clock::now();
    co_await post_action(dashboard, "start", next.server);
    co_await wait(4 * pause);
  }
}

}  // namespace

std::string crash_servers(const Stage8& options) {
  refuse_second_service();
  const Service service(options);
  warm_up(service.port());
  CrashReport report{.per_second = per_second,
                     .crashes = {{leader()}, {"gateway-2"}, {"backend-2"}, {"frontend-2"}}};
  const auto pause =
      std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(options.seconds));

  asio::io_context io(1);
  Load load(io, service.port());
  http::Client dashboard(io, {asio::ip::address_v4::loopback(), service.dashboard()});
  const Clock::duration length = pause * static_cast<int>(1 + 5 * report.crashes.size());
  report.begin = Clock::now();
  report.end = report.begin + length;
  load.send_open_loop(per_second, length);
  asio::co_spawn(io, run_nemesis(dashboard, pause, report.crashes), tcp::rethrow);
  io.run();
  report.sent = load.sent();
  print_tables(report);
  return crash_section(report);
}

}  // namespace octet::bench
