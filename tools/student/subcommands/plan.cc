#include <fmt/format.h>

#include "runtime/read_file.h"
#include "tools/student/plan/formats.h"
#include "tools/student/plan/pace.h"
#include "tools/student/plan/route.h"
#include "tools/student/plan/term.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

constexpr int default_hours = 10;

struct Options {
  std::optional<int> weeks;
  std::optional<int> hours;
  std::vector<std::string> only;
  bool challenges = false;
  std::string from;
  std::vector<std::string> breaks;
  std::string format = "text";
  std::string course;

  /// Whether the options request a custom plan instead of the course file's.
  bool makes_new_plan() const {
    return weeks || hours || !only.empty() || challenges || !from.empty() || format == "yaml";
  }
};

int hours_per_week(const Options& options, int work) {
  if (!options.weeks) return options.hours.value_or(default_hours);

  // A course keeps its last week for supervised work.
  const int free = static_cast<int>(options.breaks.size()) + (options.format == "yaml" ? 1 : 0);
  const int weeks = std::max(*options.weeks - free, 1);
  const int needed = (work + weeks - 1) / weeks;
  if (options.hours.value_or(needed) >= needed) return options.hours.value_or(needed);
  throw UsageError(
      fmt::format("these parts take {} hours, but your weeks add up to only {}; use --hours {}, or "
                  "choose parts with --only",
                  work, weeks * *options.hours, needed));
}

plan::Date date_of(const char* option, const std::string& text) {
  if (const auto day = plan::read_date(text)) return *day;
  throw UsageError(fmt::format("{} {}: write a date such as 2027-02-01", option, text));
}

std::optional<plan::Date> first_day_of(const Options& options) {
  if (options.from.empty() && (options.format == "ics" || options.format == "yaml")) {
    throw UsageError("this format needs dates; add the first day, such as --from 2027-02-01");
  }
  if (options.from.empty()) return std::nullopt;
  return date_of("--from", options.from);
}

std::vector<plan::Date> breaks_of(const Options& options) {
  if (!options.breaks.empty() && options.format != "yaml")
    throw UsageError("--break is for drafting a course file; add --format yaml");
  std::vector<plan::Date> days;
  for (const std::string& text : options.breaks) days.push_back(date_of("--break", text));
  return days;
}

void print_other_assignments(const plan::Course& course) {
  for (const plan::Assignment& each : course.assignments) {
    if (each.kind != plan::AssignmentKind::lab)
      fmt::print("In addition, {} is due on {}.\n", each.name, each.zone.to_text(each.due));
  }
}

void print_releases(const std::vector<plan::Release>& releases) {
  fmt::print("\nWhat to release, and when:\n");
  const char* update = "";
  for (const auto& [day, through, solutions] : releases) {
    fmt::print("  {}  ./lab release --through {}{} --out ../course{}\n", plan::to_string(day),
               through, solutions > 0 ? fmt::format(" --solutions {}", solutions) : "", update);
    update = " --update";
  }
}

void print_summary(const Options& options, const std::vector<plan::Task>& tasks, int weeks,
                   int hours) {
  for (const plan::Task& task : tasks) {
    if (task.needed_by.empty()) continue;
    fmt::print("Part {} is in the plan because {} needs it.\n", task.part.id, task.needed_by);
  }
  fmt::print("{} hours, {} a week, end in week {}.\n", plan::hours_of(tasks), hours, weeks);
  if (weeks < options.weeks.value_or(0)) {
    fmt::print("The time until week {} is free, for catching up or for an elective.\n",
               *options.weeks);
  }
}

int run_plan(const Project& project, const Options& options) {
  const std::optional<plan::Course> course =
      options.makes_new_plan() ? std::nullopt : plan::find_course(options.course, project);
  const std::vector<std::string> words =
      options.only.empty() && !options.challenges ? plan::default_route(project) : options.only;
  const std::vector<plan::Task> tasks =
      course ? plan::tasks_of(*course, project.stages())
             : plan::select_tasks(project.stages(), words, options.challenges);

  const int hours =
      course ? plan::hours_per_week(*course) : hours_per_week(options, plan::hours_of(tasks));
  const std::optional<plan::Date> first_day = course ? course->start : first_day_of(options);
  const std::vector<plan::Week> weeks =
      plan::schedule(tasks, hours, first_day, course ? course->breaks : breaks_of(options));

  if (options.format == "yaml") {
    const auto example = try_read_file(project.root() / "docs/course.yaml");
    if (!example) throw UsageError("only an instructor's tree can write a course file");
    fmt::print("{}", plan::as_course_file(weeks, *example));
    return 0;
  }
  if (options.format != "text") {
    fmt::print("{}", options.format == "csv" ? plan::as_csv(weeks)
                                             : plan::as_calendar(weeks, project.root()));
    return 0;
  }

  fmt::print("{}", plan::as_text(weeks));
  print_summary(options, tasks, weeks.back().number, hours);
  if (course) {
    print_other_assignments(*course);
    print_releases(plan::releases_of(*course, weeks));
  }

  if (course || !first_day) return 0;
  plan::save_plan(project, tasks, hours, *first_day);
  fmt::print("./lab now follows this plan. To stop that, remove .lab/plan.json.\n");
  return 0;
}

void define(CLI::App& app, Options& options) {
  app.add_option("--weeks", options.weeks)->check(CLI::Range(1, 520));
  app.add_option("--hours", options.hours)->check(CLI::Range(1, 100));
  app.add_option("--only", options.only)->delimiter(',')->allow_extra_args(false);
  app.add_flag("--challenges", options.challenges);
  app.add_option("--from", options.from);
  app.add_option("--break", options.breaks)->needs("--from");
  app.add_option("--format", options.format)->check(CLI::IsMember({"text", "ics", "csv", "yaml"}));
  app.add_option("--course", options.course)
      ->excludes("--weeks", "--hours", "--only", "--challenges", "--from");
}

const Subcommand subcommand("plan", define, run_plan);

}  // namespace
}  // namespace octet::lab
