#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct redisReader;

namespace octet::resp {

/// A command of a Redis client: its name and its arguments.
using Request = std::vector<std::string>;

/// Finds requests in the bytes of a Redis client. A request is an array of bulk strings, as all
/// Redis libraries send them, or a line that somebody types. Hiredis parses the arrays, and this
/// class adds limits.
class RequestReader {
 public:
  static constexpr std::size_t max_request = 4U << 20;  // bytes of a request
  static constexpr std::size_t max_line = 64U << 10;
  static constexpr std::size_t max_words = 1'000;

  RequestReader();

  void feed(std::string_view bytes);

  /// The next complete request. Nothing if none has arrived yet, or if is_broken().
  std::optional<Request> next();

  /// Whether the client sent something that is no request or is too long. Later bytes cannot be
  /// understood then.
  bool is_broken() const { return is_broken_; }

 private:
  struct Deleter {
    void operator()(redisReader* reader) const;
  };

  std::optional<Request> next_inline();
  void restart(std::string_view bytes);

  std::unique_ptr<Request> words_;  // of the request that is being read
  std::unique_ptr<redisReader, Deleter> reader_;
  bool is_broken_ = false;
};

}  // namespace octet::resp
