#include "listener.h"

#include <asio/co_spawn.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <exception>
#include <set>
#include <utility>

namespace octet::sockets {
namespace {

using asio::ip::tcp;

/// The pause after a failed accept: too short for a client to notice, long enough not to spin.
constexpr Clock::duration accept_backoff = std::chrono::milliseconds(20);

/// Propagates a session's exception, which indicates a bug and must not be mistaken for a
/// disconnect.
void rethrow(const std::exception_ptr& error) {
  if (error) std::rethrow_exception(error);
}

}  // namespace

struct Listener::State {
  State(asio::io_context& io, const tcp::endpoint& at, Session each)
      : acceptor(io, at),
        port(acceptor.local_endpoint().port()),
        session(std::move(each)),
        pause(io) {}

  tcp::acceptor acceptor;
  std::uint16_t port;
  Session session;
  Timer pause;
  std::set<std::shared_ptr<Connection>> open;
};

Listener::Listener(asio::io_context& io, tcp::endpoint at, Session session)
    : state_(std::make_shared<State>(io, at, std::move(session))) {
  asio::co_spawn(io, accept(state_), rethrow);
}

Listener::~Listener() {
  stop();
}

std::uint16_t Listener::port() const {
  return state_->port;
}

void Listener::stop() {
  asio::error_code ignored;  // we can't recover from a failed close
  state_->acceptor.close(ignored);
  state_->pause.cancel();
  for (const auto& connection : state_->open) connection->abort();
}

asio::awaitable<void> Listener::accept(std::shared_ptr<State> state) {
  for (;;) {
    asio::error_code error;
    tcp::socket socket =
        co_await state->acceptor.async_accept(asio::redirect_error(asio::use_awaitable, error));
    if (!state->acceptor.is_open()) co_return;  // stop() was called meanwhile

    if (error) {
      // Usually we are out of file descriptors and the connection is still in the backlog, which
      // means that retrying immediately would spin.
      state->pause.expires_after(accept_backoff);
      co_await state->pause.async_wait(asio::redirect_error(asio::use_awaitable, error));
      continue;
    }

    auto connection = std::make_shared<Connection>(std::move(socket));
    state->open.insert(connection);
    asio::co_spawn(state->acceptor.get_executor(), serve(state, std::move(connection)), rethrow);
  }
}

asio::awaitable<void> Listener::serve(std::shared_ptr<State> state,
                                      std::shared_ptr<Connection> connection) {
  co_await state->session(connection);
  co_await connection->finish();
  state->open.erase(connection);
}

}  // namespace octet::sockets
