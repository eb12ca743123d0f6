#pragma once

#include <concepts>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/violation.h"

namespace octet::grading {

/// What a test says about every correct solution, along with the rules that the test is about:
///
///     "a process without peers elects itself" + cite("2f.1")
struct Claim {
  /// The text of a claim that cites no rule. It doesn't compile if it spells out a citation, which
  /// would look like one but wouldn't count.
  struct Uncited {
    consteval Uncited(const char* literal) : text(literal) {
      if (ends_with_citation(literal)) cite_rules_with_cite_as_the_changelog_explains();
    }
    const char* text;

   private:
    static consteval bool ends_with_citation(std::string_view claim) {
      const std::size_t opening = claim.rfind('(');
      if (opening == std::string_view::npos || !claim.ends_with(')')) return false;
      const std::string_view cited = claim.substr(opening + 1);
      return cited.size() > 2 && cited.find_first_of("123456789") == 0 && cited[2] == '.';
    }

    /// Never defined. Its name is what the compiler shows.
    static void cite_rules_with_cite_as_the_changelog_explains();
  };

  static Claim from(Uncited claim) { return {claim.text, {}}; }

  /// A template, so that a string literal prefers the other overload.
  template <std::same_as<Violation> Cited>
  static Claim from(const Cited& claim) {
    return {claim.text, claim.rules};
  }

  std::string text = {};  // includes the citation
  std::vector<std::string> rules = {};
};

}  // namespace octet::grading
