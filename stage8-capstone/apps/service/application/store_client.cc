#include "stage8-capstone/apps/service/application/store_client.h"

#include <fmt/format.h>
#include <hiredis/hiredis.h>

#include <array>
#include <asio/buffer.hpp>
#include <asio/connect.hpp>
#include <asio/error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <iterator>
#include <optional>
#include <stdexcept>
#include <system_error>
#include <utility>

namespace octet::service::demo {
namespace {

std::string encode_commands(const std::vector<StoreClient::Command>& commands) {
  std::string bytes;
  const auto out = std::back_inserter(bytes);
  for (const StoreClient::Command& command : commands) {
    fmt::format_to(out, "*{}\r\n", command.size());
    for (const std::string& word : command) fmt::format_to(out, "${}\r\n{}\r\n", word.size(), word);
  }
  return bytes;
}

using Reader = std::unique_ptr<redisReader, decltype(&redisReaderFree)>;

/// The next answer among the bytes that were fed. Nothing if it has not come as a whole.
std::optional<StoreClient::Answer> next_reply(const Reader& reader) {
  void* found = nullptr;
  if (redisReaderGetReply(reader.get(), &found) != REDIS_OK) {
    throw std::runtime_error("the database answers in another protocol");
  }
  if (found == nullptr) return std::nullopt;
  const std::unique_ptr<void, decltype(&freeReplyObject)> owner(found, freeReplyObject);
  const auto& reply = *static_cast<const redisReply*>(found);
  if (reply.type == REDIS_REPLY_ERROR) throw std::runtime_error(std::string(reply.str, reply.len));
  if (reply.type == REDIS_REPLY_NIL) return StoreClient::Answer();
  if (reply.type == REDIS_REPLY_INTEGER) return std::to_string(reply.integer);
  if (reply.type == REDIS_REPLY_ARRAY) return std::string();  // no caller reads its elements
  return std::string(reply.str, reply.len);
}

}  // namespace

asio::awaitable<StoreClient::Socket> StoreClient::connect() {
  if (!idle_.empty()) {
    Socket socket = std::move(idle_.back());
    idle_.pop_back();
    co_return socket;
  }
  auto socket = std::make_unique<asio::ip::tcp::socket>(io_);
  co_await asio::async_connect(*socket, gateways_, asio::use_awaitable);
  socket->set_option(asio::ip::tcp::no_delay(true));
  co_return socket;
}

asio::awaitable<std::vector<StoreClient::Answer>> StoreClient::execute(
    const std::vector<Command>& commands) {
  // A gateway that is being killed may still accept a connection, so one more try may not be
  // enough.
  for (std::size_t tries = 0; tries < gateways_.size(); ++tries) {
    try {
      co_return co_await execute_once(commands);
    } catch (const std::system_error& error) {
      if (error.code() == asio::error::operation_aborted) throw;  // the caller wants no answer
      idle_.clear();  // these connections have ended with their gateway, too
    }
  }
  co_return co_await execute_once(commands);
}

asio::awaitable<std::vector<StoreClient::Answer>> StoreClient::execute_once(
    const std::vector<Command>& commands) {
  const std::string bytes = encode_commands(commands);
  Socket socket = co_await connect();
  co_await asio::async_write(*socket, asio::buffer(bytes), asio::use_awaitable);
  const Reader reader(redisReaderCreate(), redisReaderFree);
  std::vector<Answer> answers;
  std::array<char, 16 << 10> buffer;
  while (answers.size() < commands.size()) {
    const std::size_t size =
        co_await socket->async_read_some(asio::buffer(buffer), asio::use_awaitable);
    redisReaderFeed(reader.get(), buffer.data(), size);
    while (auto answer = next_reply(reader)) answers.push_back(std::move(*answer));
  }
  if (answers.size() > commands.size()) throw std::runtime_error("the database answers too often");
  idle_.push_back(std::move(socket));
  co_return answers;
}

}  // namespace octet::service::demo
