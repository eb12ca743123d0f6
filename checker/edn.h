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

/// The input ends in the middle of a form.
struct TruncatedInput : SyntaxError {
  using SyntaxError::SyntaxError;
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
  bool is_keyword = false;
  std::string_view tag = {};  // such as #uuid
};

/// Returns true for EDN's nil and JSON's null.
bool is_nil(const Form& form);

std::optional<std::int64_t> integer_of(const Form& form);

/// Returns the canonical spelling of a scalar: strings are unescaped, and 1N, +1 and 1.0 all become
/// 1. Numbers are never rounded. Throws ParseError for any other form.
std::string canonical_text(const Form& form);

/// Returns what canonical_text() leaves out: the tag, followed by a quote or a keyword's colon.
std::string notation_of(const Form& form);

/// Describes two different notations, as in "with and without quotes".
std::string_view difference_between(std::string_view notation, std::string_view other);

/// Reads a sequence of EDN forms, skipping commas, comments and forms discarded with #_. A tag such
/// as #jepsen.history.Op becomes part of the next form.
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
  Form untagged_form();
  std::string_view quoted();
  std::string_view in_brackets();
  Form word();

  std::string_view input_;
  std::size_t offset_ = 0;
  std::string_view tag_;  // of the next form
};

}  // namespace octet::checker
