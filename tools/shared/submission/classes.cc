#include "tools/shared/submission/classes.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <ranges>
#include <regex>
#include <set>

#include "graders/harness/source/declarations.h"
#include "runtime/text/untrusted_text.h"

namespace octet::lab {
namespace {

using source::Declaration;
using source::Token;
using source::Tokens;

/// We truncate the names in a student's code to this many bytes, which bounds our messages.
constexpr std::size_t max_name_bytes = 100;

bool has_token(Tokens code, std::string_view text) {
  return std::ranges::contains(code, text, &Token::text);
}

std::string name_in(const Declaration& declaration) {
  return std::string(source::spelling(declaration.name).substr(0, max_name_bytes));
}

bool is_variable(const Declaration& member) {
  if (member.kind == Declaration::Kind::type || member.name.empty()) return false;
  for (const char* const word :
       {"(", "using", "typedef", "static", "const", "friend", "enum", "struct", "class"}) {
    if (has_token(member.head, word)) return false;
  }
  return true;
}

/// Returns the capitalized words of a message, which by our convention name types.
std::vector<std::string> type_names_in(std::string_view message) {
  static const std::regex name(R"(\b[A-Z]\w{0,99})");
  const std::string text(message);
  return {std::sregex_token_iterator(text.begin(), text.end(), name), {}};
}

/// The types whose variables have no value until they are given one.
class Scalars {
 public:
  /// Learns the enums and aliases that the files declare. A class hides an earlier scalar of the
  /// same name, which belongs to another namespace.
  void add_declared(const SolutionFiles& files) {
    for (const auto& [name, text] : files) {
      const std::vector<Token> code = source::tokens_of(text);
      for (std::size_t at = 0; at + 2 < code.size(); ++at) {
        if (at == 0 || code[at - 1].text != "enum") add_declared(Tokens(code).subspan(at));
      }
    }
  }

  /// `word` is the last token of a type.
  bool has(std::string_view word) const {
    const bool is_sized_integer = word.starts_with("int") || word.starts_with("uint");
    return (is_sized_integer && word.ends_with("_t")) || names_.contains(word);
  }

 private:
  void add_declared(Tokens code) {
    if (code[0].text == "struct" || code[0].text == "class")
      names_.erase(std::string(code[1].text));
    if (code[0].text == "enum") names_.emplace(code[code[1].text == "class" ? 2 : 1].text);
    if (code[0].text != "using" || code[2].text != "=") return;

    const Tokens alias = code.first(std::min(code.size(), max_alias_tokens));
    const std::size_t end = source::find(alias, ";");
    if (end < alias.size() && has(alias[end - 1].text)) names_.emplace(code[1].text);
  }

  static constexpr std::size_t max_alias_tokens = 10;
  std::set<std::string, std::less<>> names_ = {
      "*",     "bool",   "char",   "short",    "int",      "long",    "unsigned",
      "float", "double", "size_t", "Duration", "duration", "seconds", "milliseconds"};
};

/// Index of the classes in a set of untrusted files, which must outlive this object.
class Classes {
 public:
  struct Class {
    const SolutionFiles::value_type* file;
    std::string scope;  // "octet::raft::"
    Declaration self;

    std::string location_of(const Declaration& member) const {
      const auto before = std::count(file->second.data(), &member.name[0].text.front(), '\n');
      return fmt::format("{}:{}", file->first, before + 1);
    }

    Member describe(const Declaration& member) const {
      return {location_of(member), name_in(self), name_in(member)};
    }
  };

  explicit Classes(const SolutionFiles& files) {
    const auto is_unclosed = [](const Token& each) {
      return each.text == "{" && each.enclosed == 0;
    };
    for (const auto& file : files) {
      const Tokens code = tokens_.emplace_back(source::tokens_of(file.second));
      if (std::ranges::none_of(code, is_unclosed)) read(file, code, "");
    }
  }

  bool is_state(const Class& owner, const Declaration& member) const {
    return is_variable(member) &&
           !configured_.contains(name_in(owner.self) + "::" + name_in(member));
  }

  /// Whether a constructor of `owner`, or any start(), gives the member a value.
  bool is_set_at_start(const Class& owner, const Declaration& member) const {
    return assigned_.contains(name_in(owner.self) + "::" + name_in(member)) ||
           assigned_.contains("start::" + name_in(member));
  }

  std::vector<Class> all;
  std::multimap<std::string, std::string> handlers;   // see handler_locations()
  std::multimap<std::string, std::string> functions;  // see function_locations()
  std::map<std::string, HandlerClass> owners;         // of the handlers, by their qualified names

 private:
  void read(const SolutionFiles::value_type& file, Tokens code, const std::string& scope) {
    if (scope.size() > max_name_bytes) return;  // limits recursion into deeply nested scopes
    for (const Declaration& each : source::declarations_of(code)) {
      if (each.name.empty()) continue;
      if (each.kind == Declaration::Kind::function) {
        read_initializers(each);
        read_assignments(each);
        read_function({&file, scope, each});
      }
      if (each.kind == Declaration::Kind::type) all.push_back({&file, scope, each});
      if (each.kind == Declaration::Kind::type || each.kind == Declaration::Kind::name_space) {
        read(file, each.body, scope + name_in(each) + "::");
      }
    }
  }

  /// Records the members that a constructor's initializer list computes, which we treat as
  /// configuration. `peers_(config.peers)` counts, but `votes_(0)` and `votes_{}` don't.
  void read_initializers(const Declaration& function) {
    const Tokens head = function.head;
    for (auto at = source::find(head, ":"); at < head.size(); at = source::after(head, at)) {
      if (head[at].enclosed < 2) continue;
      const std::string_view value = head[at + 1].text;
      if (std::isdigit(static_cast<unsigned char>(value[0])) || value == "false") continue;
      configured_.insert(fmt::format("{:.100}::{}", function.name.back().text, head[at - 1].text));
    }
  }

  /// Also files an on() under every word of its first parameter, one of which is the event's type.
  void read_function(const Class& function) {
    const Declaration& self = function.self;
    const std::string_view name = self.name.back().text;
    functions.emplace(name, function.location_of(self));
    if (name == "start") add_handler(name, function);

    const std::size_t open = source::find(self.head, "(");
    if (name != "on" || open == self.head.size()) return;
    const Tokens parameters = self.head.subspan(open + 1);
    for (const Token& token : parameters.first(source::find(parameters, ","))) {
      if (token.is_word()) add_handler(token.text, function);
    }
  }

  void add_handler(std::string_view type, const Class& function) {
    const std::string name = function.scope + name_in(function.self);
    const std::string location = function.location_of(function.self);
    handlers.emplace(type, location);
    owners[name.substr(0, name.rfind("::"))].handlers.emplace(type, location);
  }

  /// Records the names that a function initializes or assigns.
  void read_assignments(const Declaration& function) {
    const auto add = [&](const Token& name) {
      assigned_.insert(fmt::format("{:.100}::{:.100}", function.name.back().text, name.text));
    };

    const Tokens head = function.head;
    for (auto at = source::find(head, ":"); at < head.size(); at = source::after(head, at)) {
      if (head[at].enclosed > 0) add(head[at - 1]);
    }
    for (std::size_t at = 1; at < function.body.size(); ++at) {
      if (function.body[at].text == "=") add(function.body[at - 1]);
    }
  }

  std::vector<std::vector<Token>> tokens_;
  std::set<std::string> assigned_;    // "Raft::term_" for a constructor, or "start::term_"
  std::set<std::string> configured_;  // "Raft::config_"
};

}  // namespace

std::optional<std::string> find_named_class(const SolutionFiles& files, std::string_view message) {
  const Classes classes(files);
  const std::vector<std::string> names = type_names_in(message);
  for (auto name = names.begin(); name != names.end(); ++name) {
    const auto is_it = [&](const Classes::Class& each) { return name_in(each.self) == *name; };
    const auto found = std::ranges::find_if(classes.all, is_it);
    if (found == classes.all.end()) continue;

    const auto next = std::next(name);
    for (const Declaration& member : source::declarations_of(found->self.body)) {
      if (next != names.end() && !member.name.empty() && has_token(member.head, *next)) {
        return found->location_of(member);
      }
    }
    return found->location_of(found->self);
  }
  return std::nullopt;
}

std::multimap<std::string, std::string> handler_locations(const SolutionFiles& files) {
  return Classes(files).handlers;
}

std::vector<HandlerClass> handler_classes(const SolutionFiles& files) {
  Classes classes(files);
  for (const Classes::Class& each : classes.all) {
    const auto owner = classes.owners.find(each.scope + name_in(each.self));
    if (owner == classes.owners.end()) continue;
    for (const Declaration& member : source::declarations_of(each.self.body)) {
      if (is_variable(member)) owner->second.members.insert(name_in(member));
    }
  }
  return classes.owners | std::views::values | std::ranges::to<std::vector>();
}

std::multimap<std::string, std::string> function_locations(const SolutionFiles& files) {
  return Classes(files).functions;
}

std::vector<Member> uninitialized_members(const SolutionFiles& files, const SolutionFiles& api) {
  Scalars scalars;
  scalars.add_declared(api);
  scalars.add_declared(files);

  // The declaration must consist of nothing but a type and a name.
  const auto is_bare_scalar = [&](const Declaration& member) {
    const Tokens head = member.head;
    return member.kind == Declaration::Kind::other && is_variable(member) && head.size() > 1 &&
           head.back().is_word() && scalars.has(head[head.size() - 2].text);
  };

  const Classes classes(files);
  std::vector<Member> found;
  for (const Classes::Class& each : classes.all) {
    const std::vector<Declaration> members = source::declarations_of(each.self.body);
    const bool has_constructor = std::ranges::contains(members, name_in(each.self), name_in);
    for (const Declaration& member : members) {
      if (!is_bare_scalar(member) || classes.is_set_at_start(each, member)) continue;
      found.push_back(each.describe(member));
      found.back().is_of_plain_struct = !has_constructor && has_token(each.self.head, "struct");
    }
  }
  return found;
}

std::map<std::string, std::string> unlisted_members(const SolutionFiles& files) {
  constexpr std::size_t max_classes = 10;

  const Classes classes(files);
  std::map<std::string, std::string> sentences;
  for (const Classes::Class& each : classes.all) {
    const std::vector<Declaration> members = source::declarations_of(each.self.body);
    const auto serialize = std::ranges::find(members, "serialize", name_in);
    if (serialize == members.end() || serialize->kind != Declaration::Kind::function) continue;

    std::set<std::string> listed;
    for (const Token& token : serialize->body) listed.emplace(token.text);
    std::string names;
    for (const Declaration& member : members) {
      if (!classes.is_state(each, member) || listed.contains(name_in(member))) continue;
      names += (names.empty() ? "" : ", ") + name_in(member);
    }
    if (names.empty()) continue;

    sentences.emplace(
        printable_line(std::string(each.self.name.back().text.substr(0, max_name_bytes))),
        printable_line(fmt::format("{}: serialize() of {} forgets a field: add {}",
                                   each.location_of(*serialize), name_in(each.self),
                                   names.substr(0, 2 * max_name_bytes))));
    if (sentences.size() == max_classes) break;
  }
  return sentences;
}

}  // namespace octet::lab
