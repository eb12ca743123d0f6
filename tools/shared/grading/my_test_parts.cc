#include "tools/shared/grading/my_test_parts.h"

#include <algorithm>
#include <ranges>
#include <regex>
#include <set>

#include "tools/shared/project/parts.h"
#include "tools/shared/project/sources.h"

namespace octet::lab {
namespace {

using Identifiers = std::set<std::string>;

/// Returns the first group of each match.
Identifiers find_identifiers(const std::string& text, const std::regex& pattern) {
  return {std::sregex_token_iterator(text.begin(), text.end(), pattern, 1),
          std::sregex_token_iterator()};
}

/// Returns the free functions that one of our files declares or defines, which are never indented.
Identifiers find_functions(const std::string& text) {
  static const std::regex function(R"(\n(?=\w)[^\n(]*?\b(\w+)\()");
  return find_identifiers(text, function);
}

bool share_any(const Identifiers& some, const Identifiers& others) {
  return std::ranges::any_of(some, [&](const std::string& name) { return others.contains(name); });
}

/// Several parts can define a function of the same name, so we also look for its namespace.
bool calls_adapter(const Identifiers& mentioned, const Identifiers& api,
                   const std::string& adapter) {
  static const std::regex namespace_name(R"(\nnamespace (?:\w+::)*(\w+) \{)");

  Identifiers defined = find_functions(adapter);
  std::erase_if(defined, [&](const std::string& name) { return !api.contains(name); });
  return share_any(defined, mentioned) &&
         share_any(find_identifiers(adapter, namespace_name), mentioned);
}

}  // namespace

std::vector<std::string> parts_of_my_tests(const StageFolder& stage, SolutionKind kind) {
  static const std::regex identifier(R"((\w{1,100}))");

  Identifiers mentioned;
  for (const auto& [name, text] : read_sources(stage.folder / my_tests_folder)) {
    // The graders' helpers and our applications can call any part.
    if (text.contains("graders/stage") || text.contains("/apps/")) return {};
    mentioned.merge(find_identifiers(text, identifier));
  }

  const SolutionFiles files = read_sources(stage.folder / "api");
  Identifiers api;
  for (const auto& [name, text] : files) {
    if (name.ends_with("solution.h")) api.merge(find_functions(text));
  }

  std::vector<Part> parts = stage.compiled_parts();
  std::erase_if(parts, [&](const Part& part) {
    return std::ranges::none_of(files, [&](const auto& file) {
      const std::string stem = "adapters/" + part.folder;
      const bool is_of_part = file.first == stem + ".cc" || file.first.starts_with(stem + "/");
      return is_of_part && calls_adapter(mentioned, api, file.second);
    });
  });

  // A challenge can plug into a part that it needs, as Multi-Paxos does into the key-value store.
  const std::set<std::string> called = ids_of(parts) | std::ranges::to<std::set>();
  std::set<std::string> ids = called;
  for (const Part& written : kind == SolutionKind::starter ? started_parts(stage) : stage.parts) {
    const Identifiers needed = written.needs | std::ranges::to<std::set>();
    if (written.challenge && share_any(needed, called)) ids.insert(written.id);
  }
  return {ids.begin(), ids.end()};
}

}  // namespace octet::lab
