#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct redisReader;

namespace octet::resp {

/// Redis command name followed by the arguments.
using Request = std::vector<std::string>;

/// Incremental parser for Redis requests, which are either arrays of bulk strings (from libraries)
/// or inline commands (typed by hand). We use Hiredis for the arrays and add size limits.
class RequestReader {
 public:
  static constexpr std::size_t max_request = 4U << 20;  // bytes
  static constexpr std::size_t max_line = 64U << 10;
  static constexpr std::size_t max_words = 1'000;

  RequestReader();

  void feed(std::string_view bytes);

  /// Returns the next complete request, or nullopt if more input is needed or is_broken().
  std::optional<Request> next();

  /// Whether the input was malformed or too long, after which parsing cannot resume.
  bool is_broken() const { return !problem_.empty(); }

  /// Says why the reader is broken, naming any limit that the input has exceeded.
  const std::string& problem() const { return problem_; }

  /// What Hiredis has parsed of the current request.
  struct Partial {
    Request words;
    bool has_too_many_words = false;
  };

 private:
  struct Deleter {
    void operator()(redisReader* reader) const;
  };

  std::optional<Request> next_inline();
  std::string_view unparsed() const;
  bool is_too_large() const;
  void restart(std::string_view bytes);

  std::unique_ptr<Partial> partial_;
  std::unique_ptr<redisReader, Deleter> reader_;
  std::string problem_;
};

}  // namespace octet::resp
