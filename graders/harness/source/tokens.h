#pragma once

#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

/// Minimal C++ tokenizer for our tools, without preprocessing or semantic analysis.
namespace octet::source {

/// A word, number, string, punctuator such as "::", or entire preprocessor directive. Comments and
/// whitespace are skipped.
struct Token {
  std::string_view text;  // points into the source, which gives the position
  /// For (, [ or {, the distance in tokens to the matching closing bracket.
  std::size_t enclosed = 0;

  bool is_word() const;
};

using Tokens = std::span<const Token>;

/// The tokens refer to `source`, which must outlive them.
std::vector<Token> tokens_of(std::string_view source);

/// Returns the source text spanned by these tokens, including any comments between them.
std::string_view spelling(Tokens code);

/// Returns the position after token `at`, skipping the whole group if it is an opening bracket.
inline std::size_t after(Tokens code, std::size_t at) {
  return at + code[at].enclosed + 1;
}

/// Returns the position of the first matching token outside of brackets, or code.size().
std::size_t find(Tokens code, std::string_view text);

}  // namespace octet::source
