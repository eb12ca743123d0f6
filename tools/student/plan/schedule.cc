#include "tools/student/plan/schedule.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <ranges>

#include "tools/shared/console/errors.h"

namespace octet::plan {
namespace {

bool selects(const std::string& word, const Task& task, bool challenges) {
  if (word == "path") return task.part.on_main_path;
  if (word == "all" || word == std::to_string(task.stage))
    return challenges || !task.part.challenge;
  return word == task.part.id;
}

}  // namespace

std::vector<Task> select_tasks(const std::vector<lab::StageFolder>& stages,
                               const std::vector<std::string>& words, bool challenges) {
  std::vector<Task> all;
  for (const lab::StageFolder& stage : stages) {
    for (const lab::Part& part : stage.parts) {
      all.push_back({part, stage.number, stage.name, stage.folder / part.page()});
    }
  }

  for (const std::string& word : words) {
    const auto is_named = [&](const Task& task) {
      return selects(word, task, /*challenges=*/true);
    };
    if (std::ranges::any_of(all, is_named)) continue;
    throw lab::UsageError(fmt::format("this tree has no stage or part \"{}\"", word));
  }

  // Since prerequisites always come earlier, a single backward pass finds them all.
  std::vector<Task> chosen;
  std::map<std::string, std::string> needed_by;
  for (Task& task : std::views::reverse(all)) {
    const auto selects_task = [&](const std::string& word) {
      return selects(word, task, challenges);
    };
    const bool is_wanted =
        words.empty() ? selects_task("all") : std::ranges::any_of(words, selects_task);
    if (!is_wanted && !needed_by.contains(task.part.id)) continue;

    if (!is_wanted) task.needed_by = needed_by[task.part.id];
    for (const std::string& id : task.part.needs) needed_by[id] = task.part.id;
    chosen.insert(chosen.begin(), task);
  }
  return chosen;
}

std::vector<Task> named_tasks(const std::vector<lab::StageFolder>& stages,
                              const std::vector<std::string>& words) {
  std::vector<Task> tasks = select_tasks(stages, words, /*challenges=*/false);
  std::erase_if(tasks, [](const Task& task) { return !task.needed_by.empty(); });
  return tasks;
}

int hours_of(const std::vector<Task>& tasks) {
  const auto add = [](int sum, const Task& task) { return sum + task.part.hours; };
  return std::accumulate(tasks.begin(), tasks.end(), 0, add);
}

bool has_break(Date first_day, const std::vector<Date>& breaks) {
  return std::ranges::any_of(breaks, [&](Date day) {
    return day >= first_day && day < first_day + std::chrono::weeks(1);
  });
}

std::vector<Week> schedule(const std::vector<Task>& tasks, int hours_per_week,
                           std::optional<Date> first_day, const std::vector<Date>& breaks) {
  std::vector<Week> weeks;
  int free = 0;  // hours left in the current week
  for (const Task& task : tasks) {
    for (int done = 0; done < task.part.hours;) {
      while (free == 0) {
        weeks.push_back({static_cast<int>(weeks.size()) + 1, first_day});
        free = first_day && has_break(*first_day, breaks) ? 0 : hours_per_week;
        if (first_day) *first_day += std::chrono::weeks(1);
      }

      const int hours = std::min(free, task.part.hours - done);
      weeks.back().portions.push_back({task, hours, done});
      done += hours;
      free -= hours;
    }
  }
  return weeks;
}

std::optional<Date> read_date(const std::string& text) {
  int year = 0;
  unsigned month = 0;
  unsigned day = 0;
  if (std::sscanf(text.c_str(), "%4d-%2u-%2u", &year, &month, &day) != 3) return std::nullopt;
  const Date date = std::chrono::year(year) / std::chrono::month(month) / std::chrono::day(day);
  return to_string(date) == text ? std::optional(date) : std::nullopt;  // rejects February 30
}

std::string to_string(Date date) {
  const std::chrono::year_month_day day(date);
  return fmt::format("{:04}-{:02}-{:02}", int{day.year()}, unsigned{day.month()},
                     unsigned{day.day()});
}

}  // namespace octet::plan
