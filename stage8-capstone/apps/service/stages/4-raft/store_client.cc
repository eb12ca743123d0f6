#include "stage8-capstone/apps/service/stages/4-raft/store_client.h"

#include <hiredis/hiredis.h>

#include <array>
#include <asio/buffer.hpp>
#include <asio/error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <chrono>
#include <optional>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "runtime/net/connect.h"
#include "runtime/resp/replies.h"

namespace octet::service::app {
namespace {

constexpr std::chrono::seconds connect_timeout(1);

using Reader = std::unique_ptr<redisReader, decltype(&redisReaderFree)>;

void add_answers(const redisReply& reply, std::vector<StoreClient::Answer>& answers) {
  if (reply.type == REDIS_REPLY_ERROR) throw std::runtime_error(std::string(reply.str, reply.len));
  if (reply.type == REDIS_REPLY_ARRAY) {
    for (std::size_t i = 0; i < reply.elements; ++i) add_answers(*reply.element[i], answers);
  } else if (reply.type == REDIS_REPLY_NIL) {
    answers.emplace_back();
  } else if (reply.type == REDIS_REPLY_INTEGER) {
    answers.emplace_back(std::to_string(reply.integer));
  } else {
    answers.emplace_back(std::string(reply.str, reply.len));
  }
}

/// Appends the next buffered reply to `answers`, or returns false if that reply is incomplete.
bool take_reply(const Reader& reader, std::vector<StoreClient::Answer>& answers) {
  void* found = nullptr;
  if (redisReaderGetReply(reader.get(), &found) != REDIS_OK) {
    throw std::runtime_error("the database's reply is not valid RESP");
  }
  if (found == nullptr) return false;

  const std::unique_ptr<void, decltype(&freeReplyObject)> owner(found, freeReplyObject);
  add_answers(*static_cast<const redisReply*>(found), answers);
  return true;
}

}  // namespace

asio::awaitable<StoreClient::Socket> StoreClient::connect() {
  if (!idle_.empty()) {
    Socket socket = std::move(idle_.back());
    idle_.pop_back();
    co_return socket;
  }

  const net::Address& server = servers_[failovers_ % servers_.size()];
  std::optional<Socket> socket = co_await net::connect(server, connect_timeout);
  if (!socket) {
    throw std::system_error(make_error_code(std::errc::not_connected), to_string(server));
  }
  co_return std::move(*socket);
}

asio::awaitable<std::vector<StoreClient::Answer>> StoreClient::execute(
    const std::vector<Command>& commands, Delivery delivery) {
  // We allow one retry per server instead of a single retry, because a dying server can still
  // accept a connection and then fail.
  for (std::size_t tries = 0;; ++tries) {
    const std::size_t failovers = failovers_;
    try {
      co_return co_await execute_once(commands);
    } catch (const std::system_error& error) {
      // We also fail over on cancellation, since a caller's timeout is the only sign of a lost
      // host.
      if (failovers == failovers_) {
        ++failovers_;
        idle_.clear();
      }

      if (error.code() == asio::error::operation_aborted || tries == servers_.size()) throw;
      const bool was_sent = error.code() != make_error_code(std::errc::not_connected);
      if (was_sent && delivery == Delivery::at_most_once) throw;
    }
  }
}

asio::awaitable<std::vector<StoreClient::Answer>> StoreClient::execute_once(
    const std::vector<Command>& commands) {
  std::string bytes;
  for (const Command& command : commands) bytes += resp::array(command);

  const std::size_t failovers = failovers_;
  Socket socket = co_await connect();
  co_await asio::async_write(socket, asio::buffer(bytes), asio::use_awaitable);

  const Reader reader(redisReaderCreate(), redisReaderFree);
  std::vector<Answer> answers;
  std::array<char, 16 << 10> buffer;
  std::size_t replies = 0;
  while (replies < commands.size()) {
    const std::size_t size =
        co_await socket.async_read_some(asio::buffer(buffer), asio::use_awaitable);
    redisReaderFeed(reader.get(), buffer.data(), size);
    while (take_reply(reader, answers)) ++replies;
  }

  if (replies > commands.size() || answers.size() < replies) {
    throw std::runtime_error("the database returned the wrong number of replies");
  }

  // After a failover, this connection leads to a server that we have given up on.
  if (failovers == failovers_) idle_.push_back(std::move(socket));
  co_return answers;
}

}  // namespace octet::service::app
