#include "tools/shared/grading/grades.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "graders/harness/results/work_json.h"
#include "runtime/read_file.h"
#include "tools/shared/files/parse_once.h"
#include "tools/shared/files/stored_json.h"
#include "tools/shared/project/parts.h"

namespace octet::lab {

NLOHMANN_JSON_SERIALIZE_ENUM(PartState, {{PartState::compiled, "compiled"},
                                         {PartState::not_begun, "not begun"},
                                         {PartState::broken, "does not compile"}})
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Violation, rule, rules, kind, property, location)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(TestResult, name, part, passed, challenge, earlier,
                                                part_state, claim, seed, fingerprint, seconds, work,
                                                output, messages, trace, steps, violation,
                                                missing_code, exhausted, suspects_memory, printed,
                                                trace_file, triggers_cap, fails_audit, is_withdrawn,
                                                claimed_rules, later_violations, seeds_run,
                                                passed_before, is_outdated)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PartWeights, id, points, weights, hidden_weight, challenge)

namespace {

/// Shared with a grader's --json output. from_json() migrates the grades of earlier releases.
constexpr JsonFormat grade_format = {.version = 1, .max_bytes = 50'000'000};

/// Returns the points earned if exactly the tests for which `counts` returns true pass.
Points share_of(const PartWeights& part, const auto& counts) {
  int passed = 0;
  int total = part.hidden_weight;
  for (const auto& [test, weight] : part.weights) {
    total += weight;
    if (counts(test)) passed += weight;
  }
  return Points::share(part.points, passed, total);
}

Points sum_of_parts(const Grade& grade, bool of_challenges) {
  Points sum;
  for (const PartWeights& part : grade.parts) {
    if (part.challenge == of_challenges) sum += grade.score_of(part.id);
  }
  return sum;
}

}  // namespace

Points Grade::score_of(const std::string& id) const {
  const auto part = std::ranges::find(parts, id, &PartWeights::id);
  if (part == parts.end()) return 0;
  if (capped_by(id) != nullptr) return Points::share(part->points, safety_cap, 100);
  return share_of(*part, [&](const std::string& test) { return has_passed(test); });
}

const TestResult* Grade::capped_by(const std::string& id) const {
  const auto part = std::ranges::find(parts, id, &PartWeights::id);
  const auto unsafe = std::ranges::find_if(tests, [&](const TestResult& test) {
    return test.part == id && test.triggers_cap && !test.passed;
  });
  if (part == parts.end() || unsafe == tests.end()) return nullptr;

  const Points earned = share_of(*part, [&](const std::string& test) { return has_passed(test); });
  return earned > Points::share(part->points, safety_cap, 100) ? &*unsafe : nullptr;
}

Points Grade::score() const {
  return sum_of_parts(*this, /*of_challenges=*/false);
}

Points Grade::bonus() const {
  return sum_of_parts(*this, /*of_challenges=*/true);
}

Points Grade::hidden_points(const std::string& id) const {
  const auto part = std::ranges::find(parts, id, &PartWeights::id);
  if (part == parts.end()) return 0;
  return part->points - share_of(*part, [](const std::string&) { return true; });
}

bool Grade::has_tests_of(const std::string& part) const {
  return std::ranges::contains(tests, part, &TestResult::part);
}

const TestResult* Grade::find(const std::string& name) const {
  const auto test = std::ranges::find(tests, name, &TestResult::name);
  return test == tests.end() ? nullptr : &*test;
}

bool Grade::has_passed(const std::string& name) const {
  const TestResult* const test = find(name);
  return test != nullptr && test->passed;
}

std::vector<std::string> Grade::failed_tests() const {
  std::vector<std::string> failed;
  for (const TestResult& test : tests) {
    if (!test.passed) failed.push_back(test.name);
  }
  return failed;
}

void to_json(nlohmann::json& json, const Grade& grade) {
  json = {{"stage", grade.stage},     {"complete", grade.complete},    {"score", grade.score()},
          {"bonus", grade.bonus()},   {"parts", grade.parts},          {"tests", grade.tests},
          {"options", grade.options}, {"safety_cap", grade.safety_cap}};
}

void from_json(const nlohmann::json& json, Grade& grade) {
  const nlohmann::json& tests = json.at("tests");
  if (!tests.empty()) json.at("score").get<Points>();  // throws after a machine fault

  grade = {.stage = json.value("stage", 0), .complete = json.value("complete", true)};
  tests.get_to(grade.tests);
  // A grade that was stored without this field keeps its score until the work is graded again.
  for (std::size_t i = 0; i < tests.size(); ++i) {
    if (!tests[i].contains("triggers_cap"))
      grade.tests[i].triggers_cap = tests[i].value("is_safety_test", false);
  }

  json.at("parts").get_to(grade.parts);
  grade.options = json.value("options", "");
  grade.safety_cap = json.value("safety_cap", grade.safety_cap);
  grade.first_failure = json.value("first_failure", "");
  grade.working_steps = json.value("working_steps", grade.working_steps);
}

std::optional<Grade> read_stored_grade(const std::filesystem::path& file) try {
  const std::optional<nlohmann::json> json = read_stored_json(file, grade_format);
  return json ? std::optional(json->get<Grade>()) : std::nullopt;
} catch (const nlohmann::json::exception&) {
  return std::nullopt;
}

void write_stored_grade(const std::filesystem::path& file, const Grade& grade) {
  nlohmann::json json = grade;
  json["first_failure"] = grade.first_failure;  // so that a hint is about the failure on the screen
  json["working_steps"] = grade.working_steps;
  write_stored_json(file, grade_format, std::move(json));
}

Grade merged(const Grade& previous, Grade partial) {
  std::vector<TestResult> tests;
  for (TestResult test : previous.tests) {
    const auto has_test = [&](const PartWeights& part) { return part.weights.contains(test.name); };
    test.earlier = true;
    if (std::ranges::any_of(partial.parts, has_test)) tests.push_back(test);
  }

  for (const TestResult& test : partial.tests) {
    const auto same = std::ranges::find(tests, test.name, &TestResult::name);
    if (same == tests.end()) {
      tests.push_back(test);
    } else {
      *same = test;
    }
  }

  partial.tests = tests;
  return partial;
}

Grade without_unfinished_tests(Grade grade) {
  if (grade.complete) return grade;
  std::erase_if(grade.tests, [](const TestResult& test) {
    return test.part_state == PartState::compiled && test.seeds_run == 0;
  });
  return grade;
}

Grade without_abandoned_parts(Grade grade, const StageFolder& stage) {
  const std::vector<Part> begun = started_parts(stage);
  std::set<std::string> abandoned;
  for (const TestResult& test : grade.tests) {
    if (test.passed && !std::ranges::contains(begun, test.part, &Part::id))
      abandoned.insert(test.part);
  }

  for (TestResult& test : grade.tests) {
    if (!abandoned.contains(test.part)) continue;
    test = {.name = test.name,
            .part = test.part,
            .challenge = test.challenge,
            .part_state = PartState::not_begun};
  }
  return grade;
}

/// A plan asks for the same grade once per part.
std::optional<Grade> SavedGrades::last(int stage) const {
  const std::filesystem::path path = file(stage);
  const auto read = [&] { return read_stored_grade(path); };

  std::error_code missing;
  if (file_size(path, missing) > grade_format.max_bytes || missing) return read();
  return parse_once(read_file(path), read);
}

std::optional<std::filesystem::file_time_type> SavedGrades::saved_at(int stage) const {
  std::error_code missing;
  const auto time = std::filesystem::last_write_time(file(stage), missing);
  return missing ? std::nullopt : std::optional(time);
}

std::filesystem::path SavedGrades::file(int stage) const {
  return folder_ / fmt::format("stage{}.json", stage);
}

}  // namespace octet::lab
