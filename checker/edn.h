#pragma once

#include <cstddef>
#include <string_view>

#include "runtime/trace/json_lines.h"

namespace octet::checker {

using trace::ParseError;

/// A value in EDN, the notation of Clojure, in which Jepsen writes histories. It refers to the text
/// of the file.
struct Form {
  enum class Kind : char {
    nil,
    word,  // a number, a :keyword without its colon, true or false
    text,  // what is between the quotes, with its backslashes
    list,  // what is between the brackets
    map,
  };
  Kind kind = Kind::nil;
  std::string_view text = {};
};

/// Takes one form after the other from a text. Ignores commas, comments, the form behind
/// #_, and tags such as #jepsen.history.Op.
class FormReader {
 public:
  explicit FormReader(std::string_view text) : input_(text) {}

  /// Whether another form follows. Requires that the last one was complete.
  bool has_next();

  /// Throws ParseError if the text ends within the form.
  Form next();

  /// The rest of this line.
  std::string_view line();

  /// Continues behind this character, and returns true, if it is the next one.
  bool skip(char character);

  /// Continue behind the bracket that opens or closes a list, and return true, if it is next.
  bool enter_list() { return skip('[') || skip('('); }
  bool leave_list() { return skip(']') || skip(')'); }

  /// The same as next(), but much faster for a long list of words in square brackets.
  Form next_long();

  /// The position of the next form in the text.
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
