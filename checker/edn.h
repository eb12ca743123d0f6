#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/trace/json_lines.h"

namespace octet::checker {

using trace::ParseError;

/// The input is malformed, as opposed to being well formed but meaningless.
struct SyntaxError : ParseError {
  using ParseError::ParseError;
};

/// One value in EDN, the Clojure notation that Jepsen uses for histories. `text` points into the
/// input.
struct Form {
  enum class Kind : char {
    nil,
    word,  // a number, a :keyword without its colon, true or false
    text,  // string contents, with escapes not yet decoded
    list,  // unparsed contents between the brackets
    map,
  };
  Kind kind = Kind::nil;
  std::string_view text = {};
};

/// Returns true for EDN's nil and JSON's null.
bool is_nil(const Form& form);

std::optional<std::int64_t> integer_of(const Form& form);

/// Returns the canonical spelling of a scalar: strings are unescaped, and 1N, +1 and 1.0 all become
/// 1. Throws ParseError for any other form.
std::string canonical_text(const Form& form);

/// Reads a sequence of EDN forms, skipping commas, comments, forms discarded with #_, and tags such
/// as #jepsen.history.Op.
class FormReader {
 public:
  explicit FormReader(std::string_view text) : input_(text) {}

  /// Skips to the next form and returns true if there is one. The previous form must have been
  /// complete.
  bool has_next();

  /// Throws SyntaxError if the form is truncated.
  Form next();

  /// Consumes and returns the rest of the current line, which ends at LF or CR.
  std::string_view line();

  /// Consumes one LF or CR, and returns true if it comes next.
  bool skip_line_break();

  /// Consumes `character` and returns true if it comes next.
  bool skip(char character);

  /// Like skip(), for the opening or closing bracket of a list.
  bool enter_list() { return skip('[') || skip('('); }
  bool leave_list() { return skip(']') || skip(')'); }

  /// The same as next(), but much faster for a long list of words in square brackets.
  Form next_long();

  /// Returns the current input position, which after has_next() is the start of the next form.
  std::size_t offset() const { return offset_; }

 private:
  Form form();
  std::string_view quoted();
  std::string_view in_brackets();
  Form word();

  std::string_view input_;
  std::size_t offset_ = 0;
};

}  // namespace octet::checker
