#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// PostgreSQL's wire protocol, version 3 (https://www.postgresql.org/docs/15/protocol.html). Each
/// message consists of a type byte, a four-byte length that includes itself, and a payload.
namespace octet::service::app::postgres {

/// Decodes the first four bytes as a big-endian integer.
std::uint32_t read_uint32(std::string_view bytes);

std::string message(char type, std::string_view content);

/// Builds a CancelRequest for the connection identified by `key`.
std::string cancel_message(std::string_view key);

// Codes for the first message on a connection, which has no type byte.
inline constexpr std::uint32_t version_3 = 3 << 16;  // the low 16 bits are the minor version
inline constexpr std::uint32_t cancel_request = 80'877'102;
inline constexpr std::uint32_t ssl_request = 80'877'103;
inline constexpr std::uint32_t gss_request = 80'877'104;

/// Extracts the code from a connection's first message.
std::uint32_t startup_code(std::string_view startup);

/// Appends a setting to a startup message, overriding any earlier one of the same name.
std::string with_setting(std::string_view startup, std::string_view name, std::string_view value);

/// A sequence of complete messages.
struct Batch {
  std::string_view bytes;
  char last = 0;               // type of the last message
  std::size_t statements = 0;  // number of Query and Bind messages
  std::size_t steps = 0;       // number of Parse, Bind, Describe, Execute and Close messages
};

/// Returns the complete messages at the start of `bytes`, stopping after the first whose type is in
/// `ends`. Throws std::runtime_error if the input is malformed.
Batch complete_messages(std::string_view bytes, std::string_view ends);

/// first_message() returns the first of `messages`, and payload_of() strips a message's type and
/// length. Both require complete messages.
std::string_view first_message(std::string_view messages);
std::string_view payload_of(std::string_view message);

/// Returns the null-terminated string at the start of `content`.
std::string_view read_cstring(std::string_view content);

/// Returns the SQL in the first message if that is a Query or Parse, and otherwise an empty string.
std::string_view sql_text(std::string_view messages);

/// Builds an ErrorResponse with the given SQLSTATE code. The severity "FATAL" announces the end of
/// the connection.
std::string error_message(std::string_view code, std::string_view text,
                          std::string_view severity = "ERROR");

/// Extracts a field from an ErrorResponse, such as 'C' (code) or 'M' (message).
std::string_view error_field(std::string_view error, char field);

/// Builds a ReadyForQuery message indicating that no transaction is open.
std::string ready_message();

/// Incrementally parses the response to one request without buffering it.
class ResponseParser {
 public:
  /// Responses are normally terminated by ReadyForQuery, but after a Flush we have to wait for an
  /// error or the reply to the last step instead.
  explicit ResponseParser(const Batch& request = {})
      : is_flushed_(request.last == 'H'), steps_(request.steps) {}

  void feed(std::string_view bytes);

  /// Whether the server is ready for the next request.
  bool is_complete() const {
    return is_between_messages() && (is_flushed_ ? replies_ >= steps_ || has_error_ : state_ != 0);
  }
  /// Whether a transaction remains open after the response. This is always true after a Flush,
  /// which leaves an implicit transaction open.
  bool is_in_transaction() const { return state_ != 'I'; }

  bool has_error() const { return has_error_; }
  /// Whether the server is waiting for the rows of "copy ... from stdin".
  bool is_copy_in() const { return type() == 'G' && is_between_messages(); }
  bool is_between_messages() const { return head_size_ == 0; }

 private:
  char type() const { return head_[0]; }

  bool is_flushed_;
  std::size_t steps_;
  std::size_t replies_ = 0;
  std::array<char, 5> head_ = {};  // the type and length of the current or last message
  std::size_t head_size_ = 0;      // bytes of head_ received so far
  std::size_t left_ = 0;           // payload bytes remaining
  char state_ = 0;
  bool has_error_ = false;
};

}  // namespace octet::service::app::postgres
