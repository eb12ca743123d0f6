#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "runtime/net/address.h"

struct redisContext;

namespace octet::resp {

/// A blocking Redis client, built on Hiredis.
class RedisClient {
 public:
  /// Without an answer for `timeout`, the connection is broken. 0 means that it waits forever.
  explicit RedisClient(const net::Address& server, std::chrono::milliseconds timeout = {});
  explicit RedisClient(std::uint16_t port, std::chrono::milliseconds timeout = {})
      : RedisClient(net::loopback(port), timeout) {}

  struct Reply {
    enum class Kind { value, error, disconnected } kind;
    std::string text;  // "OK", "nil", "1", "[a b]"; or the error of the server or the connection
  };

  /// Sends a command and waits for its reply.
  Reply call(const std::vector<std::string>& words);

  /// Only the text of call(), so an error looks like a value. For callers that check the text.
  std::string ask(const std::vector<std::string>& words);

  /// The words of the line.
  std::string ask(const std::string& line);

  /// Without waiting for the answers to what was asked before.
  void pipeline(const std::string& line);
  std::string next();

 private:
  struct Deleter {
    void operator()(redisContext* context) const;
  };

  Reply receive();

  std::unique_ptr<redisContext, Deleter> context_;
};

/// What comes in answer to the bytes until the connection ends.
std::string answer_to(std::uint16_t port, const std::string& bytes);

}  // namespace octet::resp
