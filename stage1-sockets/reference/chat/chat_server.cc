#include "chat_server.h"

#include <asio/post.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "echo/connection.h"
#include "rooms.h"

namespace octet::sockets {
namespace {

/// Finds the lines in a byte stream that TCP can split anywhere.
class LineDecoder {
 public:
  explicit LineDecoder(std::size_t max_line) : max_line_(max_line) {}

  void feed(std::string_view bytes) {
    buffer_.erase(0, std::exchange(consumed_, 0));
    buffer_.append(bytes);
  }

  /// Returns the next line without the terminator, or nullopt if the line is incomplete or too
  /// long.
  std::optional<std::string> next() {
    const std::string_view rest = std::string_view(buffer_).substr(consumed_);
    const std::size_t end = rest.find('\n');
    const bool is_complete = end != rest.npos;
    std::string_view line = rest.substr(0, end);
    if (line.ends_with('\r')) line.remove_suffix(1);

    too_long_ = line.size() > max_line_;
    if (!is_complete || too_long_) return std::nullopt;

    consumed_ += end + 1;
    return std::string(line);
  }

  bool too_long() const { return too_long_; }

 private:
  std::size_t max_line_;
  std::string buffer_;
  std::size_t consumed_ = 0;  // bytes at the front of buffer_ that next() has returned
  bool too_long_ = false;
};

/// Holds the state that all sessions share, and routes lines between the connections and Rooms.
class Chat {
 public:
  explicit Chat(ChatConfig config) : config_(config), rooms_(config) {}

  asio::awaitable<void> serve(std::shared_ptr<Connection> connection) {
    const ConnectionId id = next_id_++;
    connections_.emplace(id, connection);
    co_await read_lines(id, *connection);
    connections_.erase(id);
    send_all(rooms_.on_disconnect(id).outgoing);
  }

 private:
  /// Handles one client's lines until end of stream, QUIT, or disconnection by the server.
  asio::awaitable<void> read_lines(ConnectionId id, Connection& connection) {
    LineDecoder lines(config_.max_line);
    for (;;) {
      const std::string_view bytes = co_await connection.read();
      if (bytes.empty()) co_return;
      lines.feed(bytes);

      while (const auto line = lines.next()) {
        ChatEffects effects = rooms_.on_line(id, *line);
        send_all(std::move(effects.outgoing));
        if (effects.close) co_return;
        // Yield after each line to allow queued output to be written. Otherwise a burst from one
        // client could overflow the queue of a member that is reading promptly.
        co_await asio::post(co_await asio::this_coro::executor, asio::use_awaitable);
        if (!connections_.contains(id)) co_return;  // disconnected for being slow
      }

      if (lines.too_long()) {
        send_all({{"ERROR that line is too long\n", {id}}});
        co_return;
      }
    }
  }

  void send_all(std::vector<Outgoing> todo) {
    // Disconnecting a slow member generates LEFT notices. By appending these to the work list
    // rather than recursing, we ensure that all members see lines in the same order and that no
    // recipient list changes during iteration.
    for (std::size_t i = 0; i < todo.size(); ++i) {
      const Outgoing now = std::move(todo[i]);
      for (const ConnectionId id : now.to) {
        if (deliver(id, now.line)) continue;
        for (auto& notice : rooms_.on_disconnect(id).outgoing) todo.push_back(std::move(notice));
      }
    }
  }

  /// Queues `line` for one connection. If the queue would overflow, resets the connection and
  /// returns false.
  bool deliver(ConnectionId id, std::string_view line) {
    const auto found = connections_.find(id);
    if (found == connections_.end()) return true;  // closed since the recipient list was built

    Connection& connection = *found->second;
    if (connection.queued_bytes() + line.size() <= config_.max_queued_bytes) {
      connection.send(line);
      return true;
    }

    connection.abort();
    connections_.erase(found);
    return false;
  }

  ChatConfig config_;
  Rooms rooms_;
  std::map<ConnectionId, std::shared_ptr<Connection>> connections_;  // active recipients
  ConnectionId next_id_ = 1;
};

}  // namespace

ChatServer::ChatServer(asio::io_context& io, asio::ip::tcp::endpoint at, ChatConfig config)
    : listener_(io, at, [chat = std::make_shared<Chat>(config)](auto connection) {
        return chat->serve(std::move(connection));
      }) {}

std::uint16_t ChatServer::port() const {
  return listener_.port();
}

void ChatServer::stop() {
  listener_.stop();
}

}  // namespace octet::sockets
