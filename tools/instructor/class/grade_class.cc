#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <ctime>

#include "runtime/text/shell_quote.h"
#include "tools/instructor/class/class_run.h"
#include "tools/instructor/class/marks/by_hand.h"
#include "tools/instructor/class/marks/exam_run.h"
#include "tools/instructor/class/reports/platform_tables.h"
#include "tools/instructor/class/roster/people.h"
#include "tools/instructor/class/term_run.h"
#include "tools/shared/building/build.h"
#include "tools/shared/process/subprocess.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

constexpr int max_minutes = 7 * 24 * 60;

struct Options {
  std::string what;  // a stage number, an assignment name, or an exam's key file
  std::string course;
  bool has_no_course = false;
  std::string roster;
  std::vector<std::string> submissions;
  std::string out;
  std::string deadline;
  bool early = false;
  std::string shard;
  int slurm = 0;
  std::optional<int> minutes;
  classroom::Job job{.course = {}, .assignment = {}, .is_sealed = true};
};

classroom::Shard read_shard(const std::string& text) {
  classroom::Shard shard;
  if (text.empty()) return shard;

  char rest = 0;
  const int read = std::sscanf(text.c_str(), "%d/%d%c", &shard.number, &shard.count, &rest);
  if (read == 2 && shard.number >= 1 && shard.number <= shard.count) return shard;
  throw UsageError("--shard expects NUMBER/COUNT, such as 3/8");
}

/// Catches mistakes such as "--format canvas moodle", where "moodle" would be taken for a folder of
/// submissions rather than a second format.
void check_sources(const std::vector<std::string>& sources) {
  for (const std::string& source : sources) {
    if (!classroom::tables_for_platforms().contains(source) || fs::exists(source)) continue;
    throw UsageError(fmt::format("there is no folder {0}; did you mean --format {0}?", source));
  }
}

/// Grades the class using a Slurm job array with one job per shard, and waits for it to finish. All
/// machines need to see this tree, the submissions and the results at the same paths. Work that a
/// job fails to grade is left ungraded.
void grade_with_slurm(const Project& project, const classroom::Job& job, const Options& options) {
  std::string command = fmt::format("{} grade-class {}", shell_quote(project.root() / "lab"),
                                    shell_quote(options.what));
  const int jobs = options.slurm;
  for (const auto& source : job.sources) command += " " + shell_quote(source);
  command += fmt::format(" --out {} --seed {} --no-fetch --shard $SLURM_ARRAY_TASK_ID/{}",
                         shell_quote(job.root), job.grading.seed, jobs);
  if (!job.course.file.empty())
    command += " --course " + shell_quote(fs::absolute(job.course.file));
  if (options.has_no_course) command += " --no-course";
  if (!options.roster.empty()) command += " --roster " + shell_quote(job.course.roster);
  if (!options.deadline.empty()) command += " --deadline " + shell_quote(options.deadline);
  if (options.minutes) command += fmt::format(" --minutes {}", *options.minutes);
  if (!job.is_sealed) command += " --unsealed";
  if (job.accepts_weak_jail) command += " --weak-jail";
  if (job.regrade) command += " --regrade";
  for (const std::string& key : job.accepted) command += " --accept " + shell_quote(key);
  if (options.early) command += " --early";
  if (job.grading.has_questions) command += " --oral";
  if (job.grading.fresh > 0) command += fmt::format(" --again {}", job.grading.fresh);

  constexpr int interrupted = 130;
  const fs::path output = job.out() / "slurm-1.txt";
  fs::remove(output);
  const int status =
      run({"sbatch", "--wait", fmt::format("--array=1-{}", jobs), "--job-name=grade-class",
           fmt::format("--output={}/slurm-%a.txt", job.out().string()), "--wrap", command});

  if (status == 0) return;
  if (status == interrupted) {
    throw Failure("interrupted; to cancel the jobs, run: scancel --name=grade-class");
  }
  if (!fs::exists(output)) throw Failure("Slurm did not run the jobs; see the sbatch error above");
  fmt::print(stderr, "some jobs failed; see {}/slurm-*.txt\n", job.out().string());
}

/// Builds an implicit course whose only assignment is a whole stage.
plan::Course course_of_stage(const Project& project, const Options& options) {
  const StageFolder stage = project.stage(options.what);
  for (const char* const file : {"course.yaml", "course.yml"}) {
    if (options.has_no_course || !fs::exists(file)) continue;
    throw UsageError(
        fmt::format("name an assignment of {}, or add --no-course to grade the whole stage without "
                    "that file's deadlines and hidden tests",
                    file));
  }

  plan::Assignment only{.name = fmt::format("stage{}", stage.number), .stage = stage, .weight = 1};
  if (options.deadline.empty()) return {.assignments = {only}};

  const std::optional<plan::Timestamp> due = only.zone.read(options.deadline);
  if (!due)
    throw UsageError("--deadline expects a date, such as 2026-10-31 or \"2026-10-31 18:00 +0100\"");

  fmt::print("the deadline is {}\n", only.zone.to_text(*due));
  only.due = *due;
  only.accepted = options.job.accepted;
  return {.assignments = {only}};
}

plan::Course course_in_file(const Project& project, const Options& options) {
  const std::optional<plan::Course> course = plan::find_course(options.course, project);
  if (!course) throw UsageError("there is no course.yaml here; name a stage, or add --course FILE");
  if (!options.deadline.empty())
    throw UsageError("--deadline can't be used with a course file, which sets the deadlines");
  if (!course->zone) {
    fmt::print(stderr,
               "the course file sets no timezone, so its dates are Anywhere on Earth (UTC-12)\n");
  }
  return *course;
}

/// Builds an implicit course whose only assignment is the exam with this key.
plan::Course course_of_exam(const fs::path& key) {
  return {.assignments = {{.name = "exam",
                           .weight = 1,
                           .kind = plan::AssignmentKind::exam,
                           .points = plan::exam_points,
                           .exam_key = fs::absolute(key)}}};
}

void choose_assignment(const Project& project, const Options& options, classroom::Job& job) {
  // Assignment names start with a letter, whereas stages start with a digit.
  const bool is_stage = options.what.find_first_of("0123456789") == 0 && options.course.empty();
  const bool is_key = options.what.ends_with(".yaml");
  if (is_key || is_stage) {
    job.course = is_key ? course_of_exam(options.what) : course_of_stage(project, options);
    job.assignment = job.course.assignments.front();
  } else {
    job.course = course_in_file(project, options);
    if (!options.what.empty()) job.assignment = job.course.assignment(options.what);
  }

  if (!options.roster.empty()) {
    if (!job.course.file.empty())
      throw UsageError(
          "--roster can't be used with a course file; add the key roster to that file");
    job.course.roster = fs::absolute(options.roster);
  }
  if (!job.column.empty() && job.assignment.kind != plan::AssignmentKind::by_hand)
    throw UsageError("--column applies only to a table of scores");

  const bool has_lab_option = job.snapshot_only || job.no_fetch || job.grading.has_questions ||
                              job.grading.fresh > 0 || options.slurm > 0 || !options.shard.empty();
  if (has_lab_option && job.assignment.kind != plan::AssignmentKind::lab) {
    throw UsageError(
        "--snapshot, --no-fetch, --oral, --again, --slurm and --shard apply only to assignments "
        "with parts");
  }
}

/// Without submissions on the command line, a lab's come from the course's list of repositories.
void choose_files(const Options& options, classroom::Job& job) {
  const fs::path out = options.out.empty() ? job.course.results : fs::path(options.out);
  if (out.empty())
    throw UsageError(
        "name the folder for the results with --out, or in the course file, as in \"results: "
        "results\"");
  job.root = (fs::absolute(out) / "").lexically_normal().parent_path();

  for (const std::string& source : options.submissions) job.sources.push_back(fs::absolute(source));
  if (!job.sources.empty()) return;

  const auto has_url = [](const classroom::ListedStudent& each) { return !each.remote.empty(); };
  fs::path list = job.course.repositories;
  if (list.empty() && !job.course.roster.empty() &&
      std::ranges::any_of(classroom::read_students(job.course.roster), has_url))
    list = job.course.roster;

  if (job.assignment.kind == plan::AssignmentKind::lab && !list.empty()) {
    job.sources = {fs::absolute(list)};
  } else if (!options.what.empty() && !job.closes && !job.no_fetch) {
    throw UsageError("name the submissions, as in ./lab grade-class " + options.what +
                     " SUBMISSIONS");
  }
}

int grade_submissions(const Project& project, const Options& options) {
  install_packages(project, {"grade-class.txt"});
  check_sources(options.submissions);

  classroom::Job job = options.job;
  choose_assignment(project, options, job);
  choose_files(options, job);
  job.no_fetch |= job.sources.empty();
  job.grading.first_fresh = static_cast<std::uint64_t>(std::time(nullptr));
  job.grading.safety_cap = job.course.safety_cap;
  job.budget *= 1 + job.grading.fresh;
  if (options.minutes) job.budget = std::chrono::minutes(*options.minutes);
  job.shard = read_shard(options.shard);

  if (!options.early && !job.assignment.stage.parts.empty())
    job.tests = plan::split_tests(job.course, job.assignment.stage);
  if (options.slurm > 0) job.delegate = [&] { grade_with_slurm(project, job, options); };

  if (options.what.empty()) {
    classroom::run_term(project, job);
  } else if (job.assignment.kind == plan::AssignmentKind::exam && !job.sources.empty()) {
    classroom::grade_exam(project, job);
  } else if (job.assignment.kind != plan::AssignmentKind::lab) {
    classroom::grade_by_hand(project, job);
  } else {
    classroom::grade_class(project, job);
  }
  return 0;
}

void define(CLI::App& app, Options& options) {
  app.add_option("WHAT", options.what);
  app.add_option("SUBMISSIONS", options.submissions);
  app.add_option("--out", options.out);

  app.add_option("--course", options.course);
  app.add_flag("--no-course", options.has_no_course)->excludes("--course");
  app.add_option("--roster", options.roster);
  app.add_flag("--enroll", options.job.enrolls_unknown);
  app.add_option("--column", options.job.column);
  app.add_option("--deadline", options.deadline);
  app.add_option("--accept", options.job.accepted)->allow_extra_args(false);

  app.add_option("--seed", options.job.grading.seed);
  app.add_option("--again", options.job.grading.fresh)->check(CLI::PositiveNumber);
  app.add_flag("--oral", options.job.grading.has_questions);
  app.add_flag("--regrade", options.job.regrade);
  app.add_option("--format", options.job.formats)
      ->check(CLI::IsMember(classroom::tables_for_platforms()))
      ->allow_extra_args(false);
  app.add_flag("--unsealed{false}", options.job.is_sealed);
  app.add_flag("--weak-jail", options.job.accepts_weak_jail)->excludes("--unsealed");

  app.add_option("--minutes", options.minutes)->check(CLI::Range(1, max_minutes));
  app.add_option("--shard", options.shard);
  app.add_option("--slurm", options.slurm)->check(CLI::PositiveNumber);
  app.add_flag("--snapshot", options.job.snapshot_only)
      ->excludes("--slurm", "--shard", "--regrade", "--format");
  app.add_flag("--no-fetch", options.job.no_fetch)->excludes("--snapshot");
  app.add_flag("--early", options.early);
  app.add_flag("--close", options.job.closes)->excludes("--snapshot", "--shard", "--regrade");

  for (const char* const name :
       {"--close", "--snapshot", "--no-fetch", "--regrade", "--early", "--shard", "--slurm"})
    app.get_option(name)->needs("WHAT");
}

const Subcommand subcommand("grade-class", define, grade_submissions);

}  // namespace
}  // namespace octet::lab
