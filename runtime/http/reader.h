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
  std::string_view value;  // without surrounding whitespace
};

/// The request line or status line of a message, and its headers.
struct Head {
  std::string_view method;  // empty for a response, as is `target`
  std::string_view target;  // "http://shop/a" becomes "/a", and "shop" replaces the Host header
  unsigned status = 0;      // responses only
  std::vector<Header> headers;
  bool is_http_1_0 = false;           // the sender doesn't support chunked encoding
  bool keeps_alive = false;           // whether another message can follow on this connection
  bool ends_with_connection = false;  // the response body extends to EOF
  std::uint64_t content_length = 0;   // 0 if unspecified

  /// Looks up a header case-insensitively, returning null if it is absent.
  const std::string_view* find(std::string_view name) const;
};

/// Compares two header names case-insensitively.
bool is_same(std::string_view one, std::string_view other);

/// Returns the Connection header line for a response to `request`, or "" if none is required.
/// HTTP/1.0 clients wait for the connection to close unless we explicitly send keep-alive.
std::string_view connection_line(const Head& request, bool closes);

/// Returns, for example, "Not Found" for 404, or "" for a rare status (allowed by RFC 9112, §4).
std::string_view reason_phrase(unsigned status);

enum class Kind { requests, responses };

/// Incremental parser for one direction of an HTTP/1.1 connection. Following RFC 9112, is_broken()
/// also flags ambiguous messages, for example those with two lengths, a space before a colon, or no
/// Host header.
class Reader {
 public:
  static constexpr std::size_t default_max_head = 64 << 10;

  /// Rejects any message whose head exceeds `max_head` bytes.
  explicit Reader(Kind kind, std::size_t max_head = default_max_head);
  Reader(const Reader&) = delete;
  Reader& operator=(const Reader&) = delete;

  /// Consumes bytes of the current message and returns how many, stopping at the end of the head
  /// and at the end of the message. Bytes consumed after the head are the raw body, including chunk
  /// framing. If `content` is given, the decoded body is appended to it.
  std::size_t feed(std::string_view bytes, std::string* content = nullptr);

  /// Signals EOF. This completes a response whose body extends to EOF, and marks any other partial
  /// message as broken.
  void end();

  bool has_head() const { return has_head_; }
  bool is_complete() const { return is_complete_; }
  bool is_broken() const { return is_broken_; }

  /// Whether the reader is broken because the head exceeds `max_head`.
  bool is_head_too_long() const { return head_size_ > max_head_; }

  /// The result remains valid until the next call to next().
  const Head& head() const { return head_; }

  /// Advances past a complete message. Pass true when expecting the response to a HEAD request.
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
  void split_absolute_target();
  bool has_valid_head() const;

  /// End offsets of a header's name and value in text_.
  struct Ends {
    std::size_t name = 0;
    std::size_t value = 0;
  };

  parser::State parser_;
  std::size_t max_head_;
  std::string text_;         // the target, and the names and values of the headers, concatenated
  std::string origin_form_;  // the path and query of an absolute target
  std::size_t target_end_ = 0;
  std::vector<Ends> ends_;
  Head head_;
  std::size_t head_size_ = 0;
  Lines lines_;
  const char* unchecked_ = nullptr;  // first byte not yet passed to lines_
  std::string* content_ = nullptr;   // argument of the current feed()
  bool after_content_ = false;
  bool has_head_ = false;
  bool is_complete_ = false;
  bool is_broken_ = false;
  bool has_no_body_ = false;
  bool has_invalid_authority_ = false;
};

}  // namespace octet::http
