#include "runtime/tcp/view_port.h"

#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <string>
#include <utility>

#include "runtime/tcp/accept.h"
#include "runtime/tcp/runner.h"
#include "runtime/tcp/spawn.h"

namespace octet::tcp {
namespace {

asio::awaitable<void> send_view(asio::ip::tcp::socket socket, std::string view) {
  co_await asio::async_write(socket, asio::buffer(view), asio::use_awaitable);
}

}  // namespace

ViewPort::ViewPort(asio::io_context& io, const asio::ip::tcp::endpoint& listen, Runner& runner)
    : acceptor_(io, listen) {
  const auto serve = [&io, &runner](asio::ip::tcp::socket socket) {
    if (!runner.has_started()) return;

    // An error only means that the reader has left.
    asio::co_spawn(io, send_view(std::move(socket), runner.node().view_json()), asio::detached);
  };
  asio::co_spawn(io, accept_each(acceptor_, serve), rethrow);
}

}  // namespace octet::tcp
