#include "graders/harness/source/declarations.h"

#include <algorithm>

namespace octet::source {
namespace {

using Kind = Declaration::Kind;

/// Parses the first declaration in a token sequence.
class Reader {
 public:
  explicit Reader(Tokens code) : code_(code) {}

  Declaration read() {
    if (code_[0].text.starts_with('#')) return until(1, Kind::directive, 1);
    if (code_.size() > 1 && code_[1].text == ":") return until(2, Kind::other, 2);  // public:

    for (; at_ < code_.size(); at_ = after(code_, at_)) {
      const std::string_view text = code_[at_].text;
      if (text == ";") return until(at_ + 1, Kind::other, at_);
      if (text == "{" && begins_body()) return with_body();
      if (text == "=" && begins_value()) return with_value();
      if (text == "<" && !is_operator()) skip_angles();
      note(code_[at_]);
    }
    return until(code_.size(), Kind::other, code_.size());
  }

 private:
  Declaration until(std::size_t end, Kind kind, std::size_t end_of_head) const {
    end = std::min(end, code_.size());
    return {.kind = kind, .all = code_.first(end), .head = code_.first(end_of_head), .name = name_};
  }

  /// Whether the current token follows the keyword `operator`.
  bool is_operator() const { return at_ > 0 && code_[at_ - 1].text == "operator"; }

  /// Whether the current brace opens a body, as opposed to an initializer or an enumerator list.
  bool begins_body() const {
    if (!has_parameters_) return scope_ != Kind::other;
    return !has_initializers_ || !code_[at_ - 1].is_word();
  }

  bool begins_value() const {
    return !has_parameters_ && !is_operator() && code_[0].text != "using";
  }

  Declaration with_body() const {
    const std::size_t close = at_ + code_[at_].enclosed;
    const Kind kind = has_parameters_ ? Kind::function : scope_;
    const std::size_t end = kind == Kind::type ? close + find(code_.subspan(close), ";") : close;
    Declaration found = until(end + 1, kind, at_);
    found.body = code_.subspan(at_ + 1, close - at_ - 1);
    return found;
  }

  Declaration with_value() const {
    const std::size_t end = at_ + find(code_.subspan(at_), ";");
    Declaration found = until(end + 1, Kind::value, at_);
    found.body = code_.subspan(at_ + 1, end - at_ - 1);
    return found;
  }

  /// Advances from a "<" to the matching ">".
  void skip_angles() {
    for (int depth = 1; depth > 0 && after(code_, at_) < code_.size();) {
      at_ = after(code_, at_);
      if (code_[at_].text == "<") ++depth;
      if (code_[at_].text == ">") --depth;
    }
  }

  /// Updates the parser's state for one token of the declaration's head.
  void note(const Token& token) {
    const std::string_view text = token.text;
    if (text == "(") has_parameters_ = true;
    if (text == ":" && has_parameters_) has_initializers_ = true;

    is_named_ |= text == "(" || text == "{" || text == ":" || text == "final";
    is_named_ |= text == "=" && !is_operator();
    if (is_named_ || (!token.is_word() && !is_operator())) return;

    if (text == "namespace") scope_ = Kind::name_space;
    if ((text == "class" || text == "struct") && code_[0].text != "enum") scope_ = Kind::type;
    const bool continues_name = is_operator() || (at_ > 0 && code_[at_ - 1].text == "::");
    if (!continues_name || name_.empty()) name_ = code_.subspan(at_, 0);
    name_ = {name_.data(), &token + 1};
  }

  Tokens code_;
  std::size_t at_ = 0;
  Kind scope_ = Kind::other;  // set on seeing `class`, `struct` or `namespace`
  bool has_parameters_ = false;
  bool has_initializers_ = false;  // we have seen a constructor's initializer list
  bool is_named_ = false;          // the name is complete
  Tokens name_;
};

void add_exported_names(Tokens code, std::vector<std::string>& names) {
  for (const Declaration& each : declarations_of(code)) {
    if (each.kind == Kind::name_space && each.head.size() > 1) add_exported_names(each.body, names);
    if (each.kind == Kind::function || each.kind == Kind::value) {
      names.emplace_back(spelling(each.name));
    }
  }
}

}  // namespace

std::vector<std::string> exported_names(std::string_view source) {
  std::vector<std::string> names;
  add_exported_names(tokens_of(source), names);
  return names;
}

std::vector<Declaration> declarations_of(Tokens code) {
  std::vector<Declaration> all;
  while (!code.empty()) {
    all.push_back(Reader(code).read());
    code = code.subspan(all.back().all.size());
  }
  return all;
}

}  // namespace octet::source
