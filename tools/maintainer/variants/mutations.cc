#include "tools/maintainer/variants/mutations.h"

#include <fmt/format.h>

#include <algorithm>
#include <regex>
#include <utility>

#include "graders/catalog/catalog.h"
#include "graders/harness/source/declarations.h"

namespace octet::variants {
namespace {

/// Prefixes each line with `mark`, as in a diff.
std::string marked(char mark, std::string_view lines) {
  std::string text;
  while (!lines.empty()) {
    const std::size_t end = std::min(lines.find('\n'), lines.size());
    text += fmt::format("{}{}\n", mark, lines.substr(0, end));
    lines.remove_prefix(std::min(end + 1, lines.size()));
  }
  return text;
}

/// Returns a catalog diff that replaces `old` with `replacement`, with context lines starting at
/// `context`. Both `context` and `old` must point into `source`.
std::string diff_of(std::string_view source, std::string_view context, std::string_view old,
                    std::string_view replacement) {
  const auto position = [&](std::string_view part) {
    return static_cast<std::size_t>(part.data() - source.data());
  };
  const std::size_t first = source.rfind('\n', position(context)) + 1;
  const std::size_t begin = source.rfind('\n', position(old)) + 1;
  const std::size_t behind = position(old) + old.size();
  const std::size_t end = std::min(source.find('\n', behind), source.size());

  const std::string_view before = source.substr(begin, position(old) - begin);
  const std::string_view after = source.substr(behind, end - behind);
  return marked(' ', source.substr(first, begin - first)) +
         marked('-', source.substr(begin, end - begin)) +
         marked('+', fmt::format("{}{}{}", before, replacement, after));
}

using source::Declaration;
using source::Token;
using source::Tokens;

Tokens inside(Tokens code, std::size_t bracket) {
  return code.subspan(bracket + 1, code[bracket].enclosed - 1);
}

bool begins_compound(std::string_view word) {
  return word == "if" || word == "while" || word == "for" || word == "switch" || word == "catch";
}

/// Leaves out the `return;` of a guard clause such as `{ reject(); return; }`. As with
/// `if (x) return;`, we test that the function stops there by forcing the condition to false.
Tokens without_guard_return(Tokens block) {
  const std::size_t second = find(block, ";") + 1;
  const bool is_guard = block.size() == second + 2 && block[second].text == "return" &&
                        !begins_compound(block[0].text);
  return is_guard ? block.first(second) : block;
}

std::string on_one_line(std::string_view text) {
  static const std::regex blanks("(\\s|//[^\n]*)+");
  return std::regex_replace(std::string(text), blanks, " ");
}

/// Returns the function's name, adding the first parameter's type to distinguish handlers, as in
/// "Coordinator::on(Reached)".
std::string name_of(const Declaration& function, const std::string& scope) {
  std::string name = scope + std::string(spelling(function.name));
  if (function.name.back().text != "on") return name;
  const Tokens parameters = inside(function.head, find(function.head, "("));
  const Tokens first = parameters.first(std::min(find(parameters, "&"), find(parameters, ",")));
  return fmt::format("{}({})", name, spelling(first.subspan(first[0].text == "const" ? 1 : 0)));
}

class Mutator {
 public:
  explicit Mutator(std::string_view source) : source_(source) {}

  std::vector<Mutation> run() {
    mutate_functions("", source::tokens_of(source_));
    return std::move(mutations_);
  }

 private:
  /// `scope` is the enclosing class followed by "::", or empty.
  void mutate_functions(const std::string& scope, Tokens code) {
    for (const Declaration& each : source::declarations_of(code)) {
      const std::string name(spelling(each.name));
      if (each.kind == Declaration::Kind::name_space) mutate_functions("", each.body);
      if (each.kind == Declaration::Kind::type) mutate_functions(name + "::", each.body);
      const bool is_constant = std::ranges::contains(each.head, "constexpr", &Token::text);
      // Skip serialize(), which doesn't implement any protocol behavior.
      if (each.kind != Declaration::Kind::function || is_constant || name == "serialize") continue;

      name_ = name_of(each, scope);
      begin_ = each.all.front().text;
      const Tokens result(each.head.data(), each.name.data());
      returns_bool_ = std::ranges::contains(result, "bool", &Token::text);
      returns_auto_ = std::ranges::contains(result, "auto", &Token::text);
      mutate_block(each.body);
    }
  }

  void mutate_block(Tokens code) {
    while (!code.empty()) {
      const std::size_t length = mutate_statement(code);
      if (spelling(code).starts_with("ctx.persist(")) postpone(code, length);
      code = code.subspan(length);
    }
  }

  /// Moves the first statement to the end of `code`, after any sends that depend on it.
  void postpone(Tokens code, std::size_t length) {
    const Tokens rest = code.subspan(length);
    if (rest.empty()) return;
    const std::string_view first = spelling(code.first(length - 1));
    add_mutation(code, fmt::format("{} {};", spelling(rest), first),
                 fmt::format("where `{}` comes last", on_one_line(first)));
  }

  /// Mutates the first statement in `code` and returns the number of tokens consumed.
  std::size_t mutate_statement(Tokens code) {
    const std::string_view word = code[0].text;
    if (word == "{") {
      mutate_block(without_guard_return(inside(code, 0)));
      return after(code, 0);
    }
    if (word == "do" || word == "try") return 1 + mutate_statement(code.subspan(1));
    if (word == "case" || word == "default") return find(code, ":") + 1;
    if (begins_compound(word)) return mutate_compound(code);

    const std::size_t end = find(code, ";");
    if (end > 0) mutate_simple(code.first(end));
    return std::min(end + 1, code.size());
  }

  /// Mutates an if, while, for, switch or catch.
  std::size_t mutate_compound(Tokens code) {
    const std::size_t open = find(code, "(");
    const std::size_t begin = after(code, open);
    const bool is_jump = begin + 1 < code.size() && code[begin + 1].text == ";";  // "continue;"
    std::size_t end = begin + (is_jump ? 2 : mutate_statement(code.subspan(begin)));
    const Tokens head = inside(code, open);
    const Tokens body = code.subspan(begin, end - begin);
    const bool has_else = end < code.size() && code[end].text == "else";
    if (has_else) end += 1 + mutate_statement(code.subspan(end + 1));

    mutate_expression(head);
    const Tokens condition = head.subspan(find(head, ";") < head.size() ? find(head, ";") + 1 : 0);
    const std::string_view word = code[0].text;
    if (word == "if") force(condition, "true");
    // Skip forcing the condition to false if that would duplicate deleting the body.
    const bool is_new = has_else || is_jump || body[0].text == "{" || body[0].text == "return";
    if (word == "while" || (word == "if" && is_new)) force(condition, "false");
    if (word == "for" && find(head, ";") == head.size()) {
      add_mutation(body, fmt::format("{{ {} break; }}", spelling(body)),
                   fmt::format("with only the first of `{}`", on_one_line(spelling(head))));
    }
    return end;
  }

  void mutate_simple(Tokens code) {
    const bool is_return = code[0].text == "return" || code[0].text == "co_return";
    const Tokens value = code.subspan(is_return ? 1 : 0);
    mutate_expression(value);

    const bool is_bool = code[0].text == "bool" || (code.size() > 1 && code[1].text == "bool");
    const std::size_t sign = find(code, "=");
    if (is_bool && sign < code.size()) force_both(code.subspan(sign + 1));
    if (is_return && returns_bool_) force_both(value);

    // Deleting the value would change the deduced return type, which all variants must share.
    if (is_return && returns_auto_) return;
    constexpr std::string_view declares[] = {"const", "constexpr", "auto", "static", "using"};
    if (!std::ranges::contains(declares, code[0].text)) remove(value.empty() ? code : value);
  }

  /// Drops operands of && and || at any depth, and mutates the bodies of lambdas.
  void mutate_expression(Tokens code) {
    constexpr std::string_view separators[] = {",", ";", "?", ":", "="};
    std::size_t begin = 0;
    bool is_lambda = false;
    for (std::size_t at = 0; at < code.size(); at = after(code, at)) {
      const std::string_view text = code[at].text;
      if (std::ranges::contains(separators, text)) {
        drop_operands(code.subspan(begin, at - begin));
        begin = at + 1;
      }

      const bool is_index = at > 0 && (code[at - 1].is_word() || code[at - 1].text == ")");
      if (text == "[" && !is_index) is_lambda = true;
      if (text == "{" && is_lambda) {
        const bool returns_bool = returns_bool_;
        returns_bool_ = false;
        mutate_block(inside(code, at));
        returns_bool_ = returns_bool;
        is_lambda = false;
      } else if (code[at].enclosed > 0) {
        mutate_expression(inside(code, at));
      }
    }
    drop_operands(code.subspan(begin));
  }

  void drop_operands(Tokens expression) {
    std::size_t sign = 0;  // position of the preceding operator
    for (std::size_t at = 0; at < expression.size(); at = after(expression, at)) {
      if (expression[at].text != "&&" && expression[at].text != "||") continue;
      remove(sign == 0 ? expression.first(at + 1) : expression.subspan(sign, at - sign));
      sign = at;
    }
    if (sign > 0) remove(expression.subspan(sign));
  }

  void remove(Tokens code) {
    add_mutation(code, "", fmt::format("without `{}`", on_one_line(spelling(code))));
  }

  void force(Tokens condition, std::string_view value) {
    if (spelling(condition) == value) return;
    add_mutation(condition, value,
                 fmt::format("where `{}` is always {}", on_one_line(spelling(condition)), value));
  }

  void force_both(Tokens condition) {
    force(condition, "true");
    force(condition, "false");
  }

  void add_mutation(Tokens code, std::string_view replacement, const std::string& what) {
    // Anchor the diff at the function's start, since other functions might contain the same lines.
    mutations_.push_back({.what = fmt::format("{} {}", name_, what),
                          .diff = diff_of(source_, begin_, spelling(code), replacement)});
  }

  std::string_view source_;
  std::vector<Mutation> mutations_;
  std::string name_;        // current function
  std::string_view begin_;  // that function's first token
  bool returns_bool_ = false;
  bool returns_auto_ = false;
};

}  // namespace

std::vector<Mutation> mutations_of(std::string_view source) {
  return Mutator(without_assertions(source)).run();
}

}  // namespace octet::variants
