#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace octet::tcp {

/// A connection to the control port of a node. It reconnects whenever it is lost, and lives as long
/// as the io_context runs.
class ControlConnection {
 public:
  using Answer = std::function<void(std::string_view)>;

  /// `on_up` is called after each connect.
  ControlConnection(asio::io_context& io, const asio::ip::tcp::endpoint& at,
                    std::function<void()> on_up);
  ControlConnection(const ControlConnection&) = delete;
  ControlConnection& operator=(const ControlConnection&) = delete;

  bool is_up() const { return socket_ != nullptr; }

  /// Whether an answer is still missing.
  bool is_waiting() const { return !answers_.empty(); }

  /// Does nothing when the node is down. There is no answer if the node goes down.
  void ask(const std::string& line, Answer answer = [](std::string_view) {});

 private:
  asio::awaitable<void> stay_connected();
  asio::awaitable<void> read(asio::ip::tcp::socket& socket);

  asio::io_context& io_;
  asio::ip::tcp::endpoint at_;
  std::function<void()> on_up_;
  std::unique_ptr<asio::ip::tcp::socket> socket_;
  std::deque<Answer> answers_;  // callbacks of the answers that are still missing
};

}  // namespace octet::tcp
