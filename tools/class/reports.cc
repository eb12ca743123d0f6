#include "tools/class/reports.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "runtime/count_of.h"
#include "tools/class/class_page.h"
#include "tools/class/student_page.h"
#include "tools/class/tables.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

/// The results folder keeps students/NAME.json for each student. So after a run for a few students,
/// the tables and pages still have the whole class.
using Record = lab::Grade;

void save(const std::string& student, const Record& record, const ResultsFolder& results) {
  // A student's file may have bytes that are not UTF-8.
  const auto replace = Record::error_handler_t::replace;
  results.write("students/" + student + ".json", record.dump(1, ' ', false, replace) + '\n');
}

Record record_of(const GradedStudent& graded) {
  const Attempt& last = graded.student.attempts.back();
  Record files = Record::object();
  for (const std::string& file : last.own) files[file] = last.files.at(file);
  return {{"grades", graded.grades},
          {"files", files},
          {"remarks", last.remarks},
          {"signs", last.signs}};
}

GradedStudent graded_from(const std::string& student, const Record& record) {
  Attempt last{
      .files = record.at("files"), .remarks = record.at("remarks"), .signs = record.at("signs")};
  for (const auto& [file, text] : last.files) last.own.insert(file);
  return {.student = {.name = student, .attempts = {last}}, .grades = record.at("grades")};
}

void save_records(const Class& all, const ResultsFolder& results) {
  for (const GradedStudent& graded : all.students)
    save(graded.student.name, record_of(graded), results);
  for (const UngradedStudent& student : all.ungraded) {
    save(student.name, {{"reason", student.reason}}, results);
  }
}

/// Adds the students of earlier runs who are not in `all`. Returns their number.
std::size_t add_recorded(Class& all, const ResultsFolder& results) {
  std::set<std::string> present;
  for (const GradedStudent& graded : all.students) present.insert(graded.student.name);
  for (const UngradedStudent& student : all.ungraded) present.insert(student.name);
  std::size_t added = 0;
  for (const fs::directory_entry& file : fs::directory_iterator(results.path() / "students")) {
    const std::string student = file.path().stem();
    if (file.path().extension() != ".json" || present.contains(student)) continue;
    const std::string text = results.read(file.path().lexically_relative(results.path()));
    const Record record = Record::parse(text, nullptr, /*allow_exceptions=*/false);
    if (!record.is_object()) continue;
    ++added;
    if (record.contains("reason")) {
      all.ungraded.push_back({student, record.at("reason")});
    } else {
      all.students.push_back(graded_from(student, record));
    }
  }
  std::ranges::sort(all.students, {},
                    [](const GradedStudent& graded) { return graded.student.name; });
  std::ranges::sort(all.ungraded, {}, &UngradedStudent::name);
  return added;
}

/// Writes the tables of the platforms that are asked for, and those that the folder already has.
/// Otherwise, somebody could import old grades. Returns their files.
std::vector<std::string> write_for_platforms(const Class& all, const ResultsFolder& results,
                                             const std::vector<std::string>& formats) {
  std::vector<std::string> files;
  for (const auto& [platform, table] : tables_for_platforms()) {
    const std::string file = platform + ".csv";
    if (std::ranges::count(formats, platform) == 0 && results.read(file).empty()) continue;
    results.write(file, table(all));
    files.push_back(file);
  }
  return files;
}

}  // namespace

void write_reports(Class all, const ResultsFolder& results,
                   const std::vector<std::string>& formats) {
  const std::string folder = std::filesystem::proximate(results.path());
  save_records(all, results);
  if (const std::size_t earlier = add_recorded(all, results); earlier > 0) {
    fmt::print("with {} of earlier runs; to leave one out, delete {}/students/NAME.*\n",
               count_of(earlier, "student"), folder);
  }
  for (const std::string& change : changed_scores(all, results.read("results.csv"))) {
    fmt::print("{}\n", change);
  }
  results.write("results.csv", results_table(all));
  for (const GradedStudent& student : all.students) {
    results.write("students/" + student.student.name + ".html", student_page(all, student));
  }
  results.write("class.html", class_page(all, find_similar_pairs(all)));
  fmt::print("{0}/class.html\n{0}/results.csv\n", folder);
  for (const std::string& file : write_for_platforms(all, results, formats)) {
    fmt::print("{}/{}\n", folder, file);
  }
}

}  // namespace octet::classroom
