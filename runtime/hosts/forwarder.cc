#include "runtime/hosts/forwarder.h"

#include <sys/socket.h>

#include <array>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/post.hpp>
#include <asio/thread_pool.hpp>
#include <asio/write.hpp>
#include <future>
#include <stdexcept>

#include "runtime/tcp/accept.h"

namespace octet::hosts {
namespace {

using Tcp = asio::ip::tcp;
using Socket = std::shared_ptr<Tcp::socket>;

/// Uses shutdown() rather than close() because child processes might have inherited the sockets.
asio::awaitable<void> copy_bytes(Socket from, Socket to) {
  asio::error_code error;
  auto token = asio::redirect_error(asio::use_awaitable, error);
  to->set_option(Tcp::no_delay(true), error);
  std::array<char, 1U << 14> bytes;
  while (!error) {
    const std::size_t size = co_await from->async_read_some(asio::buffer(bytes), token);
    if (!error) co_await asio::async_write(*to, asio::buffer(bytes, size), token);
  }

  to->shutdown(error == asio::error::eof ? Tcp::socket::shutdown_send : Tcp::socket::shutdown_both,
               error);
}

asio::awaitable<void> forward_connection(Socket client, const NetworkNamespace& target) {
  const auto server = std::make_shared<Tcp::socket>(client->get_executor());
  target.run([&] { server->open(Tcp::v4()); });
  asio::error_code refused;  // ignored: the read will fail and disconnect the client
  co_await server->async_connect(client->local_endpoint(),
                                 asio::redirect_error(asio::use_awaitable, refused));

  asio::co_spawn(client->get_executor(), copy_bytes(client, server), asio::detached);
  co_await copy_bytes(server, client);
}

asio::awaitable<void> forward_each(std::shared_ptr<Tcp::acceptor> acceptor,
                                   const NetworkNamespace& target) {
  const std::function<void(Tcp::socket)> serve = [&](Tcp::socket accepted) {
    const auto client = std::make_shared<Tcp::socket>(std::move(accepted));
    asio::co_spawn(client->get_executor(), forward_connection(client, target), asio::detached);
  };
  co_await tcp::accept_each(*acceptor, serve);
}

}  // namespace

struct Forwarder::Loop {
  void call(const std::function<void()>& function) {
    std::packaged_task<void()> task(function);
    std::future<void> done = task.get_future();
    asio::post(thread, [task = std::move(task)]() mutable { task(); });
    done.get();
  }

  asio::thread_pool thread{1};
};

Forwarder::Forwarder() : loop_(std::make_unique<Loop>()) {}

Forwarder::~Forwarder() = default;

PublishedPort Forwarder::publish(std::uint16_t port, const NetworkNamespace& target) try {
  const Tcp::endpoint at(asio::ip::address_v4::loopback(), port);
  std::shared_ptr<Tcp::acceptor> acceptor;
  loop_->call([&] { acceptor = std::make_shared<Tcp::acceptor>(loop_->thread, at); });
  asio::co_spawn(loop_->thread, forward_each(acceptor, target), asio::detached);

  const auto stop = [acceptor] {
    shutdown(acceptor->native_handle(), SHUT_RDWR);  // unlike close(), affects child processes too
    acceptor->close();
  };
  return {acceptor.get(), [this, stop](void*) { loop_->call(stop); }};
} catch (const std::system_error& error) {
  throw std::runtime_error("port " + std::to_string(port) + ": " + error.code().message());
}

}  // namespace octet::hosts
