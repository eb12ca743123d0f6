#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tools/shared/grading/grades.h"
#include "tools/student/quiz/sheet.h"

namespace octet::classroom {

using lab::Points;

/// Result of an additional run using a fresh seed.
struct FreshRun {
  std::uint64_t seed = 0;
  Points score = {};
  std::vector<std::string> failed = {};  // names of the failed tests
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(FreshRun, seed, score, failed)

/// Metadata that we store about an attempt alongside the test results.
struct AttemptNotes {
  std::string problem = {};  // why some or all parts were not graded
  std::uint64_t first_seed = 1;
  double seconds = 0;
  std::map<std::string, std::string> pictures = {};  // SVG diagrams of failing runs, by test name
  std::vector<FreshRun> fresh = {};
  bool has_questions = false;  // whether oral exam questions were generated, even if none resulted
  std::vector<quiz::Question> questions = {};
  std::string fallback = {};  // explains which folders we replaced with the starter's
  bool has_compile_error = false;
  std::string broken_folder = {};  // the part's folder in which that error lies, if we can tell
  bool is_upper_bound = false;     // some tests haven't run, and are recorded as passed
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(AttemptNotes, problem, first_seed, seconds,
                                                pictures, fresh, has_questions, questions, fallback,
                                                has_compile_error, broken_folder, is_upper_bound)

struct AttemptResults : lab::Grade, AttemptNotes {
  Points total() const { return score() + bonus(); }

  friend void to_json(nlohmann::json& json, const AttemptResults& grade) {
    json = lab::Grade(grade);
    json.update(AttemptNotes(grade));
  }
  friend void from_json(const nlohmann::json& json, AttemptResults& grade) {
    grade = {json.get<lab::Grade>(), json.get<AttemptNotes>()};
  }
};

/// Returns the results for an attempt where `problem` prevented all tests from running.
inline AttemptResults without_tests(const std::string& problem) {
  return {{}, {.problem = problem}};
}

}  // namespace octet::classroom
