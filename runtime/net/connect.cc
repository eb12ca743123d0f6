#include "runtime/net/connect.h"

#include <netinet/tcp.h>
#include <sys/socket.h>

#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <list>
#include <memory>

#include "runtime/check.h"
#include "runtime/net/resolve.h"

namespace octet::net {
namespace {

/// State shared by concurrent connection attempts. Destroying it cancels the unfinished attempts.
struct Race {
  explicit Race(const asio::any_io_executor& executor) : deadline(executor) {}

  asio::steady_timer deadline;  // canceled once the outcome is known
  std::list<asio::ip::tcp::socket> sockets;
  std::size_t failures = 0;
  std::optional<asio::ip::tcp::socket> winner;
};

void attempt(const std::shared_ptr<Race>& race, const asio::ip::tcp::endpoint& endpoint,
             const std::optional<asio::ip::address>& source) {
  auto& socket = race->sockets.emplace_back(race->deadline.get_executor());
  if (source) {
    asio::error_code ignored;  // we would rather connect from another address than not at all
    socket.open(endpoint.protocol(), ignored);
    socket.bind({*source, 0}, ignored);
  }

  socket.async_connect(endpoint, [weak = std::weak_ptr(race), &socket](asio::error_code error) {
    const auto running = weak.lock();
    if (!running || running->winner) return;
    if (!error) socket.set_option(asio::ip::tcp::no_delay(true), error);
    if (!error) running->winner = std::move(socket);
    if (!error || ++running->failures == running->sockets.size()) running->deadline.cancel();
  });
}

}  // namespace

asio::awaitable<std::optional<asio::ip::tcp::socket>> connect(
    Address address, std::chrono::milliseconds timeout, std::optional<asio::ip::address> source) {
  const auto executor = co_await asio::this_coro::executor;
  const auto race = std::make_shared<Race>(executor);
  race->deadline.expires_after(timeout);

  const auto endpoints = co_await resolve(address, timeout);
  if (endpoints.empty()) co_return std::nullopt;

  for (const auto& endpoint : endpoints) attempt(race, endpoint, source);
  asio::error_code cancelled;
  co_await race->deadline.async_wait(asio::redirect_error(asio::use_awaitable, cancelled));
  co_return std::move(race->winner);
}

void limit_silence(asio::ip::tcp::socket& socket, std::chrono::milliseconds limit) {
  constexpr int probe_interval_s = 1;
  const auto set = [&](int level, int option, int value) {
    const int result = setsockopt(socket.native_handle(), level, option, &value, sizeof(value));
    OCTET_CHECK(result == 0, "Linux supports these options on every open TCP socket");
  };
  set(IPPROTO_TCP, TCP_KEEPIDLE, probe_interval_s);
  set(IPPROTO_TCP, TCP_KEEPINTVL, probe_interval_s);
  set(IPPROTO_TCP, TCP_USER_TIMEOUT, static_cast<int>(limit.count()));
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
}

}  // namespace octet::net
