#pragma once

#include <set>
#include <string>
#include <vector>

/// Automated checks for the rules in docs/maintain/lessons.md. Each function returns one message
/// per problem.
namespace octet::selftest {

/// Checks that a lesson, given as the text of all its pages, has the required sections and that its
/// steps list each of `tests`, the part's graded tests, exactly once.
std::vector<std::string> problems_of_lesson(const std::string& text, std::set<std::string> tests);

/// Checks that every code excerpt in a walkthrough appears in `sources`.
std::vector<std::string> problems_of_excerpts(const std::string& walkthrough,
                                              const std::vector<std::string>& sources);

}  // namespace octet::selftest
