#include "tools/maintainer/selftest/code_rules.h"

#include <algorithm>
#include <regex>

#include "graders/harness/source/tokens.h"

namespace octet::selftest {
namespace {

using source::Tokens;

bool is_draw(const source::Token& token) {
  return token.text == "choose" || token.text == "random" || token.text == "random_";
}

/// Whether a token ends a chain of arithmetic operators.
bool ends_expression(Tokens code, std::size_t at) {
  constexpr std::string_view terminators[] = {";", ",", "&&", "||", "?", ":", "=", "+=", "<<", "{"};
  const std::string_view before = at > 0 ? code[at - 1].text : "";
  return at + 1 == code.size() || std::ranges::contains(terminators, code[at].text) ||
         before == "if" || before == "for" || before == "while";
}

/// True if evaluating `operand` draws a random number. Lambdas and generators passed as arguments
/// don't count, because they draw only after all arguments have been evaluated.
bool draws_eagerly(Tokens operand) {
  return operand.size() > 1 && operand.front().text != "[" && std::ranges::any_of(operand, is_draw);
}

/// Returns true if at least two operands, split at `separators`, draw random numbers.
bool draws_twice(Tokens code, std::string_view separators) {
  int count = 0;
  std::size_t begin = 0;
  for (std::size_t at = 0; at < code.size(); at = source::after(code, at)) {
    if (code[at].text.size() > 1 || separators.find(code[at].text) == std::string_view::npos)
      continue;
    count += draws_eagerly(code.subspan(begin, at - begin));
    begin = at + 1;
  }
  return count + draws_eagerly(code.subspan(begin)) > 1;
}

void find_draws(Tokens code, std::vector<std::string_view>& found) {
  std::size_t begin = 0;
  for (std::size_t at = 0; at < code.size(); at = source::after(code, at)) {
    if (code[at].enclosed > 0) {
      const Tokens inner = code.subspan(at + 1, code[at].enclosed);  // with the closing bracket
      const Tokens arguments = inner.first(inner.size() - 1);
      if (code[at].text == "(" && draws_twice(arguments, ","))
        found.push_back(source::spelling(arguments));
      find_draws(inner, found);
    }

    if (!ends_expression(code, at)) continue;
    const Tokens expression = code.subspan(begin, at - begin);
    if (draws_twice(expression, "+-*/%^|<>")) found.push_back(source::spelling(expression));
    begin = source::after(code, at);
  }
}

/// Matches the start or end of a namespace, or the start of a class.
const std::regex scope_pattern(
    R"(^(?:namespace ([\w:]*) ?\{$|(\})  // namespace|(?:class|struct) (\w+)))",
    std::regex::multiline);

using Matches = std::regex_iterator<std::string_view::const_iterator>;

}  // namespace

std::vector<std::string_view> assertions_without_sentence(std::string_view code) {
  const std::vector<source::Token> all = source::tokens_of(code);
  const source::Tokens tokens = all;
  std::vector<std::string_view> found;
  for (std::size_t at = 0; at + 1 < tokens.size(); ++at) {
    const std::string_view name = tokens[at].text;
    if (!name.starts_with("EXPECT_") && !name.starts_with("ASSERT_")) continue;
    if (tokens[at + 1].text != "(") continue;
    const std::size_t end = source::after(tokens, at + 1);
    if (end < tokens.size() && tokens[end].text == "<<") continue;
    found.push_back(source::spelling(tokens.subspan(at, end - at)));
  }
  return found;
}

std::vector<std::string_view> citations_in_text(std::string_view code) {
  static const std::regex citation(R"([( ]([1-9][a-z]\.\d+|L\d)[,)])");

  std::vector<std::string_view> found;
  for (const source::Token& token : source::tokens_of(code)) {
    const std::string_view text = token.text;
    if (text.starts_with('"') && std::regex_search(text.begin(), text.end(), citation))
      found.push_back(text);
  }
  return found;
}

std::vector<std::string_view> unsequenced_draws(std::string_view code) {
  std::vector<std::string_view> found;
  find_draws(source::tokens_of(code), found);
  return found;
}

std::set<std::string> opened_namespaces(std::string_view source) {
  std::set<std::string> all;
  for (Matches at(source.begin(), source.end(), scope_pattern), end; at != end; ++at) {
    if ((*at)[1].length() > 0) all.insert((*at)[1]);
  }
  return all;
}

std::vector<std::string> classes_in(const std::set<std::string>& namespaces,
                                    std::string_view source) {
  std::vector<std::string> found;
  std::vector<std::string> open;  // "" represents an unnamed namespace
  for (Matches at(source.begin(), source.end(), scope_pattern), end; at != end; ++at) {
    if ((*at)[2].matched) {
      if (!open.empty()) open.pop_back();
    } else if (!(*at)[3].matched) {
      open.push_back((*at)[1]);
    } else if (!open.empty() && namespaces.contains(open.back())) {
      found.push_back(open.back() + "::" + (*at)[3].str());
    }
  }
  return found;
}

}  // namespace octet::selftest
