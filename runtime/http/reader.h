#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/http/lines.h"
#include "runtime/http/parser.h"

namespace octet::http {

struct Header {
  std::string_view name;
  std::string_view value;
};

/// The request line or status line of a message, and its headers.
struct Head {
  std::string_view method;  // of a request, as target
  std::string_view target;
  unsigned status = 0;  // of a response
  std::vector<Header> headers;
  bool is_http_1_0 = false;           // the sender understands no chunks
  bool keeps_alive = false;           // whether another message can follow on this connection
  bool ends_with_connection = false;  // a response without a length
  std::uint64_t content_length = 0;   // 0 if the head does not say it

  /// The value of a header, or nothing. Upper and lower case do not matter.
  const std::string_view* find(std::string_view name) const;
};

/// Whether two names of headers are equal. Upper and lower case do not matter.
bool is_same(std::string_view one, std::string_view other);

/// The line of a response that says whether the client's connection goes on. A client of HTTP/1.0
/// waits for its end otherwise. Empty if the client of this request needs no such line.
std::string_view connection_line(const Head& request, bool closes);

/// "Not Found" for 404. Empty for a rare status, which RFC 9112, §4 allows.
std::string_view reason_phrase(unsigned status);

enum class Kind { requests, responses };

/// Finds the messages in one direction of an HTTP/1.1 connection. A message that two programs could
/// read in two ways is broken (RFC 9112): for example one with two lengths, with a space before a
/// colon, or without a Host.
class Reader {
 public:
  /// A message whose head is longer than `max_head` bytes is broken.
  explicit Reader(Kind kind, std::size_t max_head = 64 << 10);
  Reader(const Reader&) = delete;
  Reader& operator=(const Reader&) = delete;

  /// Takes bytes of the current message: up to the end of its head, then up to its end. Returns how
  /// many it has taken. The bytes after the head are the body as it is sent, with the marks of its
  /// chunks. If there is a `content`, the reader appends the body without these marks.
  std::size_t feed(std::string_view bytes, std::string* content = nullptr);

  /// The connection has ended. Some responses end with it; any other message is broken.
  void end();

  bool has_head() const { return has_head_; }
  bool is_complete() const { return is_complete_; }
  bool is_broken() const { return is_broken_; }

  /// Valid until next() is called.
  const Head& head() const { return head_; }

  /// Begins the next message, after this one is complete. The response to a HEAD request has no
  /// body.
  void next(bool has_no_body = false);

 private:
  static int on_url(parser::State* state, const char* at, std::size_t size);
  static int on_field(parser::State* state, const char* at, std::size_t size);
  static int on_value(parser::State* state, const char* at, std::size_t size);
  static int on_head(parser::State* state);
  static int on_content(parser::State* state, const char* at, std::size_t size);
  static int on_complete(parser::State* state);
  static const parser::Callbacks settings;

  std::size_t parse(std::string_view bytes);
  void add(std::size_t& end, const char* at, std::size_t size);
  void finish_head();
  bool has_valid_head() const;

  /// The ends of a header's name and value in text_.
  struct Ends {
    std::size_t name = 0;
    std::size_t value = 0;
  };

  parser::State parser_;
  std::size_t max_head_;
  std::string text_;  // the target, and the names and values of the headers, concatenated
  std::size_t target_end_ = 0;
  std::vector<Ends> ends_;
  Head head_;
  std::size_t head_size_ = 0;
  Lines lines_;
  const char* unchecked_ = nullptr;  // where the lines begin that lines_ has not seen
  std::string* content_ = nullptr;   // of the current call of feed()
  bool after_content_ = false;
  bool has_head_ = false;
  bool is_complete_ = false;
  bool is_broken_ = false;
  bool has_no_body_ = false;
};

}  // namespace octet::http
