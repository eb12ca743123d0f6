#include "tools/student/subcommands/moves.h"

#include <algorithm>
#include <set>

#include "graders/harness/source/tokens.h"

namespace octet::source {
namespace {

std::string_view text_at(Tokens code, std::size_t at) {
  return at < code.size() ? code[at].text : "";
}

/// Whether the token at `at` is the `x` in "std::move(x)".
bool is_moved(Tokens code, std::size_t at) {
  return at >= 3 && code[at - 3].text == "::" && code[at - 2].text == "move" &&
         code[at - 1].text == "(" && text_at(code, at + 1) == ")";
}

/// Whether the loop does anything to a variable but move it and access its fields.
bool may_refill(Tokens loop, std::string_view variable) {
  for (std::size_t at = 0; at < loop.size(); ++at) {
    if (loop[at].text != variable || is_moved(loop, at)) continue;
    const bool is_field = text_at(loop, at + 1) == "." && text_at(loop, at + 3) != "(";
    if (!is_field) return true;
  }
  return false;
}

bool may_end_early(Tokens loop) {
  return std::ranges::any_of(loop, [](const Token& token) {
    return token.text == "break" || token.text == "return" || token.text == "co_return";
  });
}

/// Returns the header and the body of the loop that starts at `at`, or nothing if none does.
Tokens loop_at(Tokens code, std::size_t at) {
  const bool is_loop = code[at].text == "for" || code[at].text == "while";
  if (!is_loop || text_at(code, at + 1) != "(") return {};

  // The body ends with the first semicolon or block that isn't inside of other brackets.
  std::size_t last = after(code, at + 1);
  while (last < code.size() && code[last].text != ";" && code[last].text != "{") {
    last = after(code, last);
  }
  if (last >= code.size()) return {};
  return code.subspan(at, std::min(after(code, last), code.size()) - at);
}

}  // namespace

std::vector<RepeatedMove> repeated_moves(std::string_view source) {
  const std::vector<Token> code = tokens_of(source);
  std::set<RepeatedMove> moves;  // nested loops find the same move
  for (std::size_t start = 0; start < code.size(); ++start) {
    const Tokens loop = loop_at(code, start);
    if (may_end_early(loop)) continue;

    for (std::size_t at = 0; at < loop.size(); ++at) {
      if (!is_moved(loop, at) || may_refill(loop, loop[at].text)) continue;
      const auto earlier_lines = std::count(source.data(), loop[at].text.data(), '\n');
      moves.insert({static_cast<std::size_t>(earlier_lines) + 1, std::string(loop[at].text)});
    }
  }
  return {moves.begin(), moves.end()};
}

}  // namespace octet::source
