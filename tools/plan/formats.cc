#include "tools/plan/formats.h"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <regex>

#include "runtime/count_of.h"
#include "runtime/read_file.h"
#include "runtime/utf8.h"
#include "tools/project/csv_cell.h"
#include "tools/project/files.h"

namespace octet::plan {
namespace {

std::string title_of(const Assignment& assignment) {
  return assignment.task.part.id + " " + assignment.task.part.title;
}

std::string reading_of(const Assignment& assignment) {
  return assignment.begins() ? first_reading(read_file(assignment.task.page)) : "";
}

/// Points are expected to grow with the hours.
std::string goal_of(const Assignment& assignment) {
  const lab::Part& part = assignment.task.part;
  const int points = part.points * (assignment.hours_before + assignment.hours) / part.hours;
  return fmt::format("./lab grade {} --part {} gives {} {} points", assignment.task.stage, part.id,
                     assignment.ends() ? "all" : fmt::format("about {} of", std::max(points, 1)),
                     part.points);
}

std::string details_of(const Week& week) {
  std::string text;
  for (const Assignment& assignment : week.assignments) {
    const std::filesystem::path& page = assignment.task.page;
    text += fmt::format("{}{}, {}: {}/{}\n", title_of(assignment),
                        assignment.begins() ? "" : " (continued)",
                        count_of(static_cast<std::size_t>(assignment.hours), "hour"),
                        page.parent_path().filename().string(), page.filename().string());
    if (assignment.begins()) text += fmt::format("  read  {}\n", reading_of(assignment));
    text += fmt::format("  show  {}\n", goal_of(assignment));
  }
  return text;
}

std::string calendar_date(Date date) {
  std::string text = to_string(date);
  std::erase(text, '-');
  return text;
}

std::string calendar_text(const std::string& text) {
  const std::string escaped = std::regex_replace(text, std::regex(R"([\\;,])"), "\\$&");
  return std::regex_replace(escaped, std::regex("\n"), "\\n");
}

/// Lines of a calendar have at most 75 bytes, and break only between characters.
std::string folded(std::string_view line) {
  constexpr std::size_t longest = 74;
  std::string text;
  while (line.size() > longest) {
    const std::size_t end = character_boundary(line, longest);
    text.append(line.substr(0, end)).append("\r\n ");
    line.remove_prefix(end);
  }
  return text.append(line).append("\r\n");
}

}  // namespace

std::string as_text(const std::vector<Week>& weeks) {
  std::string text;
  for (const Week& week : weeks) {
    text += fmt::format("Week {}{}\n", week.number,
                        week.first_day ? ", from " + to_string(*week.first_day) : "");
    for (const std::string& line : lab::lines_of(details_of(week))) text += "  " + line + "\n";
    text += "\n";
  }
  return text;
}

std::string as_csv(const std::vector<Week>& weeks) {
  std::string text = "week,from,part,title,hours,due,reading,goal\n";
  for (const Week& week : weeks) {
    for (const Assignment& assignment : week.assignments) {
      text += fmt::format("{},{},{},{},{},{},{},{}\n", week.number,
                          week.first_day ? to_string(*week.first_day) : "", assignment.task.part.id,
                          lab::csv_cell(assignment.task.part.title), assignment.hours,
                          assignment.ends() ? "yes" : "no", lab::csv_cell(reading_of(assignment)),
                          lab::csv_cell(goal_of(assignment)));
    }
  }
  return text;
}

std::string as_calendar(const std::vector<Week>& weeks) {
  const std::time_t now = std::time(nullptr);
  std::string text = "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Octet//lab plan//EN\r\n";
  for (const Week& week : weeks) {
    std::vector<std::string> titles;
    for (const Assignment& assignment : week.assignments) titles.push_back(title_of(assignment));
    const std::string first = calendar_date(week.first_day.value());
    const std::string summary =
        fmt::format("Octet, week {}: {}", week.number, fmt::join(titles, ", "));
    const std::string lines[] = {
        "BEGIN:VEVENT",
        fmt::format("UID:octet-week-{}", week.number),  // so a new import replaces the event
        fmt::format("DTSTAMP:{:%Y%m%dT%H%M%SZ}", fmt::gmtime(now)),
        fmt::format("SEQUENCE:{}", now / 60),  // calendars keep the highest one
        "DTSTART;VALUE=DATE:" + first,
        "DTEND;VALUE=DATE:" + calendar_date(*week.first_day + std::chrono::weeks(1)),
        "TRANSP:TRANSPARENT",  // the week is not blocked
        "SUMMARY:" + calendar_text(summary),
        "DESCRIPTION:" + calendar_text(details_of(week)),
        "END:VEVENT"};
    for (const std::string& line : lines) text += folded(line);
  }
  return text + "END:VCALENDAR\r\n";
}

std::string first_reading(const std::string& page) {
  const std::vector<std::string> lines = lab::lines_of(page);
  const auto is_entry = [](const std::string& line) { return line.starts_with("- "); };
  auto line = std::find_if(std::ranges::find(lines, "## Reading"), lines.end(), is_entry);
  if (line == lines.end()) return "";
  std::string entry = line->substr(2);
  while (++line != lines.end() && line->starts_with("  ")) entry += line->substr(1);
  entry = std::regex_replace(entry, std::regex(R"(\[([^\]]*)\]\([^)]*\))"), "$1");
  std::erase_if(entry, [](char c) { return c == '*' || c == '`'; });
  return entry;
}

}  // namespace octet::plan
