#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <charconv>
#include <regex>

#include "tools/shared/files/text_file.h"
#include "tools/shared/files/yaml_value.h"
#include "tools/shared/project/parts.h"
#include "tools/student/plan/course.h"

namespace octet::plan {
namespace {

using lab::YamlValue;

using Stages = std::vector<lab::StageFolder>;

constexpr std::size_t hash_digits = 40;
constexpr std::size_t max_name_length = 64;

/// A plan has a row for each week, so a mistyped year must not reach it.
void check_year(const YamlValue& value, Date day) {
  constexpr int first = 2000;
  constexpr int last = 2200;
  const int year = static_cast<int>(std::chrono::year_month_day(day).year());
  if (year >= first && year <= last) return;
  value.fail(fmt::format("this date is outside the limit of the years {} to {}", first, last));
}

Date read_day(const YamlValue& value) {
  const std::optional<Date> day = read_date(value.text());
  if (!day) value.must_be("a date, such as 2027-02-01");
  check_year(value, *day);
  return *day;
}

Timestamp read_due(const YamlValue& value, const TimeZone& zone, Timestamp earliest,
                   const char* what_is_earliest) {
  const std::optional<Timestamp> due = zone.read(value.text());
  if (!due) value.must_be("a date, such as 2027-02-14 or 2027-02-14 18:00 +0100");
  check_year(value, zone.date_of(*due));
  if (*due < earliest) value.fail(fmt::format("this date is before {}", what_is_earliest));
  return *due;
}

/// Reads a number that may have a percent sign.
template <class Number>
Number read_percent(const YamlValue& value, Number max) {
  static const std::regex percentage(R"(([\d.]+) *%)");
  const std::string text = value.text();
  std::smatch found;
  if (!std::regex_match(text, found, percentage)) return value.number(max);

  const std::string digits = found[1];
  const char* const end = digits.data() + digits.size();
  Number number = 0;
  const auto [rest, error] = std::from_chars(digits.data(), end, number);
  return error == std::errc() && rest == end && number <= max ? number : value.number(max);
}

double read_penalty(const YamlValue& value) {
  const double percent = read_percent(value, 100.0);
  if (percent == 0 || percent >= 1 || value.text().ends_with('%')) return percent;
  value.fail(fmt::format("a penalty of {0:g} is ambiguous; write either {1:g}% or {0:g}%", percent,
                         100 * percent));
}

std::vector<Team> read_teams(const YamlValue& list) {
  std::vector<Team> teams;
  Names all;
  for (const YamlValue& members : list.list()) {
    Team& team = teams.emplace_back();
    for (const YamlValue& member : members.list()) {
      const std::string name = member.text();
      if (name.contains('/')) member.fail("a student's name cannot have a slash");
      if (!all.insert(name).second) member.fail(name + " is in a team already");
      team.insert(name);
    }
  }
  return teams;
}

/// Returns the stage restricted to the parts in `list`, where `taken` holds the parts of earlier
/// assignments.
lab::StageFolder read_parts(const YamlValue& list, const Stages& stages,
                            std::vector<std::string> taken) {
  std::vector<std::string> words;
  for (const YamlValue& word : list.list()) words.push_back(word.text());
  if (words.empty()) list.must_be("a list of parts, such as [1a, 1b]");

  std::vector<Task> tasks;
  try {
    tasks = named_tasks(stages, words);
  } catch (const lab::UsageError& error) {
    list.fail(error.what());
  }

  const int number = tasks.front().stage;
  std::vector<lab::Part> parts;
  for (const Task& task : tasks) {
    const lab::Part& part = task.part;
    if (task.stage != number)
      list.fail("these parts belong to different stages; make an assignment for each");
    if (std::ranges::contains(taken, part.id)) list.fail(part.id + " is assigned already");
    for (const std::string& id : part.needs) {
      // A prerequisite from an earlier stage need not be assigned, because our solution can stand
      // in for it. We leave it to ./lab release to verify that.
      if (std::stoi(id) < number || std::ranges::contains(taken, id)) continue;
      list.fail(fmt::format("{} needs {}; add it here, or to an earlier assignment", part.id, id));
    }
    taken.push_back(part.id);
    parts.push_back(part);
  }

  if (std::ranges::all_of(parts, &lab::Part::challenge)) {
    list.fail(
        fmt::format("these parts are challenges, which give only a bonus; add a regular part, or "
                    "delete CHALLENGE from the declaration of {} in its stage's CMakeLists.txt",
                    parts.front().id));
  }
  return lab::with_only(*std::ranges::find(stages, number, &lab::StageFolder::number), parts);
}

std::string read_hidden(const YamlValue& value, const lab::StageFolder& stage) {
  std::string word = value.text();
  if (word.ends_with(".cc")) return word;  // ./lab release checks that the file exists
  const std::string pattern = word.substr(0, word.find('.'));
  for (const lab::Part& part : stage.parts) {
    const auto fits = [&](const auto& suite) {
      return fnmatch(pattern.c_str(), suite.c_str(), 0) == 0;
    };
    if (word == part.id || std::ranges::any_of(part.suites, fits)) return word;
  }
  value.fail(fmt::format("this assignment has no part or test {}; ./lab grade {} --list shows all",
                         word, stage.number));
}

Correction read_correction(const std::string& student, const YamlValue& value, double max) {
  if (value.entries({"points", "late_days", "reason"}).size() < 2) {
    value.fail("a correction needs a reason, and points or late_days");
  }
  Correction correction{
      .reason = value.at("reason").text(), .where = value.where(), .student = student};
  if (const auto points = value.find("points")) correction.points = points->number(max);
  if (const auto days = value.find("late_days"))
    correction.late_days = days->number(max_days_in_term);
  return correction;
}

/// Tells the kinds apart by their keys, and rejects any keys that don't apply.
AssignmentKind read_kind(const YamlValue& value) {
  if (value.find("exam")) {
    value.entries({"name", "exam", "due", "weight", "extensions", "corrections", "excused"});
    return AssignmentKind::exam;
  }
  if (value.find("points") && !value.find("parts")) {
    value.entries(
        {"name", "points", "due", "weight", "teams", "extensions", "corrections", "excused"});
    return AssignmentKind::by_hand;
  }
  value.entries({"name", "parts", "due", "weight", "hidden", "teams", "extensions", "corrections",
                 "excused", "accepted"});
  return AssignmentKind::lab;
}

/// Reads what the assignment consists of, according to its kind.
void read_contents(const YamlValue& value, const Course& course, const Stages& stages,
                   Assignment& assignment) {
  constexpr int max_points = 1000;
  if (assignment.kind == AssignmentKind::lab) {
    assignment.stage = read_parts(value.at("parts"), stages, course.parts());
  } else if (assignment.kind == AssignmentKind::exam) {
    assignment.points = exam_points;
    assignment.exam_key =
        std::filesystem::absolute(course.file).parent_path() / value.at("exam").text();
  } else {
    assignment.points = value.at("points").number(max_points);
    if (assignment.points == 0) value.at("points").must_be("at least 1");
  }
}

/// `course` must already contain the earlier assignments.
Assignment read_assignment(const YamlValue& value, const Course& course, const Stages& stages) {
  const AssignmentKind kind = read_kind(value);
  const YamlValue name = value.at("name");
  if (name.text().size() > max_name_length)
    name.fail(fmt::format("this name exceeds the limit of {} characters", max_name_length));
  static const std::regex word(R"(([A-Za-z]|[^\x00-\x7f])([\w-]|[^\x00-\x7f])*)");
  if (!std::regex_match(name.text(), word)) {
    name.must_be("one word that begins with a letter, such as raft-1");
  }
  if (std::ranges::contains(course.assignments, name.text(), &Assignment::name)) {
    name.fail("an earlier assignment has this name");
  }

  const TimeZone zone = course.zone.value_or(TimeZone());
  Assignment assignment{
      .name = name.text(),
      .due = course.assignments.empty()
                 ? read_due(value.at("due"), zone, course.start, "the start")
                 : read_due(value.at("due"), zone, course.assignments.back().due,
                            "the previous deadline; list the assignments by date"),
      .zone = zone,
      .weight = read_percent(value.at("weight"), 1000.0),
      .kind = kind};
  read_contents(value, course, stages, assignment);

  for (const YamlValue& word : value.or_empty("hidden").list()) {
    assignment.hidden.push_back(read_hidden(word, assignment.stage));
  }
  for (const auto& [student, due] : value.or_empty("extensions").entries()) {
    assignment.extensions[student] = {read_due(due, zone, assignment.due, "the deadline"),
                                      due.where()};
  }
  for (const auto& [student, correction] : value.or_empty("corrections").entries()) {
    assignment.corrections[student] = read_correction(student, correction, assignment.max_points());
  }
  for (const YamlValue& student : value.or_empty("excused").list())
    assignment.excused[student.text()] = {student.where()};
  for (const YamlValue& hash : value.or_empty("accepted").list()) {
    if (hash.text().size() != hash_digits)
      hash.must_be("a full hash, as ./lab grade-class prints it");
    assignment.accepted.insert(hash.text());
  }
  return assignment;
}

}  // namespace

Course read_course(const std::filesystem::path& file, const Stages& stages) {
  const YamlValue top = YamlValue::load(file);
  top.entries({"start", "timezone", "assignments", "late", "teams", "dropped", "hints",
               "leaderboard", "tutor_instructions", "safety_cap", "breaks", "hand_in", "roster",
               "repositories", "results", "releases"});

  Course course{.file = file, .start = read_day(top.at("start")), .text = lab::read_text(file)};
  for (const YamlValue& day : top.or_empty("breaks").list()) course.breaks.push_back(read_day(day));
  if (const auto value = top.find("hand_in")) course.hand_in = value->text();
  if (const auto value = top.find("timezone")) {
    course.zone = TimeZone::named(value->text());
    if (!course.zone)
      value->must_be("AoE, UTC, or a zone that the package tzdata installs, such as Europe/Berlin");
  }

  const auto path_of = [&](const char* key) {
    const std::optional<YamlValue> value = top.find(key);
    return value ? file.parent_path() / value->text() : std::filesystem::path();
  };
  course.roster = path_of("roster");
  course.repositories = path_of("repositories");
  course.results = path_of("results");
  course.releases = top.find("releases") ? path_of("releases") : file.parent_path() / "../course";

  for (const YamlValue& name : top.or_empty("dropped").list()) course.dropped.insert(name.text());
  if (const auto value = top.find("hints")) course.hints = value->flag();
  if (const auto value = top.find("leaderboard")) course.leaderboard = value->flag();
  if (const auto value = top.find("tutor_instructions")) course.tutor_instructions = value->flag();
  if (const auto value = top.find("safety_cap")) course.safety_cap = read_percent(*value, 100);

  int max_late_days = 0;
  if (const auto late = top.find("late")) {
    late->entries({"max_days", "free_days", "penalty"});
    max_late_days = late->at("max_days").number(30);
    course.free_late_days = late->at("free_days").number(max_days_in_term);
    course.late_penalty = read_penalty(late->at("penalty"));
  }

  const std::vector<Team> teams = read_teams(top.or_empty("teams"));
  for (const YamlValue& value : top.at("assignments").list()) {
    Assignment assignment = read_assignment(value, course, stages);
    if (assignment.kind != AssignmentKind::exam) assignment.max_late_days = max_late_days;

    // Work that is graded by hand, such as an oral check, is individual unless it has teams itself.
    if (assignment.kind == AssignmentKind::lab) assignment.teams = teams;
    if (const auto own = value.find("teams")) assignment.teams = read_teams(*own);
    assignment.teams_where = value.find("teams").value_or(top.or_empty("teams")).where();
    course.assignments.push_back(std::move(assignment));
  }

  if (course.parts().empty())
    top.at("assignments").must_be("a list of at least one assignment with parts");
  return course;
}

}  // namespace octet::plan
