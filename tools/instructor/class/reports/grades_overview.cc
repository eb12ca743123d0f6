#include "tools/instructor/class/reports/grades_overview.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/reports/closing_list.h"
#include "tools/instructor/class/reports/html.h"

namespace octet::classroom {
namespace {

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

std::string as_html(const ClosingSection& section) {
  std::string html = fmt::format("<h3>{}</h3><table class='waiting'>", xml_escaped(section.title));
  for (const ClosingItem& item : section.items) {
    std::vector<std::string> links;
    for (const auto& [name, points] : item.students)
      links.push_back(points ? fmt::format("{} ({})", link_to(name), *points) : link_to(name));
    html += fmt::format("\n<tr><td>{}<td>{}", fmt::join(links, ", "), xml_escaped(item.text));
  }
  return html + "</table>\n";
}

}  // namespace

std::string grades_overview(const std::string& assignment, int full_points,
                            const plan::ByStudent<GradebookEntry>& entries) {
  std::string html = fmt::format("<h1>{}</h1><p class='total'>{}\n", xml_escaped(assignment),
                                 summary_of(entries, full_points));

  const ClosingList list = closing_list(entries);
  if (list.empty()) return html + "<p>No grade waits for you.\n";

  html += "<h2>These grades wait for you</h2><p>" + xml_escaped(closing_advice(list)) + "\n";
  for (const ClosingSection& section : list) html += as_html(section);
  return html;
}

std::string grade_titles() {
  return "<th>Student<th class='number'>Grade<th>Status<th>Why";
}

std::string grade_cells(const std::string& student, const GradebookEntry& entry) {
  std::vector<std::string> reasons = {entry.rule, entry.waits_for};
  std::erase(reasons, "");
  return fmt::format("<td>{}<td class='number'><b>{}</b><td>{}<td class='quiet'>{}",
                     link_to(student), entry.points ? fmt::to_string(*entry.points) : "",
                     to_text(entry.status),
                     xml_escaped(fmt::format("{}", fmt::join(reasons, "; "))));
}

}  // namespace octet::classroom
