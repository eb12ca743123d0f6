#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/student/plan/course.h"

/// Determines which graded tests students may see. Below, a "word" is a part ("4e"), a test pattern
/// ("Reads.*") or a file pattern ("election_votes_test.cc").
namespace octet::plan {

using TestNames = std::set<std::string>;

/// Lists the tests that Octet ships, and those that the instructor has declared public.
inline constexpr const char* public_tests_file = "graders/public-tests.txt";

std::vector<std::filesystem::path> test_files(const std::filesystem::path& tree,
                                              const lab::StageFolder& stage, const lab::Part& part);

bool selects(const std::string& word, const lab::Part& part, const std::filesystem::path& file,
             const std::string& test);

/// Maps each test of `stages` that one of `words` selects to the id of its part.
std::map<std::string, std::string> selected_tests(const std::vector<lab::StageFolder>& stages,
                                                  const std::vector<std::string>& words);

/// Returns those of `tests` that the tree's list of public tests lacks. A students' tree has
/// neither that list nor any such test.
TestNames private_tests(const std::filesystem::path& tree, TestNames tests);

/// The test names of `stage.parts`, partitioned by whether students may see them.
struct TestSplit {
  TestNames visible, hidden;
};

/// A test is hidden if the course says so, or if it isn't known to be public. Throws lab::Failure
/// if a word that is meant for this stage selects nothing, as after renaming a file.
TestSplit split_tests(const Course& course, const lab::StageFolder& stage);

/// Returns the tests that the course names as hidden in assignments that are still open at `time`.
TestNames secret_tests(const Course& course, Timestamp time);

}  // namespace octet::plan
