#include "tools/student/plan/pace.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "runtime/text/count_of.h"
#include "tools/shared/files/stored_json.h"
#include "tools/shared/grading/grades.h"

namespace octet::plan {
namespace {

constexpr lab::JsonFormat plan_format = {.version = 1, .max_bytes = 1'000'000};

std::filesystem::path file_of(const lab::Project& project) {
  return project.state() / "plan.json";
}

double hours_done(const lab::Project& project, const std::vector<Task>& tasks) {
  double hours = 0;
  for (const Task& task : tasks) {
    const auto grade = lab::SavedGrades(project).last(task.stage);
    if (!grade) continue;
    const double visible = (task.part.points - grade->hidden_points(task.part.id)).value();
    if (visible > 0) hours += task.part.hours * grade->score_of(task.part.id).value() / visible;
  }
  return hours;
}

std::string progress_text(double done, int all, int hours_per_week, std::chrono::days elapsed) {
  if (done >= all) return "you have finished it";
  const double due =
      std::min<double>(all, hours_per_week * static_cast<double>(elapsed.count()) / 7);
  const auto weeks = static_cast<std::size_t>(std::abs(done - due) / hours_per_week);
  const std::string hours =
      fmt::format("{:.0f} of {} hours are done, and {:.0f} are due", done, all, due);
  if (weeks == 0) return "you are on schedule: " + hours;
  return fmt::format("you are {} {}: {}", count_of(weeks, "week"), done > due ? "ahead" : "behind",
                     hours);
}

}  // namespace

void save_plan(const lab::Project& project, const std::vector<Task>& tasks, int hours_per_week,
               Date first_day) {
  nlohmann::json plan = {{"from", to_string(first_day)}, {"hours_per_week", hours_per_week}};
  for (const Task& task : tasks) plan["parts"].push_back(task.part.id);
  lab::write_stored_json(file_of(project), plan_format, plan);
}

std::vector<std::string> planned_parts(const lab::Project& project) try {
  const auto plan = lab::read_stored_json(file_of(project), plan_format).value();
  std::vector<std::string> ids;
  for (const Task& task : named_tasks(project.stages(), plan.at("parts")))
    ids.push_back(task.part.id);
  return ids;
} catch (const lab::RefusedFile&) {
  throw;
} catch (const std::exception&) {
  return {};  // pace() reports the problem
}

std::string pace(const lab::Project& project, Date today) {
  if (!std::filesystem::exists(file_of(project))) return "";
  try {
    const auto plan = lab::read_stored_json(file_of(project), plan_format).value();
    const Date first_day = read_date(plan.at("from")).value();
    if (today < first_day) return "Your plan begins on " + to_string(first_day) + ".";

    const int hours_per_week = std::max(plan.at("hours_per_week").get<int>(), 1);
    const std::vector<Task> tasks =
        select_tasks(project.stages(), plan.at("parts"), /*challenges=*/false);
    return fmt::format("Week {} of your plan; {}.", (today - first_day).count() / 7 + 1,
                       progress_text(hours_done(project, tasks), hours_of(tasks), hours_per_week,
                                     today - first_day));
  } catch (const lab::RefusedFile&) {
    throw;
  } catch (const std::exception&) {
    return "Your plan in .lab/plan.json cannot be read; make a new one with ./lab plan.";
  }
}

}  // namespace octet::plan
