#include "stage8-capstone/apps/service/servers/orderly_stop.h"

#include <asio/co_spawn.hpp>
#include <asio/signal_set.hpp>
#include <csignal>

#include "runtime/process/watchdog.h"
#include "runtime/tcp/spawn.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/stages/crashes.h"

namespace octet::service::app {
namespace {

constexpr std::chrono::milliseconds poll_interval(20);

/// Lets the last responses get through our own buffers, such as those of a TLS connection.
constexpr std::chrono::milliseconds linger_time(100);

}  // namespace

void run_server(asio::io_context& io, const std::function<asio::awaitable<void>()>& wind_down) {
  const Watchdog watchdog(io, max_handler_time);

  asio::signal_set interrupt(io, SIGINT);
  interrupt.async_wait([&](asio::error_code, int) { io.stop(); });

  const auto stop_in_order = [&]() -> asio::awaitable<void> {
    co_await wind_down();
    co_await wait_for(linger_time);
    io.stop();
  };

  Timer deadline(io);
  asio::signal_set termination(io, SIGTERM);
  termination.async_wait([&](asio::error_code, int) {
    deadline.expires_after(grace_period);
    deadline.async_wait([&](asio::error_code) { io.stop(); });
    asio::co_spawn(io, stop_in_order(), tcp::rethrow);
  });

  io.run();
}

asio::awaitable<void> poll_until(std::function<bool()> is_done) {
  while (!is_done()) co_await wait_for(poll_interval);
}

asio::awaitable<void> drain(http::Server& server) {
  server.stop_accepting();
  co_await poll_until([&server] { return server.is_idle(); });
}

}  // namespace octet::service::app
