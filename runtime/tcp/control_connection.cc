#include "runtime/tcp/control_connection.h"

#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <chrono>
#include <utility>

#include "runtime/tcp/spawn.h"
#include "runtime/text/lines.h"

namespace octet::tcp {
namespace {

constexpr auto retry_interval = std::chrono::milliseconds(100);

}  // namespace

ControlConnection::ControlConnection(asio::io_context& io, const asio::ip::tcp::endpoint& at,
                                     std::function<void()> on_up)
    : io_(io), at_(at), on_up_(std::move(on_up)) {
  asio::co_spawn(io_, [this] { return stay_connected(); }, rethrow);
}

void ControlConnection::ask(const std::string& line, Answer answer) {
  if (!is_up()) return;
  answers_.push_back(std::move(answer));
  asio::error_code ignored;  // read() will also see the error
  asio::write(*socket_, asio::buffer(line + "\n"), ignored);
}

asio::awaitable<void> ControlConnection::stay_connected() {
  while (true) {
    auto socket = std::make_unique<asio::ip::tcp::socket>(io_);
    asio::error_code error;
    co_await socket->async_connect(at_, asio::redirect_error(asio::use_awaitable, error));
    if (!error) {
      socket_ = std::move(socket);
      on_up_();
      co_await read(*socket_);
      socket_.reset();
      answers_.clear();
    }

    asio::steady_timer pause(io_, retry_interval);
    co_await pause.async_wait(asio::use_awaitable);
  }
}

/// Dispatches responses until the connection closes, skipping interleaved outputs.
asio::awaitable<void> ControlConnection::read(asio::ip::tcp::socket& socket) {
  const auto on_line = [this](const std::string& line) {
    if (line.starts_with("output ") || answers_.empty()) return;
    const Answer answer = std::move(answers_.front());
    answers_.pop_front();
    answer(line);
  };
  co_await each_line(socket, on_line);
}

}  // namespace octet::tcp
