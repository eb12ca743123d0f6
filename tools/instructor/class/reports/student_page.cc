#include "tools/instructor/class/reports/student_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <set>

#include "runtime/text/count_of.h"
#include "tools/instructor/class/reports/page_data.h"

namespace octet::classroom {
namespace {

/// Returns what every report shows: the grade that counts, and any that she had before.
nlohmann::json grade_data(const std::string& assignment, const std::string& student,
                          const GradebookEntry& entry, int full_points) {
  return {{"assignment", assignment},
          {"student", student},
          {"points", points_text(entry.points)},
          {"full_points", full_points},
          {"status", to_text(entry.status)},
          {"is_excused", entry.is_excused},
          {"rule", entry.rule},
          {"changes", entry.changes},
          {"has_early_feedback", false},
          {"scorecard", nullptr},
          {"feedback", nullptr}};
}

nlohmann::json scorecard(const Class& all, const GradedStudent& student) {
  nlohmann::json parts;
  for (const lab::Part& part : all.stage.parts) {
    parts.push_back({{"id", part.id},
                     {"title", part.title},
                     {"score", student.score_of(part)},
                     {"points", part.points},
                     {"percent", percent_of(student.score_of(part), part.points)},
                     {"is_bonus", part.challenge},
                     {"is_capped", student.grade().capped_by(part.id) != nullptr}});
  }

  return {{"score", student.score()},
          {"bonus", student.bonus()},
          {"cap", student.grade().safety_cap},
          {"parts", parts}};
}

/// Groups the tests that did not pass into compile errors, failures and unwritten code.
nlohmann::json failures(const AttemptResults& shown) {
  nlohmann::json data = {{"failed", nullptr}, {"broken", nullptr}, {"missing", nullptr}};
  std::map<std::string, std::vector<std::string>> missing;  // tests, by location
  std::map<std::string, std::set<std::string>> broken;      // part IDs, by compile error

  for (const lab::TestResult& test : shown.tests) {
    if (test.passed) continue;
    if (test.part_state == lab::PartState::broken) {
      broken[test.first_message()].insert(test.part);
    } else if (test.missing_code.empty()) {
      data["failed"].push_back(failure_data(test, shown));
      data["failed"].back().update({{"part", test.part}, {"seed", test.seed}});
    } else {
      missing[test.missing_code].push_back(test.name);
    }
  }

  for (const auto& [error, ids] : broken) {
    data["broken"].push_back({{"parts", fmt::to_string(fmt::join(ids, ", "))},
                              {"error", error == shown.problem ? "" : error}});
  }
  for (const auto& [location, tests] : missing)
    data["missing"].push_back({{"location", location}, {"tests", tests}});
  return data;
}

/// For student_feedback.html.
nlohmann::json feedback_data(const Class& all, const GradedStudent& student) {
  const Attempt& attempt = student.student.attempts.back();
  const AttemptResults shown = all.withholds_tests
                                   ? student.feedback.value_or(without_tests(attempt.problem))
                                   : student.grade();

  std::string remarks = attempt.remarks + shown.fallback;
  if (!attempt.ungraded.empty() && !all.withholds_tests)
    remarks += fmt::format("{}not graded: {}", shown.fallback.empty() ? "" : "\n",
                           fmt::join(attempt.ungraded, ", "));

  nlohmann::json data = failures(shown);
  data.update({{"withholds_tests", all.withholds_tests},
               {"problem", shown.problem},
               {"has_tests", !shown.tests.empty()},
               {"remarks", remarks},
               {"stage", all.stage.number},
               {"uses_earlier_stages", !all.stage.uses.empty()},
               {"options", shown.options}});
  return data;
}

}  // namespace

std::string student_page(const Class& all, const GradedStudent& student) {
  nlohmann::json data =
      grade_data(all.assignment, student.student.name, student.entry, all.stage.points());
  data["has_early_feedback"] = all.withholds_tests && student.feedback;
  data["free_days"] = student.free_days;
  data["feedback"] = feedback_data(all, student);
  if (!student.is_pending()) data["scorecard"] = scorecard(all, student);
  return templates.render("student.html", data);
}

std::string mark_page(const Gradebook& book, const plan::Assignment& assignment,
                      const std::string& student) {
  nlohmann::json data = grade_data(assignment.name, student, book.entry(student, assignment.name),
                                   assignment.full_points());
  data["free_days"] = free_days_data(book, student);
  return templates.render("student.html", data);
}

nlohmann::json free_days_data(const Gradebook& book, const std::string& student) {
  const GradebookRow& row = book.rows.at(student);
  nlohmann::json uses;
  for (std::size_t i = 0; i < row.entries.size(); ++i) {
    const GradebookEntry& entry = row.entries[i];
    if (entry.free_days == 0) continue;
    uses.push_back({{"assignment", book.assignments[i]->name},
                    {"days", count_of(static_cast<std::size_t>(entry.free_days), "free day")},
                    {"points", entry.points.value_or(0)},
                    {"full_points", book.assignments[i]->full_points()},
                    {"status", to_text(entry.status)}});
  }

  if (uses.empty()) return nullptr;
  return {{"uses", uses}, {"left", row.free_days_left}};
}

bool may_have_early_feedback(const std::string& page) {
  return !page.empty() && !page.contains("<meta name='early-feedback' content='none'>");
}

}  // namespace octet::classroom
