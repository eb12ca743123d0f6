#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"
#include "tools/student/plan/secrets.h"

namespace octet::release {

/// Removes whole test files from a tree, along with the helpers that only they use and any lesson
/// material based on them. Each of `words` is a part ("4e"), a test pattern ("Reads.*") or a file
/// pattern ("election_votes_test.cc"). We record each part's removed weight (withheld.h) so that
/// the grader can account for it. Throws UsageError if a word has no match, if only some of
/// a file's tests are selected, or if a copy of a hidden test would remain.
void hide_tests(const std::filesystem::path& tree, const std::vector<lab::StageFolder>& stages,
                const std::vector<std::string>& words);

/// Removes all tests of the stage's left-out parts.
void remove_tests_of_left_out(const std::filesystem::path& tree, const lab::StageFolder& stage);

/// Throws UsageError if a students' tree has a test that we didn't ship, unless the instructor has
/// listed it as public, `unhide` selects it, or the `course` repository already has it.
void check_public_tests(const lab::Project& project, const std::filesystem::path& tree,
                        const std::vector<std::string>& unhide,
                        const std::filesystem::path& course = {});

/// Throws UsageError if commit `release` adds a test to a part that has had hidden tests, unless
/// one of the words in `unhide` selects it. An edit or an update of Octet can move or rename a
/// hidden test so that its word no longer matches, and we couldn't tell it from a new one.
void check_new_tests(const lab::Project& project, const std::filesystem::path& course,
                     const std::string& release, const std::vector<std::string>& unhide);

/// Returns the tests that are absent from commit `release` but present in an earlier commit, where
/// students can still find them.
std::vector<std::string> hidden_too_late(const lab::Project& project,
                                         const std::filesystem::path& course,
                                         const std::string& release);

}  // namespace octet::release
