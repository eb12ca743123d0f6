#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <chrono>
#include <functional>

#include "runtime/http/server.h"

namespace octet::service::app {

/// Docker kills a container ten seconds after SIGTERM, so we give up a little earlier.
inline constexpr std::chrono::seconds grace_period(8);

/// Runs a server's event loop. SIGINT ends it at once. SIGTERM starts `wind_down`, and ends the
/// loop when that completes or the grace period is over. Reports a crash if a handler never
/// returns.
void run_server(asio::io_context& io, const std::function<asio::awaitable<void>()>& wind_down);

/// Suspends the calling coroutine until `is_done` returns true.
asio::awaitable<void> poll_until(std::function<bool()> is_done);

/// Stops accepting connections, and completes when all requests have been answered.
asio::awaitable<void> drain(http::Server& server);

}  // namespace octet::service::app
