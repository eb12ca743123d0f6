#include "graders/catalog/unwritten.h"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>
#include <vector>

namespace octet::variants {
namespace {

using source::Declaration;

struct Function {
  std::string name;       // includes the class, as in "GCounter::merge"
  std::size_t begin = 0;  // the offset just after the opening brace
  std::size_t end = 0;    // the offset of the closing brace
  bool is_in_class = false;
};

/// Collects the functions in `code` that can be left unwritten. `scope` is "" or like "GCounter::".
void find_functions(std::string_view file, source::Tokens code, const std::string& scope,
                    std::vector<Function>& found) {
  const auto offset_of = [&](const source::Token& token) {
    return static_cast<std::size_t>(token.text.data() - file.data());
  };

  for (const Declaration& each : source::declarations_of(code)) {
    const std::string name = scope + std::string(spelling(each.name));
    if (each.kind == Declaration::Kind::name_space) {
      find_functions(file, each.body, scope, found);
    } else if (each.kind == Declaration::Kind::type) {
      find_functions(file, each.body, name + "::", found);
    } else if (each.kind == Declaration::Kind::function && can_be_unwritten(each)) {
      found.push_back({.name = name,
                       .begin = offset_of(each.all[each.head.size()]) + 1,
                       .end = offset_of(each.all.back()),
                       .is_in_class = !scope.empty()});
    }
  }
}

}  // namespace

bool can_be_unwritten(const Declaration& function) {
  // Before the name, `auto` is a return type that the compiler has to deduce from the body.
  const auto is_obstacle = [&](const source::Token& token) {
    return token.text == "constexpr" || token.text == "noexcept" || token.text == "~" ||
           token.text == "serialize" || (token.text == "auto" && &token < function.name.data());
  };
  return std::ranges::none_of(function.head, is_obstacle);
}

bool names_file(const std::string& name, const std::string& path) {
  return path == name || path.ends_with('/' + name);
}

void leave_unwritten(const std::string& name, Sources& sources) {
  bool is_known = false;
  for (auto& [path, text] : sources) {
    const bool is_whole_file = names_file(name, path);
    is_known |= is_whole_file;

    std::vector<Function> functions;
    find_functions(text, source::tokens_of(text), "", functions);

    // We go backward so that a replacement doesn't shift the remaining offsets.
    std::ranges::reverse(functions);
    for (const Function& function : functions) {
      if (!is_whole_file && function.name != name) continue;
      is_known = true;
      const std::string body = function.is_in_class ? fmt::format(" {} ", placeholder)
                                                    : fmt::format("\n  {}\n", placeholder);
      text.replace(function.begin, function.end - function.begin, body);
    }
  }

  if (!is_known) throw std::runtime_error("the solution has no file or function named " + name);
}

}  // namespace octet::variants
