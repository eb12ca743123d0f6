#include "tools/instructor/class/reports/student_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <set>

#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/reports/html.h"

namespace octet::classroom {
namespace {

std::string scorecard(const Class& all, const GradedStudent& student) {
  std::string rows;
  for (const lab::Part& part : all.stage.parts) {
    const double score = student.score_of(part);
    std::string remark = part.challenge ? "bonus " : "";
    if (student.grade().capped_by(part.id) != nullptr) {
      remark += fmt::format("capped at {}% because of a safety violation or a crash",
                            student.grade().safety_cap);
    }
    rows += fmt::format("<tr><td>{} {}<td>{}<td class='number'>{} of {}<td>{}\n", part.id,
                        xml_escaped(part.title), share_bar(score / part.points), score, part.points,
                        remark);
  }

  return fmt::format(
      "<p>The tests award {} of {} points{}.\n<table>{}</table>\n", student.score(),
      all.stage.points(),
      student.bonus() > 0 ? fmt::format(" and {} bonus points", student.bonus()) : "", rows);
}

/// Opens a report with the grade that counts, and with any that she had before.
std::string heading(const std::string& assignment, const std::string& student,
                    const GradebookEntry& entry, int full_points) {
  std::string html =
      fmt::format("<h1>{}</h1><p class='total'>{}", xml_escaped(assignment), xml_escaped(student));
  if (entry.points) {
    html += fmt::format(": <b>{0} of {1} points</b><p>Your grade is {2} at {0} points: {3}\n",
                        *entry.points, full_points, to_text(entry.status), xml_escaped(entry.rule));
  } else {
    html += "<p>Your grade is pending.\n";
  }

  for (const std::string& change : entry.changes)
    html += "<p class='quiet'>Earlier, " + xml_escaped(change) + ".\n";
  return html;
}

std::string failed_test(const Class& all, const AttemptResults& results,
                        const lab::TestResult& test) {
  return fmt::format(
      "<details open><summary><b>{0}</b> <span class='quiet'>part {1}</span><br>{2}</summary>{3}"
      "<p>Run it again: <code>./lab grade {4} --test {0} --seed {5}{6}</code></details>\n",
      xml_escaped(test.name), test.part, xml_escaped(test.claim), failure_html(test, results),
      all.stage.number, test.seed, xml_escaped(results.options));
}

/// Renders the tests that did not pass, grouped into compile errors, failures and unwritten code.
std::string failures(const Class& all, const AttemptResults& shown) {
  std::string failed;
  std::map<std::string, std::string> missing;
  std::map<std::string, std::set<std::string>> broken;  // part IDs, by compile error
  for (const lab::TestResult& test : shown.tests) {
    if (test.passed) continue;
    if (test.part_state == lab::PartState::broken) {
      broken[test.first_message()].insert(test.part);
    } else if (test.missing_code.empty()) {
      failed += failed_test(all, shown, test);
    } else {
      missing[test.missing_code] += " " + test.name;
    }
  }

  std::string html;
  for (const auto& [error, ids] : broken) {
    html += fmt::format(
        "<p class='bad'>No tests ran for {} because {}\n", fmt::join(ids, ", "),
        error == shown.problem ? "of the error above." : "the code " + xml_escaped(error));
  }

  if (!failed.empty() && !all.stage.uses.empty()) {
    failed.insert(0,
                  "<p>We used our solutions to earlier stages. If your course hasn't released "
                  "them, leave out <code>--on-reference</code> below to use your own.\n");
  }
  if (!failed.empty()) html += "<h2>Failed tests</h2>\n" + failed;

  if (!missing.empty()) html += "<h2>Not written yet</h2>\n<table>";
  for (const auto& [location, tests] : missing) {
    html += fmt::format("<tr><td><code>{}</code><td class='quiet'>for{}\n", xml_escaped(location),
                        xml_escaped(tests));
  }
  if (!missing.empty()) html += "</table>";
  return html;
}

}  // namespace

std::string student_page(const Class& all, const GradedStudent& student) {
  std::string html =
      heading(all.assignment, student.student.name, student.entry, all.stage.points());
  if (!student.is_pending()) html += scorecard(all, student);
  html += student.free_days;

  const AttemptResults shown =
      all.withholds_tests
          ? student.feedback.value_or(without_tests(student.student.attempts.back().problem))
          : student.grade();

  if (all.withholds_tests) {
    html += fmt::format(
        "<p>Results of hidden tests{} are withheld until everyone's deadline has passed.\n",
        student.feedback ? "" : ", and of those that you can run yourself,");
    if (student.feedback)
      html += "The feedback below dates from the first time we graded this code.\n";
  }
  if (!shown.problem.empty()) {
    html += fmt::format("<p class='bad'>{} was not graded: {}\n",
                        shown.tests.empty() ? "Your code" : "Some of your code",
                        xml_escaped(shown.problem));
  }

  const Attempt& attempt = student.student.attempts.back();
  std::string remarks = attempt.remarks + shown.fallback;
  if (!attempt.ungraded.empty() && !all.withholds_tests)
    remarks += fmt::format("{}not graded: {}", shown.fallback.empty() ? "" : "\n",
                           fmt::join(attempt.ungraded, ", "));
  if (!remarks.empty()) html += "<h2>Your files</h2><pre>" + xml_escaped(remarks) + "</pre>\n";
  html += failures(all, shown);
  return page(student.student.name + ", " + all.assignment, html);
}

std::string mark_page(const Gradebook& book, const plan::Assignment& assignment,
                      const std::string& student) {
  const std::string html = heading(assignment.name, student, book.entry(student, assignment.name),
                                   assignment.full_points());
  return page(student + ", " + assignment.name, html + free_days_section(book, student));
}

std::string free_days_section(const Gradebook& book, const std::string& student) {
  const GradebookRow& row = book.rows.at(student);
  std::string uses;
  for (std::size_t i = 0; i < row.entries.size(); ++i) {
    const GradebookEntry& entry = row.entries[i];
    if (entry.free_days == 0) continue;
    uses += fmt::format("<tr><td>{}<td>{}<td class='number'>{} of {} points<td>{}\n",
                        xml_escaped(book.assignments[i]->name),
                        count_of(static_cast<std::size_t>(entry.free_days), "free day"),
                        entry.points.value_or(0), book.assignments[i]->full_points(),
                        to_text(entry.status));
  }
  if (uses.empty()) return {};

  return fmt::format(
      "<h2>Free late days</h2><p>We spend your free days where they raise your total the most. If "
      "a later assignment gains more from them, they move there, so your latest report is the one "
      "that counts. You have {} left.\n<table>{}</table>\n",
      row.free_days_left, uses);
}

bool has_feedback(const std::string& page) {
  return page.find("<p>Results of hidden tests are withheld") != std::string::npos;
}

}  // namespace octet::classroom
