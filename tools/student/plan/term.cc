#include "tools/student/plan/term.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace octet::plan {
namespace {

struct Draft {
  std::vector<Task> tasks = {};
  Date due = {};
};

/// Whether the task can join the draft. Parts count by their points within an assignment, so they
/// must award similar points per hour if every hour is to be worth about the same.
bool fits(const Draft& draft, const Task& task) {
  constexpr int max_hours = 20;
  constexpr double max_ratio = 1.5;
  if (task.stage != draft.tasks.front().stage) return false;
  if (task.part.challenge || draft.tasks.front().part.challenge)
    return true;  // a bonus can't stand alone

  const auto is_similar = [&](const Task& other) {
    const double ratio =
        1.0 * task.part.points * other.part.hours / (other.part.points * task.part.hours);
    return std::max(ratio, 1 / ratio) <= max_ratio;
  };
  return hours_of(draft.tasks) + task.part.hours <= max_hours &&
         std::ranges::all_of(draft.tasks, is_similar);
}

std::vector<Draft> draft_assignments(const std::vector<Week>& weeks) {
  std::vector<Draft> drafts;
  for (const Week& week : weeks) {
    for (const Portion& portion : week.portions) {
      if (!portion.ends()) continue;
      if (drafts.empty() || !fits(drafts.back(), portion.task)) drafts.emplace_back();
      drafts.back().tasks.push_back(portion.task);
      drafts.back().due = week.first_day.value() + std::chrono::days(6);
    }
  }
  return drafts;
}

/// Returns a commented-out assignment for the week after the last lab.
std::string supervised_work(const std::vector<Draft>& drafts) {
  constexpr double share = 0.4;
  int labs = 0;
  for (const Draft& draft : drafts) labs += hours_of(draft.tasks);

  return fmt::format(
      "\n  # The last week is free for an oral check or an exam (docs/teach/exams.md). Uncomment "
      "the\n"
      "  # next line to make it worth {:.0f}% of the total.\n"
      "  # - {{name: oral, points: 12, due: {}, weight: {:.0f}}}\n",
      100 * share, to_string(drafts.back().due + std::chrono::weeks(1)),
      labs * share / (1 - share));
}

}  // namespace

std::string as_course_file(const std::vector<Week>& weeks, const std::string& example) {
  std::vector<std::string> breaks;
  for (const Week& week : weeks) {
    if (week.portions.empty()) breaks.push_back(to_string(week.first_day.value()));
  }

  std::string text =
      fmt::format("{}\nstart: {}\nbreaks: [{}]  # a day in each week without work\nassignments:\n",
                  example.substr(0, example.find("\nstart: ")),
                  to_string(weeks.front().first_day.value()), fmt::join(breaks, ", "));

  const std::vector<Draft> drafts = draft_assignments(weeks);
  for (const Draft& draft : drafts) {
    const Task& first = draft.tasks.front();
    const auto in_stage = std::ranges::count_if(
        drafts, [&](const Draft& each) { return each.tasks.front().stage == first.stage; });
    std::vector<std::string> ids;
    for (const Task& task : draft.tasks) ids.push_back(task.part.id);
    text += fmt::format("  - name: {}\n    parts: [{}]\n    due: {}\n    weight: {}\n",
                        in_stage == 1 ? first.stage_name : first.part.folder, fmt::join(ids, ", "),
                        to_string(draft.due), hours_of(draft.tasks));
  }
  return text + supervised_work(drafts);
}

std::vector<Task> tasks_of(const Course& course, const std::vector<lab::StageFolder>& stages) {
  std::vector<Task> tasks;
  for (const Assignment& assignment : course.assignments) {
    if (assignment.kind != AssignmentKind::lab) continue;
    for (Task& task : named_tasks(stages, lab::ids_of(assignment.stage.parts))) {
      task.due = assignment.zone.to_text(assignment.due);
      tasks.push_back(std::move(task));
    }
  }
  return tasks;
}

int hours_per_week(const Course& course) {
  int work = 0;
  int hours = 1;
  for (const Assignment& assignment : course.assignments) {
    for (const lab::Part& part : assignment.stage.parts) work += part.hours;
    const Date day = assignment.zone.date_of(assignment.due);

    int weeks = 0;
    for (Date first = course.start; first <= day; first += std::chrono::weeks(1)) {
      if (!has_break(first, course.breaks)) ++weeks;
    }
    weeks = std::max(weeks, 1);
    hours = std::max(hours, (work + weeks - 1) / weeks);
  }
  return hours;
}

std::vector<Release> releases_of(const Course& course, const std::vector<Week>& weeks) {
  std::vector<Release> releases;
  Release next{.day = course.start};
  for (std::size_t week = 0; week < weeks.size() || next.solutions < next.through; ++week) {
    const Release previous = next;
    next.day = course.start + std::chrono::weeks(week);
    if (week < weeks.size()) {
      for (const Portion& portion : weeks[week].portions)
        next.through = std::max(next.through, portion.task.stage);
    }

    next.solutions = next.through;
    for (const Assignment& assignment : course.assignments) {
      if (assignment.kind != AssignmentKind::lab) continue;
      const Timestamp midnight = assignment.zone.read(to_string(next.day) + " 00:00").value();
      if (!assignment.check_closed(midnight))
        next.solutions = std::min(next.solutions, assignment.stage.number - 1);
    }

    if (next.through > previous.through || next.solutions > previous.solutions)
      releases.push_back(next);
  }
  return releases;
}

Release due_release(const Course& course, const std::vector<lab::StageFolder>& stages,
                    Timestamp time) {
  const std::vector<Week> weeks =
      schedule(tasks_of(course, stages), hours_per_week(course), course.start, course.breaks);
  const Date today = course.zone.value_or(TimeZone()).date_of(time);

  Release due{.day = course.start};
  for (const Release& release : releases_of(course, weeks)) {
    if (release.day <= today) due = release;
  }
  return due;
}

std::string deadlines_of(const Course& course) {
  std::string text;
  for (const Assignment& assignment : course.assignments) {
    if (assignment.kind != AssignmentKind::lab) continue;
    text += fmt::format("{}  {}: {}\n", assignment.zone.to_text(assignment.due), assignment.name,
                        fmt::join(lab::ids_of(assignment.stage.parts), ", "));
  }
  return text;
}

}  // namespace octet::plan
