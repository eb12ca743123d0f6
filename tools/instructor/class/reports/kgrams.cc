#include "tools/instructor/class/reports/kgrams.h"

#include <algorithm>
#include <map>
#include <set>

#include "graders/harness/source/tokens.h"

namespace octet::classroom {
namespace {

/// Maps all identifiers, types and literals to the same token, and returns "" for tokens that a
/// plagiarist could insert freely.
std::string_view normalized(const source::Token& token) {
  static const std::set<std::string_view> keywords = {
      "break", "case", "continue", "do", "else", "for", "if", "return", "switch", "throw", "while"};
  static const std::map<std::string_view, std::string_view> respelled = {
      {";", ""},    {"{", ""},    {"}", ""},        {"::", ""},      {"const", ""},  {"and", "&&"},
      {"or", "||"}, {"not", "!"}, {"not_eq", "!="}, {"bitand", "&"}, {"bitor", "|"}, {"xor", "^"}};

  const std::string_view text = token.text;
  if (respelled.contains(text)) return respelled.at(text);
  if (text.starts_with('#')) return {};
  const bool is_operator = text.find_first_of("()[]<>=!+-*/%&|^~?:,.") == 0;
  return is_operator || keywords.contains(text) ? text : "name";
}

/// Replaces digraphs, carriage returns and line continuations, without moving any other character.
void undo_disguises(std::string& code) {
  for (std::size_t i = 0; i + 1 < code.size(); ++i) {
    const std::string_view two(&code[i], 2);
    if (two == "<%" || two == "%>") code.replace(i, 2, "  ");
    if (two == "<:" || two == ":>") code.replace(i, 2, two == "<:" ? "[ " : "] ");
    if (code[i] == '\r') code[i] = '\n';

    const std::size_t end = code[i] == '\\' ? code.find_first_not_of(" \t\r", i + 1) : i;
    if (end > i && end < code.size() && code[end] == '\n')
      code[i] = code[end - 1] = code[end] = ' ';
  }
}

}  // namespace

void Kgrams::add(std::string code, const Kgrams& given) {
  undo_disguises(code);

  std::vector<std::string_view> tokens;
  const std::size_t first = offsets_.size();
  for (const source::Token& token : source::tokens_of(code)) {
    const std::string_view kind = normalized(token);
    if (kind.empty() || (kind == "name" && !tokens.empty() && tokens.back() == kind)) continue;
    tokens.push_back(kind);
    offsets_.push_back(code_.size() + (token.text.data() - code.data()));
  }
  code_ += code;

  // Hash each k-gram, but count only those that are new and don't overlap the given code.
  for (std::size_t i = 0, given_until = 0; i + k <= tokens.size(); ++i) {
    std::uint64_t hash = 0;
    for (std::size_t j = i; j < i + k; ++j)
      hash = hash * 1'000'003 + std::hash<std::string_view>()(tokens[j]);
    if (given.index_.contains(hash)) given_until = i + k;
    if (index_.emplace(hash, first + i).second && i >= given_until)
      own_.emplace_back(hash, first + i);
  }
}

Kgrams::Overlap Kgrams::overlap_with(const Kgrams& other) const {
  Overlap best, run;
  std::size_t equal_until = 0;
  for (const auto& [hash, at] : own_) {
    if (const auto found = other.index_.find(hash); found != other.index_.end()) {
      if (at != run.begin + run.longest || found->second != run.other_begin + run.longest)
        run = {.begin = at, .other_begin = found->second};
      if (++run.longest > best.longest)
        best = {best.tokens, run.longest, run.begin, run.other_begin};
      equal_until = at + k;
    }
    if (at < equal_until) ++best.tokens;
  }
  return best;
}

std::string Kgrams::excerpt(std::size_t begin, std::size_t count) const {
  constexpr std::size_t max = 2'500;
  const std::size_t size = offsets_.at(begin + count + k - 2) - offsets_[begin];
  return code_.substr(offsets_[begin], std::min(size, max)) + (size > max ? "\n... and more" : "");
}

}  // namespace octet::classroom
