#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/points.h"
#include "runtime/read_file.h"
#include "runtime/sim/work.h"
#include "tools/shared/files/parse_json.h"
#include "tools/shared/project/project.h"

/// Grading results, with members named after the keys in a grader's --json output.
namespace octet::lab {

using grading::Points;

enum class PartState { compiled, not_begun, broken };

/// The fields of a failure (runtime/violation.h) that our tools use.
struct Violation {
  std::string rule = {};                // "4b.3"; empty if the failure cites none
  std::vector<std::string> rules = {};  // `rule`, followed by related ones
  std::string kind = {};                // "safety", "progress", "cost" or "crash"
  std::string property = {};            // violated property; the same for runs that fail alike
  std::string location = {};            // the file and line of the check, if it belongs to a test
};

struct TestResult {
  std::string name = {};  // "Framing.OneByteAtATime"
  std::string part = {};  // "1a"
  bool passed = false;
  bool challenge = false;  // belongs to a bonus part
  bool earlier = false;    // carried over from an earlier run (see merged())
  PartState part_state = PartState::compiled;
  std::string claim = {};
  std::vector<std::string> claimed_rules = {};  // the rules that the test is about
  std::uint64_t seed = 1;                       // first failing seed
  std::string fingerprint = {};                 // hash of the seed's random choices
  double seconds = 0;
  sim::Work work = {};
  std::string output = {};                 // the whole failure report
  std::vector<std::string> messages = {};  // failure messages
  std::vector<std::string> trace = {};     // the call stack of a crash
  std::vector<std::string> steps = {};     // the counterexample
  Violation violation = {};                // the first failure
  std::vector<Violation> later_violations = {};
  std::string missing_code = {};  // location of the YOUR_CODE_HERE reached, if any
  std::string exhausted = {};     // resource limit reached, if any
  bool suspects_memory = false;
  std::string printed = {};
  std::string trace_file = {};
  bool triggers_cap = false;  // the failure shows a safety violation or a crash
  bool fails_audit = false;   // a node depends on more than its own events
  bool is_withdrawn = false;  // it passed, but other tests of its part fail the audit
  std::uint64_t seeds_run = 1;
  bool passed_before = false;  // it fails, but has passed with this seed (see record_history())
  bool is_outdated = false;    // from an earlier run, of files that have been edited since

  std::string first_message() const { return messages.empty() ? "" : messages.front(); }

  /// Whether the test has failed because of a bug in code that the student has written. It can also
  /// fail because her code is missing or doesn't compile, or lose its pass to a failed audit.
  bool shows_mistake() const {
    return !passed && part_state == PartState::compiled && missing_code.empty() && !is_withdrawn;
  }
};

/// How a part's points are divided among its tests.
struct PartWeights {
  std::string id = {};
  int points = 0;
  std::map<std::string, int> weights = {};  // includes tests that didn't run
  int hidden_weight = 0;                    // total for tests omitted from this grader
  bool challenge = false;
};

struct Grade {
  int stage = 0;
  bool complete = true;  // false if the grader stopped before all tests had finished
  std::vector<PartWeights> parts = {};
  std::vector<TestResult> tests = {};  // selected tests, in the stage's order
  std::string options = {};            // ./lab grade options, such as " --sealed"
  int safety_cap = grading::default_safety_cap;
  std::string first_failure = {};  // the test that the scorecard shows first

  /// For each part, the lesson's step that the student was working on when she last graded it.
  std::map<std::string, int> working_steps = {};

  Points score_of(const std::string& part) const;
  Points score() const;  // the sum over the core parts
  Points bonus() const;  // the sum over the challenges

  /// The points of a part that only hidden tests can earn.
  Points hidden_points(const std::string& part) const;

  /// The failed test whose safety cap has lowered the score of a part, or null.
  const TestResult* capped_by(const std::string& part) const;

  bool has_tests_of(const std::string& part) const;
  const TestResult* find(const std::string& test) const;  // null if the test hasn't run
  bool has_passed(const std::string& test) const;
  std::vector<std::string> failed_tests() const;
};

/// File in a release that holds the safety cap as a percentage, if the course overrides it.
inline constexpr const char* safety_cap_file = "safety-cap.txt";

/// from_json() throws if the JSON has no verdict.
void to_json(nlohmann::json& json, const Grade& grade);
void from_json(const nlohmann::json& json, Grade& grade);

/// Reads a Grade or a derived type, returning nullopt if the file is missing or lacks a verdict.
template <class Result = Grade>
std::optional<Result> read_grade(const std::filesystem::path& file) try {
  return parse_json(try_read_file(file).value_or("")).get<Result>();
} catch (const nlohmann::json::exception&) {
  return std::nullopt;
}

/// Like read_grade(), for a file that a user has kept, which any release may have written. Throws
/// RefusedFile (stored_json.h).
std::optional<Grade> read_stored_grade(const std::filesystem::path& file);

/// Replaces the file atomically, so that an interruption leaves the old grade intact. Throws
/// RefusedFile.
void write_stored_grade(const std::filesystem::path& file, const Grade& grade);

/// Completes `partial` with the previous results of any skipped tests that still exist.
Grade merged(const Grade& previous, Grade partial);

/// Removes the tests that the grader's time limit stopped before they had a result.
Grade without_unfinished_tests(Grade grade);

/// Marks a part as not begun if it has passed tests, but its files are now the starter's again.
Grade without_abandoned_parts(Grade grade, const StageFolder& stage);

/// Stores the student's most recent grade for each stage in .lab/grades/.
class SavedGrades {
 public:
  explicit SavedGrades(const Project& project) : folder_(project.state() / "grades") {}

  /// Returns nullopt if the stage hasn't been graded or the file is damaged. Throws RefusedFile.
  std::optional<Grade> last(int stage) const;

  std::optional<std::filesystem::file_time_type> saved_at(int stage) const;

  void save(const Grade& grade) const { write_stored_grade(file(grade.stage), grade); }

 private:
  std::filesystem::path file(int stage) const;

  std::filesystem::path folder_;
};

}  // namespace octet::lab
