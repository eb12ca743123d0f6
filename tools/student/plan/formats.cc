#include "tools/student/plan/formats.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <format>
#include <regex>

#include "runtime/random.h"
#include "runtime/text/count_of.h"
#include "runtime/text/utf8.h"
#include "tools/shared/files/csv_cell.h"
#include "tools/shared/files/files.h"
#include "tools/shared/lessons/lesson.h"

namespace octet::plan {
namespace {

std::string title_of(const Portion& portion) {
  return portion.task.part.id + " " + portion.task.part.title;
}

std::string reading_of(const Portion& portion) {
  if (!portion.begins()) return "";
  static const std::regex markup(R"(^- |[*`]|\n *( )|\n)");
  const lab::Page lesson = lab::load_lesson(portion.task.page.parent_path());
  return std::regex_replace(lesson.first_reading(), markup, "$1");
}

/// Describes the score to reach by the end of the week, assuming that points grow in proportion to
/// the hours spent.
std::string goal_of(const Portion& portion) {
  const lab::Part& part = portion.task.part;
  const int points = part.points * (portion.hours_before + portion.hours) / part.hours;
  return fmt::format("./lab grade {} gives {} {} points", part.id,
                     portion.ends() ? "all" : fmt::format("about {} of", std::max(points, 1)),
                     part.points);
}

std::string details_of(const Week& week) {
  if (week.portions.empty()) return "Break\n";
  std::string text;

  for (const Portion& portion : week.portions) {
    const auto stage = portion.task.page.parent_path().parent_path().parent_path();
    text +=
        fmt::format("{}{}, {}: {}/{}\n", title_of(portion), portion.begins() ? "" : " (continued)",
                    count_of(static_cast<std::size_t>(portion.hours), "hour"),
                    stage.filename().string(), portion.task.part.page());
    if (portion.begins()) text += fmt::format("  read  {}\n", reading_of(portion));
    text += fmt::format("  show  {}\n", goal_of(portion));
    if (portion.ends() && !portion.task.due.empty()) text += "  due   " + portion.task.due + "\n";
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

/// Folds a line at iCalendar's limit of 75 bytes without splitting a UTF-8 character.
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
    for (const Portion& portion : week.portions) {
      const std::string due = portion.task.due.empty() ? "yes" : portion.task.due;
      text += fmt::format("{},{},{},{},{},{},{},{}\n", week.number,
                          week.first_day ? to_string(*week.first_day) : "", portion.task.part.id,
                          lab::csv_cell(portion.task.part.title), portion.hours,
                          portion.ends() ? due : "no", lab::csv_cell(reading_of(portion)),
                          lab::csv_cell(goal_of(portion)));
    }
  }
  return text;
}

std::string as_calendar(const std::vector<Week>& weeks, const std::filesystem::path& tree) {
  const std::time_t now = std::time(nullptr);
  const std::uint64_t course = mix(0, tree.string());

  std::string text = "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Octet//lab plan//EN\r\n";
  for (const Week& week : weeks) {
    std::vector<std::string> titles;
    for (const Portion& portion : week.portions) titles.push_back(title_of(portion));
    if (titles.empty()) titles = {"break"};

    const std::string first = calendar_date(week.first_day.value());
    const std::string summary =
        fmt::format("Octet, week {}: {}", week.number, fmt::join(titles, ", "));
    const std::string lines[] = {
        "BEGIN:VEVENT",
        fmt::format("UID:octet-{:x}-week-{}", course, week.number),
        std::format("DTSTAMP:{:%Y%m%dT%H%M%SZ}",
                    std::chrono::sys_seconds(std::chrono::seconds(now))),
        fmt::format("SEQUENCE:{}", now / 60),  // calendars keep the highest SEQUENCE
        "DTSTART;VALUE=DATE:" + first,
        "DTEND;VALUE=DATE:" + calendar_date(*week.first_day + std::chrono::weeks(1)),
        "TRANSP:TRANSPARENT",  // don't mark the week as busy
        "SUMMARY:" + calendar_text(summary),
        "DESCRIPTION:" + calendar_text(details_of(week)),
        "END:VEVENT"};
    for (const std::string& line : lines) text += folded(line);
  }
  return text + "END:VCALENDAR\r\n";
}

}  // namespace octet::plan
