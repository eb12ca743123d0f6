#include "tools/class/tables.h"

#include <fmt/format.h>

#include <regex>

#include "runtime/version.h"
#include "tools/project/csv_cell.h"

namespace octet::classroom {
namespace {

using lab::csv_cell;

std::string one_line(std::string text) {
  while (text.ends_with('\n')) text.pop_back();
  for (std::size_t at = 0; (at = text.find('\n', at)) != std::string::npos;)
    text.replace(at, 1, "; ");
  return text;
}

/// A student as platforms know one. They have a number for "leeann (12345)".
struct Identity {
  std::string name;
  std::string number = {};
  std::string mail = {};
};

Identity identity_of(const GradedStudent& student) {
  static const std::regex numbered(R"((.+) \((\d+)\))");
  const std::string& name = student.student.name;
  std::smatch found;
  if (std::regex_match(name, found, numbered)) return {csv_cell(found.str(1)), found.str(2)};
  return {csv_cell(name), "", name.find('@') == std::string::npos ? "" : csv_cell(name)};
}

std::string title_of(const lab::StageFolder& stage) {
  return fmt::format("Stage {}: {}", stage.number, stage.name);
}

}  // namespace

std::string results_table(const Class& all) {
  std::string text = "student,total,bonus";
  for (const lab::Part& part : all.stage.parts) text += "," + part.id;
  text += ",version,attempts,seed,seconds,problem,remarks,other seeds,signs of an attack\n";
  for (const GradedStudent& student : all.students) {
    const lab::Grade& grade = student.grade();
    text +=
        fmt::format("{},{},{}", csv_cell(student.student.name), student.score(), student.bonus());
    for (const lab::Part& part : all.stage.parts)
      text += fmt::format(",{}", student.score_of(part));
    text += fmt::format(
        ",{},{},{},{:.0f},{},{},{},{}\n", octet_version, student.grades.size(),
        grade.value("first_seed", 1), grade.value("seconds", 0.0), csv_cell(student.problem()),
        csv_cell(one_line(student.student.attempts.back().remarks)),
        csv_cell(dependence_on_seed(student)), csv_cell(one_line(signs_of_attack(student))));
  }
  const std::string no_points(all.stage.parts.size() + 7, ',');
  for (const UngradedStudent& student : all.ungraded) {
    text += csv_cell(student.name) + no_points + csv_cell(student.reason) + ",,,\n";
  }
  return text;
}

std::vector<std::string> changed_scores(const Class& all, const std::string& earlier) {
  std::vector<std::string> changes;
  for (const GradedStudent& student : all.students) {
    const std::string name = "\n" + csv_cell(student.student.name) + ",";
    const std::size_t row = earlier.find(name);
    if (row == std::string::npos) continue;
    const std::size_t total = row + name.size();
    const std::string before = earlier.substr(total, earlier.find(',', total) - total);
    const std::string now = fmt::format("{}", student.score());
    if (before.empty() || before == now) continue;
    changes.push_back(
        fmt::format("{}: {} points, and {} before", student.student.name, now, before));
  }
  return changes;
}

std::string canvas_table(const Class& all) {
  std::string text = fmt::format("Student,ID,SIS User ID,SIS Login ID,Section,{}\n",
                                 csv_cell(title_of(all.stage)));
  for (const GradedStudent& student : all.students) {
    const auto [name, number, mail] = identity_of(student);
    text += fmt::format("{},{},,{},,{}\n", name, number, number.empty() ? name : "",
                        student.score() + student.bonus());
  }
  return text;
}

std::string gradescope_table(const Class& all) {
  const std::string title = title_of(all.stage);
  std::string text = fmt::format("First Name,Last Name,SID,Email,{},{}\n", csv_cell(title),
                                 csv_cell(title + " - Max Points"));
  for (const GradedStudent& student : all.students) {
    const auto [name, number, mail] = identity_of(student);
    text += fmt::format("{},,{},{},{},{}\n", name, mail.empty() ? name : "", mail,
                        student.score() + student.bonus(), lab::full_marks(student.grade()));
  }
  return text;
}

std::string moodle_table(const Class& all) {
  std::string text = "Identifier,Full name,Email address,Grade,Last modified (grade)\n";
  for (const GradedStudent& student : all.students) {
    const auto [name, number, mail] = identity_of(student);
    text += fmt::format("{},{},{},{},\n", number.empty() ? "" : "Participant " + number, name, mail,
                        student.score() + student.bonus());
  }
  return text;
}

const std::map<std::string, std::string (*)(const Class&)>& tables_for_platforms() {
  static const std::map<std::string, std::string (*)(const Class&)> all = {
      {"canvas", canvas_table}, {"gradescope", gradescope_table}, {"moodle", moodle_table}};
  return all;
}

}  // namespace octet::classroom
