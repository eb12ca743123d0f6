#include "runtime/resp/redis_client.h"

#include <hiredis/hiredis.h>

#include <asio/buffer.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/write.hpp>
#include "runtime/parse.h"

namespace octet::resp {
namespace {

std::string to_string(const redisReply& reply) {
  if (reply.type == REDIS_REPLY_NIL) return "nil";
  if (reply.type == REDIS_REPLY_INTEGER) return std::to_string(reply.integer);
  if (reply.type != REDIS_REPLY_ARRAY) return {reply.str, static_cast<std::size_t>(reply.len)};
  std::string all;
  for (std::size_t i = 0; i < reply.elements; ++i) {
    all += (i == 0 ? "" : " ") + to_string(*reply.element[i]);
  }
  return "[" + all + "]";
}

void append(redisContext* context, const std::vector<std::string>& words) {
  std::vector<const char*> texts;
  std::vector<std::size_t> sizes;
  for (const std::string& word : words) {
    texts.push_back(word.data());
    sizes.push_back(word.size());
  }
  redisAppendCommandArgv(context, static_cast<int>(words.size()), texts.data(), sizes.data());
}

}  // namespace

RedisClient::RedisClient(const net::Address& server, std::chrono::milliseconds timeout) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(timeout);
  const std::chrono::microseconds rest = timeout - seconds;
  const timeval limit{.tv_sec = seconds.count(), .tv_usec = rest.count()};
  const char* const host = server.host.c_str();
  context_.reset(timeout.count() == 0 ? redisConnect(host, server.port)
                                      : redisConnectWithTimeout(host, server.port, limit));
  if (context_->err == REDIS_OK) redisSetTimeout(context_.get(), limit);
}

RedisClient::Reply RedisClient::call(const std::vector<std::string>& words) {
  append(context_.get(), words);
  return receive();
}

std::string RedisClient::ask(const std::vector<std::string>& words) {
  return call(words).text;
}

std::string RedisClient::ask(const std::string& line) {
  return ask(split_at_spaces(line));
}

void RedisClient::pipeline(const std::string& line) {
  append(context_.get(), split_at_spaces(line));
}

std::string RedisClient::next() {
  return receive().text;
}

RedisClient::Reply RedisClient::receive() {
  void* memory = nullptr;
  if (redisGetReply(context_.get(), &memory) != REDIS_OK) {
    return {Reply::Kind::disconnected, context_->errstr};
  }
  const std::unique_ptr<void, decltype(&freeReplyObject)> owner(memory, freeReplyObject);
  const auto& reply = *static_cast<const redisReply*>(memory);
  return {reply.type == REDIS_REPLY_ERROR ? Reply::Kind::error : Reply::Kind::value,
          to_string(reply)};
}

void RedisClient::Deleter::operator()(redisContext* context) const {
  redisFree(context);
}

std::string answer_to(std::uint16_t port, const std::string& bytes) {
  asio::io_context io;
  asio::ip::tcp::socket socket(io);
  socket.connect({asio::ip::address_v4::loopback(), port});
  asio::write(socket, asio::buffer(bytes));
  std::string answer;
  asio::error_code end;
  asio::read(socket, asio::dynamic_buffer(answer), end);
  return answer;
}

}  // namespace octet::resp
