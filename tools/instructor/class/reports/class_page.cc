#include "tools/instructor/class/reports/class_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <functional>
#include <map>

#include "runtime/text/count_of.h"
#include "tools/instructor/class/reports/closing_list.h"
#include "tools/instructor/class/reports/page_data.h"
#include "tools/student/compare/measures.h"

namespace octet::classroom {
namespace {

using nlohmann::json;

constexpr std::size_t shown_tests = 15;

/// For link.html, where an empty name denotes our solution. `comma` separates it from the previous
/// link in a list.
json link_to(const std::string& name, const char* comma = "") {
  std::string address;
  for (const char character : name) {
    const auto byte = static_cast<unsigned char>(character);
    address += std::isalnum(byte) != 0 ? std::string{character} : fmt::format("%{:02X}", byte);
  }
  return {{"name", name}, {"address", address}, {"comma", comma}};
}

/// Returns a sentence such as "3 students: 2 final, 1 pending. The grades average 19 of 22 points."
std::string summary_of(const plan::ByStudent<GradebookEntry>& entries, int full_points) {
  std::map<Status, std::size_t, std::greater<>> counts;
  double sum = 0;
  std::size_t graded = 0;
  for (const auto& [student, entry] : entries) {
    ++counts[entry.status];
    sum += entry.points.value_or(0);
    if (entry.points) ++graded;
  }

  std::vector<std::string> groups;
  for (const auto& [status, count] : counts)
    groups.push_back(fmt::format("{} {}", count, to_text(status)));

  std::string text =
      fmt::format("{}: {}.", count_of(entries.size(), "student"), fmt::join(groups, ", "));
  if (graded == 0) return text;
  return text + fmt::format(" The grades average {:.1f} of {} points.",
                            sum / static_cast<double>(graded), full_points);
}

json waiting_section(const ClosingSection& section) {
  json items;
  for (const auto& [text, waiting] : section.items) {
    json students;
    for (const auto& [name, points] : waiting) {
      students.push_back(link_to(name, students.empty() ? "" : ", "));
      students.back()["points"] = points_text(points);
    }
    items.push_back({{"text", text}, {"students", students}});
  }
  return {{"title", section.title}, {"items", items}};
}

json grade_row(const std::string& student, const GradebookEntry& entry) {
  std::vector<std::string> reasons = {entry.rule, entry.waits_for};
  std::erase(reasons, "");

  json row = link_to(student);
  row.update({{"points", points_text(entry.points)},
              {"status", to_text(entry.status)},
              {"why", fmt::to_string(fmt::join(reasons, "; "))},
              {"scores", nullptr}});
  return row;
}

/// Returns all that the page takes from the gradebook.
json grades_data(const std::string& assignment, int full_points,
                 const plan::ByStudent<GradebookEntry>& entries) {
  const ClosingList list = closing_list(entries);
  json waiting;
  for (const ClosingSection& section : list) waiting.push_back(waiting_section(section));

  json students;
  for (const auto& [student, entry] : entries) students.push_back(grade_row(student, entry));

  return {{"assignment", assignment}, {"summary", summary_of(entries, full_points)},
          {"waiting", waiting},       {"advice", list.empty() ? "" : closing_advice(list)},
          {"students", students},     {"parts", nullptr},
          {"tests", nullptr}};
}

/// Lays out twelve bars: one for zero, one for each 10% band, and one for full marks.
json histogram(const std::vector<double>& scores, double full) {
  constexpr std::size_t width = 22;
  constexpr std::size_t max_height = 60;
  constexpr std::size_t baseline = 75;

  std::array<std::size_t, 12> counts = {};
  for (const double score : scores) {
    const double share = std::clamp(score / full, 0.0, 1.0);
    ++counts[share <= 0 ? 0 : 1 + static_cast<std::size_t>(10 * share)];
  }

  json bars;
  for (const std::size_t count : counts) {
    const std::size_t height = 1 + max_height * count / std::ranges::max(counts);
    bars.push_back({{"x", width * bars.size()},
                    {"y", baseline - height},
                    {"height", height},
                    {"count", count}});
  }
  return bars;
}

/// Summarizes scores, for example "25 points: 3 have all, 2 have some, 1 has none".
std::string tally(const std::vector<double>& scores, double full) {
  const auto all = std::ranges::count_if(scores, [&](double score) { return score >= full; });
  const auto none = std::ranges::count(scores, 0.0);
  if (all == std::ssize(scores)) return fmt::format("everyone earned all {} points", full);
  if (none == std::ssize(scores))
    return fmt::format("no one has earned any of the {} points yet", full);

  std::vector<std::string> groups;
  for (const auto& [count, what] :
       {std::pair(all, "all"), {std::ssize(scores) - all - none, "some"}, {none, "none"}}) {
    if (count > 0) groups.push_back(count_of(count, "has ", "have ") + what);
  }
  return fmt::format("{} points: {}", full, fmt::join(groups, ", "));
}

json distributions(const Class& scored) {
  json all;
  if (scored.students.empty()) return all;

  const auto add = [&](const std::string& subject, const std::string& title, double full,
                       auto&& score_of) {
    std::vector<double> scores;
    for (const GradedStudent& student : scored.students) scores.push_back(score_of(student));
    all.push_back({{"subject", subject},
                   {"title", title},
                   {"tally", tally(scores, full)},
                   {"bars", histogram(scores, full)}});
  };

  add("Grades", "", scored.stage.points(),
      [](const GradedStudent& student) { return *student.entry.points; });
  for (const lab::Part& part : scored.stage.parts) {
    add("Tests of " + part.id, part.title + (part.challenge ? " (bonus)" : ""), part.points,
        [&](const GradedStudent& student) { return student.score_of(part); });
  }
  return all;
}

json hard_test(const HardTest& test, std::size_t tested) {
  json data = failure_data(*test.result, test.example->grade());
  data.update({{"failed", test.failed},
               {"tested", tested},
               {"percent", percent_of(test.failed, tested)},
               {"not_written", test.not_written},
               {"example", link_to(test.example->student.name)}});
  return data;
}

/// For remarks.html: each student for whom `remark_on` returns a nonempty string.
json remarks(const Class& all, auto&& remark_on) {
  json table;
  for (const GradedStudent& student : all.students) {
    const std::string remark = remark_on(student);
    if (remark.empty()) continue;

    json row = link_to(student.student.name);
    row.update({{"points", points_text(student.entry.points)}, {"remark", remark}});
    table["rows"].push_back(row);
  }
  return table;
}

json similar_group(const SimilarGroup& group) {
  json members;
  for (const std::string& member : group.members)
    members.push_back(link_to(member, members.empty() ? "" : ", "));

  json matches;
  for (const Match& match : group.matches) {
    matches.push_back({{"pair", json::array({link_to(match.one), link_to(match.other, " and ")})},
                       {"percent", percent_of(match.share, 1)},
                       {"folder", match.folder},
                       {"passage", match.passage},
                       {"other_passage", match.other_passage}});
  }
  return {{"members", members}, {"matches", matches}};
}

json leaderboard(const Class& all) {
  constexpr std::size_t max_places = 5;
  const std::vector<compare::Measure> measures = compare::read_measures(all.stage);
  std::map<std::string, std::vector<std::pair<double, std::string>>> ranks;
  for (const GradedStudent& student : all.students) {
    for (const auto& [name, number] : compare::leaderboard_values(measures, student.grade())) {
      ranks[name].emplace_back(number, student.student.name);
    }
  }

  json tables;
  for (auto& [measure, rank] : ranks) {
    std::ranges::sort(rank);
    rank.resize(std::min(rank.size(), max_places));

    json places;
    for (const auto& [number, name] : rank) {
      places.push_back(link_to(name));
      places.back()["number"] = compare::number_text(number);
    }
    tables.push_back({{"measure", measure}, {"places", places}});
  }
  return tables;
}

/// For class_tests.html.
json tests_data(const Class& all, const SimilarCode& similar) {
  Class scored = all;
  std::erase_if(scored.students, std::mem_fn(&GradedStudent::is_pending));

  const std::vector<HardTest> hard = hard_tests(all);
  const auto tested = std::ranges::count_if(
      all.students, [](const GradedStudent& each) { return !each.grade().tests.empty(); });
  json shown;
  for (std::size_t i = 0; i < std::min(shown_tests, hard.size()); ++i)
    shown.push_back(hard_test(hard[i], tested));

  json groups;
  for (const SimilarGroup& group : similar.groups) groups.push_back(similar_group(group));

  const auto help = [&](const GradedStudent& each) { return reason_for_help(scored, each); };
  const auto warnings = [](const GradedStudent& each) {
    return fmt::to_string(fmt::join(each.entry.warnings, "\n"));
  };
  const auto not_compared = [&](const GradedStudent& each) {
    return similar.not_compared.at(each.student.name);
  };

  return {{"distributions", distributions(scored)},
          {"hard_tests", shown},
          {"more_tests", hard.size() - shown.size()},
          {"help", remarks(scored, help)},
          {"warnings", remarks(all, warnings)},
          {"groups", groups},
          {"small_parts", fmt::to_string(fmt::join(similar.small_parts, ", "))},
          {"not_compared", remarks(all, not_compared)},
          {"seeds", remarks(all, dependence_on_seed)},
          {"attacks", remarks(all, signs_of_attack)},
          {"leaderboard", all.has_leaderboard ? leaderboard(all) : json()}};
}

}  // namespace

std::string class_page(const Class& all, const SimilarCode& similar) {
  plan::ByStudent<GradebookEntry> entries;
  json rows;
  for (const GradedStudent& student : all.students) {
    entries[student.student.name] = student.entry;

    json row = grade_row(student.student.name, student.entry);
    for (const lab::Part& part : all.stage.parts)
      row["scores"].push_back(student.is_pending() ? "" : fmt::to_string(student.score_of(part)));
    rows.push_back(row);
  }

  json data = grades_data(all.assignment, all.stage.points(), entries);
  data.update({{"students", rows}, {"tests", tests_data(all, similar)}});
  for (const lab::Part& part : all.stage.parts) data["parts"].push_back(part.id);
  return templates.render("class.html", data);
}

std::string class_page_of_marks(const plan::Assignment& assignment,
                                const plan::ByStudent<GradebookEntry>& entries) {
  return templates.render("class.html",
                          grades_data(assignment.name, assignment.full_points(), entries));
}

}  // namespace octet::classroom
