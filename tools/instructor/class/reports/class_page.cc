#include "tools/instructor/class/reports/class_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <functional>
#include <map>

#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/reports/grades_overview.h"
#include "tools/instructor/class/reports/html.h"
#include "tools/student/compare/measures.h"

namespace octet::classroom {
namespace {

constexpr std::size_t shown_tests = 15;

/// Draws twelve bars: one for zero, one for each 10% band, and one for full marks.
std::string histogram(const std::vector<double>& scores, double full) {
  constexpr int bars = 12;
  constexpr int width = 22;  // of one bar
  constexpr int height = 60;

  std::array<std::size_t, bars> columns = {};
  for (const double score : scores) {
    const double share = std::clamp(score / full, 0.0, 1.0);
    const std::size_t tenth = share >= 1 ? bars - 1 : 1 + static_cast<std::size_t>(10 * share);
    ++columns[share <= 0 ? 0 : tenth];
  }

  const double highest =
      static_cast<double>(std::max<std::size_t>(1, *std::ranges::max_element(columns)));
  std::string svg =
      fmt::format("<svg width='{}' height='{}' role='img'>", bars * width, height + 32);
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const double bar_height = height * static_cast<double>(columns[i]) / highest;
    const std::size_t x = i * width;
    svg += fmt::format("<rect class='column' x='{}' y='{:.1f}' width='{}' height='{:.1f}'/>", x + 1,
                       14 + height - bar_height, width - 3, std::max(bar_height, 1.0));
    if (columns[i] == 0) continue;
    svg += fmt::format("<text class='axis' x='{}' y='{:.1f}' text-anchor='middle'>{}</text>",
                       x + width / 2, 11 + height - bar_height, columns[i]);
  }

  return svg + fmt::format(
                   "<text class='axis' x='2' y='{0}'>none</text><text class='axis' x='{1}' "
                   "y='{0}' text-anchor='end'>all points</text></svg>",
                   height + 29, bars * width);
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

std::string distribution(const Class& all, const std::string& title, double full, auto&& score_of) {
  std::vector<double> scores;
  for (const GradedStudent& student : all.students) scores.push_back(score_of(student));
  return fmt::format("<div>{}<br><span class='quiet'>{}</span><br>{}</div>\n", title,
                     tally(scores, full), histogram(scores, full));
}

std::string distributions(const Class& all) {
  std::string html =
      distribution(all, "<b>Grades</b>", all.stage.points(),
                   [](const GradedStudent& student) { return *student.entry.points; });
  for (const lab::Part& part : all.stage.parts) {
    const std::string title =
        fmt::format("<b>Tests of {}</b> {}{}", part.id, xml_escaped(part.title),
                    part.challenge ? " (bonus)" : "");
    html += distribution(all, title, part.points,
                         [&](const GradedStudent& student) { return student.score_of(part); });
  }
  return "<h2>Points</h2><div class='cards'>\n" + html + "</div>\n";
}

std::string hard_test(const Class& all, const HardTest& test) {
  const std::size_t graded = all.students.size();
  const std::string also =
      test.not_written == 0 ? "" : fmt::format(", not written by {}", test.not_written);
  return fmt::format(
      "<details><summary>{} <b>{}</b> <span class='quiet'>{} of {} fail{}</span><br>{}</summary>"
      "<p>For example {}:</p>{}</details>\n",
      share_bar(static_cast<double>(test.failed) / static_cast<double>(graded)),
      xml_escaped(test.result->name), test.failed, graded, also, xml_escaped(test.result->claim),
      link_to(test.example->student.name), failure_html(*test.result, test.example->grade()));
}

std::string hard_tests_of(const Class& all) {
  const std::vector<HardTest> tests = hard_tests(all);
  if (tests.empty()) return {};

  std::string html = "<h2>Hard tests</h2>\n";
  for (std::size_t i = 0; i < std::min(shown_tests, tests.size()); ++i)
    html += hard_test(all, tests[i]);

  if (tests.size() <= shown_tests) return html;
  return html +
         fmt::format("<p class='quiet'>{} more tests fail</p>\n", tests.size() - shown_tests);
}

/// Renders a section that lists each student for whom `remark_on` returns a nonempty string.
std::string remarks_table(const Class& all, const std::string& title, const std::string& note,
                          auto&& remark_on) {
  std::string rows;
  for (const GradedStudent& student : all.students) {
    const std::string remark = remark_on(student);
    if (remark.empty()) continue;
    rows += fmt::format(
        "<tr><td>{}<td class='number'>{}<td class='lines'>{}\n", link_to(student.student.name),
        student.is_pending() ? "" : fmt::to_string(*student.entry.points), xml_escaped(remark));
  }

  if (rows.empty()) return {};
  return fmt::format("<h2>{}</h2><p>{}</p><table>{}</table>\n", title, note, rows);
}

std::string similar_groups(const SimilarCode& similar) {
  std::string html = "<h2>Similar code</h2><p>";
  html += similar.groups.empty()
              ? "We found none.\n"
              : "Each student shares most of a part, or a long passage, with another member of the "
                "group, ignoring names, formatting and released code. This can happen by chance, "
                "so review the code before drawing conclusions.\n";

  if (!similar.small_parts.empty()) {
    html += fmt::format(
        "<p>These parts are too small to tell an edited copy from independent work, so we list "
        "only close copies: {}.\n",
        fmt::join(similar.small_parts, ", "));
  }

  for (const SimilarGroup& group : similar.groups) {
    std::vector<std::string> links;
    for (const std::string& member : group.members) links.push_back(link_to(member));
    html += fmt::format("<h3>{}</h3>\n", fmt::join(links, ", "));
    for (const Match& match : group.matches) {
      html += fmt::format(
          "<details><summary>{} {} and {}: {:.0f}% of the shorter one in {}/</summary>The longest "
          "common passage:<div class='columns'><pre>{}</pre><pre>{}</pre></div></details>\n",
          share_bar(match.share), link_to(match.one), link_to(match.other), 100 * match.share,
          match.folder, xml_escaped(match.passage), xml_escaped(match.other_passage));
    }
  }
  return html;
}

std::string score_table(const Class& all) {
  std::string html = "<h2>All students</h2><table><tr>" + grade_titles();
  for (const lab::Part& part : all.stage.parts) html += "<th class='number'>Tests of " + part.id;

  for (const GradedStudent& student : all.students) {
    html += "\n<tr>" + grade_cells(student.student.name, student.entry);
    for (const lab::Part& part : all.stage.parts) {
      html += "<td class='number'>";
      if (!student.is_pending()) html += fmt::to_string(student.score_of(part));
    }
  }
  return html + "</table>\n";
}

std::string leaderboard(const Class& all) {
  constexpr std::size_t places = 5;
  const std::vector<compare::Measure> measures = compare::read_measures(all.stage);
  std::map<std::string, std::vector<std::pair<double, std::string>>> ranks;
  for (const GradedStudent& student : all.students) {
    for (const auto& [name, number] : compare::leaderboard_values(measures, student.grade())) {
      ranks[name].emplace_back(number, student.student.name);
    }
  }
  if (ranks.empty()) return {};

  std::string html =
      "<h2>Leaderboard</h2><p>Only solutions with full marks on the part are ranked. Lower is "
      "better.</p><div class='cards'>";
  for (auto& [measure, rank] : ranks) {
    std::ranges::sort(rank);
    rank.resize(std::min(rank.size(), places));
    html += fmt::format("\n<div><b>{}</b><table>", xml_escaped(measure));
    for (const auto& [number, name] : rank) {
      html += fmt::format("<tr><td>{}<td class='number'>{}", link_to(name),
                          compare::number_text(number));
    }
    html += "</table></div>";
  }
  return html + "</div>\n";
}

}  // namespace

std::string class_page(const Class& all, const SimilarCode& similar) {
  Class scored = all;
  std::erase_if(scored.students, std::mem_fn(&GradedStudent::is_pending));
  plan::ByStudent<GradebookEntry> entries;
  for (const GradedStudent& student : all.students) entries[student.student.name] = student.entry;

  std::string html = grades_overview(all.assignment, all.stage.points(), entries);
  if (!scored.students.empty()) html += distributions(scored);
  html += hard_tests_of(all);
  html += remarks_table(scored, "Who needs help",
                        "Students whose code could not be graded, or who appear to be stuck.",
                        [&](const GradedStudent& each) { return reason_for_help(scored, each); });
  html += remarks_table(all, "Warnings", "From the gradebook.", [](const GradedStudent& each) {
    return fmt::format("{}", fmt::join(each.entry.warnings, "\n"));
  });

  html += similar_groups(similar);
  html += remarks_table(
      all, "Not compared", "This code was not checked for similarity, so review it yourself.",
      [&](const GradedStudent& each) { return similar.not_compared.at(each.student.name); });
  html += remarks_table(
      all, "Scores that depend on the seed",
      "These solutions pass some tests only with certain seeds. Grades use the first seed.",
      dependence_on_seed);
  html += remarks_table(all, "Signs of an attack",
                        "This code does things that no exercise requires. Honest code can trigger "
                        "these warnings too, and they don't affect grades.",
                        signs_of_attack);

  if (all.has_leaderboard) html += leaderboard(all);
  return page(all.assignment + ", class report", html + score_table(all));
}

std::string class_page_of_marks(const plan::Assignment& assignment,
                                const plan::ByStudent<GradebookEntry>& entries) {
  std::string html = grades_overview(assignment.name, assignment.full_points(), entries);
  html += "<h2>All students</h2><table><tr>" + grade_titles();
  for (const auto& [student, entry] : entries) html += "\n<tr>" + grade_cells(student, entry);
  return page(assignment.name + ", class report", html + "</table>\n");
}

}  // namespace octet::classroom
