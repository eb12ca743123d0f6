#include "message_reader.h"

#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <utility>

namespace octet::service {

asio::awaitable<void> until_cancelled() {
  Timer never(co_await asio::this_coro::executor, Clock::time_point::max());
  co_await never.async_wait(asio::use_awaitable);
}

bool is_gone(const Connection& connection) {
  return connection.peer() == asio::ip::tcp::endpoint();
}

MessageReader::MessageReader(std::shared_ptr<Connection> connection, http::Kind kind)
    : connection_(std::move(connection)), reader_(kind) {}

asio::awaitable<const http::Head*> MessageReader::next(bool has_no_body) {
  reader_.next(has_no_body);
  current_ = std::exchange(unparsed_, {});
  std::string_view bytes = current_;

  for (;;) {
    const std::size_t taken = reader_.feed(bytes);
    if (reader_.is_broken()) co_return nullptr;
    if (reader_.has_head()) {
      unparsed_ = bytes.substr(taken);
      co_return &reader_.head();
    }

    bytes = co_await connection_->read();
    if (bytes.empty()) co_return nullptr;
  }
}

asio::awaitable<std::string_view> MessageReader::body() {
  if (reader_.is_complete()) co_return std::string_view();
  current_ = std::exchange(unparsed_, {});
  std::string_view bytes = current_;
  if (bytes.empty()) bytes = co_await connection_->read();
  if (bytes.empty()) {
    if (!is_gone(*connection_)) reader_.end();  // some bodies are delimited by EOF
    co_return bytes;
  }

  const std::size_t taken = reader_.feed(bytes);
  unparsed_ = bytes.substr(taken);
  co_return bytes.substr(0, taken);
}

}  // namespace octet::service
