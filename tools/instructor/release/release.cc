#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "runtime/temporary_folder.h"
#include "tools/instructor/class/roster/seating.h"
#include "tools/instructor/exam/exam.h"
#include "tools/instructor/release/hidden_tests.h"
#include "tools/instructor/release/history.h"
#include "tools/instructor/release/leaks.h"
#include "tools/instructor/release/next_release.h"
#include "tools/instructor/release/students_tree.h"
#include "tools/instructor/release/syllabus.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/interrupt.h"
#include "tools/shared/project/release_list.h"
#include "tools/student/compare/released.h"
#include "tools/student/plan/accepted.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

// The autograder needs a few minutes to compile, and Gradescope allows no more than 40.
constexpr int min_autograder_minutes = 5;
constexpr int max_autograder_minutes = 40;

struct Options {
  std::string through;
  release::Request request;
  std::string course_file;
  std::string seating;  // the file that --exam names
  bool no_course = false;
  std::string out;
  bool update = false;
  bool measures = true;
  bool correct_starters = false;
  std::string check;
  std::string gradescope;
  release::AutograderOptions autograder;
  exam::Options exam;
  std::string results;
};

void expect_no_leaks(const std::vector<std::string>& leaks) {
  if (leaks.empty()) return;
  for (const std::string& leak : leaks) fmt::print(stderr, "{}\n", leak);
  throw Failure(
      "nothing was written, because the findings above could reveal solutions; fix them first");
}

void print_result(const fs::path& out, const release::Contents& contents,
                  const std::string& exception = "") {
  fmt::print("{} has {}{}\n", out.string(), describe(contents), exception);

  fmt::print("Parts: {}\n", fmt::join(contents.parts, ", "));
  const std::vector<std::string>& solved = contents.solved_parts;
  if (!solved.empty()) fmt::print("Solved: {}\n", fmt::join(solved, ", "));
  fmt::print("Hints: {}\n", contents.has_hints ? "yes" : "no");
  if (contents.hidden_tests.empty()) return;
  fmt::print("Hidden tests: {}\n", fmt::join(contents.hidden_tests, ", "));
}

/// Writes the student tree and returns the warnings to print at the end.
std::string write_tree(const Project& project, const Options& options,
                       const release::Contents& contents, const fs::path& tree) {
  const std::set<std::string> unlisted = write_students_tree(project, contents, tree);
  release::check_public_tests(project, tree, options.request.unhide,
                              options.update ? options.out : "");

  std::string warnings;
  if (!unlisted.empty()) {
    warnings = fmt::format("Not released, because {} does not list them:\n  {}\n",
                           ReleaseList::file, fmt::join(unlisted, "\n  "));
  }

  if (!options.measures) return warnings;

  const auto is_solved = [&](const Part& part) {
    return std::ranges::contains(contents.solved_parts, part.id);
  };
  for (const StageFolder& stage : release::syllabus(project.stages(), contents)) {
    if (!std::ranges::all_of(stage.parts, is_solved))
      compare::release_measurements(project, stage, tree, options.out);
  }
  return warnings;
}

void check_new(const Project& project, const fs::path& out) {
  if (*out.lexically_relative(project.root()).begin() != "..") {
    throw Failure(fmt::format(
        "{} is in your own tree; choose a folder beside it, such as ../course", out.string()));
  }
  if (!fs::exists(out) || (fs::is_directory(out) && fs::is_empty(out))) return;
  const char* const advice = release::has_release(out)
                                 ? "already contains a release; add --update to update it"
                                 : "contains unrelated files; choose a new folder";
  throw Failure(fmt::format("{} {}", out.string(), advice));
}

int make_tree(const Project& project, const Options& options, const fs::path& out) {
  const release::Contents contents =
      next_release(project.stages(), {}, options.request, plan::now());
  check_new(project, out);

  fs::create_directories(out.parent_path());
  const TemporaryFolder folder(out.parent_path());
  const fs::path tree = folder.path() / "tree";
  const std::string warnings = write_tree(project, options, contents, tree);
  begin_history(project, tree, contents);
  expect_no_leaks(release::find_leaks(project, tree, "HEAD"));
  fs::rename(tree, out);

  print_result(out, contents);
  const int last = release::last_stage(release::syllabus(project.stages(), contents));
  fmt::print("Try it: cd {} && ./lab grade {}\n{}", out.string(), last, warnings);
  return 0;
}

/// New parts affect many pages and build files, so we then only count the files in each top-level
/// folder.
void print_changes(const release::Draft& draft, bool adds_parts) {
  std::map<std::string, int> counts;
  for (const std::string& change : draft.changes) {
    const fs::path file = change.substr(2);
    const std::string verb = change[0] == 'A'   ? "new     "
                             : change[0] == 'D' ? "removed "
                                                : "changed ";
    if (change[0] == 'A' && (adds_parts || !change.ends_with("_test.cc"))) {
      ++counts[verb + file.begin()->string()];
    } else if (change[0] == 'M' && adds_parts) {
      ++counts["updated for the new parts"];
    } else {
      fmt::print("{}{}\n", verb, file.string());
    }
  }
  for (const auto& [what, count] : counts) fmt::print("{} ({} files)\n", what, count);

  if (draft.kept.empty()) return;
  fmt::print(
      "\nStudents keep their version of these files, although ours has changed:\n  {}\nUse "
      "--correct-starters to merge our changes into their files.\n",
      fmt::join(draft.kept, "\n  "));
}

void warn_of_history(const std::vector<std::string>& tests) {
  if (tests.empty()) return;
  fmt::print(
      "However, students can still find {} of these tests in the git history: {}\nTests must be "
      "hidden in the release that first includes their stage.\n",
      tests.size(), fmt::join(tests, ", "));
}

void warn_of_open_solutions(const release::Request& request, const release::Contents& last) {
  if (const auto closed = release::check_closed(request, last.solved_parts, plan::now()); !closed)
    fmt::print(stderr, "students already have our solution, although {}\n", closed.error());
}

int update(const Project& project, const Options& options, const fs::path& out) {
  if (!release::has_release(out)) {
    throw Failure(
        fmt::format("{} has no release yet; make the first one without --update", out.string()));
  }
  if (!options.request.course && fs::exists(out / "deadlines.txt")) {
    throw UsageError(
        fmt::format("{} was released from a course file; pass it with --course", out.string()));
  }

  const release::Contents last = release::last_contents(project, out);
  const release::Contents contents =
      next_release(project.stages(), last, options.request, plan::now());
  expect_no_leaks(release::find_unpushed_leaks(project, out));

  const TemporaryFolder folder;
  const std::string warnings = write_tree(project, options, contents, folder.path() / "tree");
  const release::Draft draft = release::draft_release(project, out, folder.path() / "tree",
                                                      contents, options.correct_starters);
  expect_no_leaks(release::find_leaks(project, out, draft.commit, draft.commit + "^"));
  if (!last.hidden_tests.empty())
    release::check_new_tests(project, out, draft.commit, options.request.unhide);
  merge(out, draft);

  print_changes(draft, /*adds_parts=*/contents.parts != last.parts);
  fmt::print("\n");
  print_result(out, contents, removed_files(draft));
  warn_of_history(release::hidden_too_late(project, out, draft.commit));
  warn_of_open_solutions(options.request, last);
  fmt::print("Hand it out: git -C {} push\n{}", out.string(), warnings);
  return 0;
}

int check(const Project& project, const fs::path& tree) {
  release::last_contents(project, tree);  // throws unless this is a student tree
  const std::vector<std::string> leaks = release::find_leaks(project, tree, "HEAD");
  for (const std::string& leak : leaks) fmt::print("{}\n", leak);
  if (leaks.empty())
    fmt::print("no commit contains a secret file or a line of an unreleased solution\n");
  return leaks.empty() ? 0 : 1;
}

int make_autograder(const Project& project, const Options& options, const fs::path& out) {
  const std::optional<plan::Course>& from_file = options.request.course;
  const StageFolder stage = from_file ? from_file->assignment(options.gradescope).stage
                                      : project.stage(options.gradescope);
  if (from_file && stage.parts.empty())
    throw UsageError(options.gradescope + " has no parts, so it has no autograder");
  if (fs::exists(out)) throw Failure(fmt::format("{} exists; choose a new file", out.string()));

  const plan::Course course = from_file.value_or(plan::Course());
  const release::Contents contents{
      .left_out = from_file ? release::all_but(project.stages(), course.parts())
                            : options.request.leave_out,
      .safety_cap = course.safety_cap};
  release::write_autograder(project, stage, contents, plan::split_tests(course, stage),
                            options.autograder, out);

  fmt::print("{} is the autograder of stage {}\n", out.string(), stage.number);
  fmt::print("It needs a timeout of at least {} minutes on Gradescope.\n",
             options.autograder.minutes);
  if (!options.autograder.accepts_weak_jail) {
    fmt::print(
        "It won't grade in an ordinary container, whose jail is incomplete, unless you accept that "
        "with --weak-jail (docs/teach/platforms.md).\n");
  }
  return 0;
}

int make_exam(const Project& project, Options options, const fs::path& out) {
  check_new(project, out);
  if (!options.results.empty() && !options.request.course)
    throw UsageError("--results requires a course file");
  options.exam.students = classroom::read_seating(
      options.seating, options.request.course.value_or(plan::Course()), options.results);

  fs::create_directories(out.parent_path());
  const TemporaryFolder folder(out.parent_path());
  make_private_folder(folder.path() / "exam");
  const std::string summary =
      exam::write_exam(project, options.request, options.exam, folder.path() / "exam");
  fs::rename(folder.path() / "exam", out);

  fmt::print(
      "{} has the exam.\n{}Give each student octet/ and her own folder from students/, but keep "
      "key.yaml private.\n",
      out.string(), summary);
  return 0;
}

/// The course file has the deadlines and the hidden tests, so we do without it only if the
/// instructor says that she has none, and never pass over a file that looks like one.
std::optional<plan::Course> choose_course(const Project& project, const Options& options) {
  std::optional<plan::Course> course =
      options.no_course ? std::nullopt : plan::find_course(options.course_file, project);

  for (const char* const name : {"course.yaml", "course.yml"}) {
    if (!options.course_file.empty() || !fs::exists(name)) continue;
    if (course && fs::equivalent(course->file, name)) continue;
    throw UsageError(fmt::format(
        "this would ignore {}; name your course file with --course, or move that one away", name));
  }

  // These two options exist only for courses without a file.
  const bool selects_by_option =
      !options.request.hide.empty() || !options.request.leave_out.empty();
  if (course && selects_by_option) {
    throw UsageError(fmt::format("{} determines the parts and the hidden tests; edit it instead",
                                 course->file.string()));
  }
  if (!course && !selects_by_option && !options.no_course) {
    throw UsageError(
        "there is no course.yaml here; name your course file with --course, or add --no-course to "
        "release without deadlines or hidden tests");
  }
  return course;
}

/// A new draft of the course file loses all of its hidden tests at once.
void check_still_secret(const Project& project, const release::Request& request) {
  plan::TestNames tests = plan::revealed_tests(project, *request.course, plan::now());
  for (const auto& [test, part] : plan::selected_tests(project.stages(), request.unhide))
    tests.erase(test);
  if (tests.empty() || request.is_early) return;

  throw UsageError(
      fmt::format("these tests are no longer hidden, although their assignment was still open: {}; "
                  "restore the course file, or add --early",
                  fmt::join(tests, ", ")));
}

int run_release(const Project& project, Options options) {
  if (!options.check.empty()) return check(project, options.check);

  if (options.out.empty()) {
    const char* const example = options.gradescope.empty() ? "../course" : "autograder.zip";
    throw UsageError(fmt::format("specify where to write the release, such as --out {}", example));
  }

  release::Request& request = options.request;
  if (!options.through.empty()) request.through = project.stage(options.through).number;
  request.course = choose_course(project, options);
  if (request.course) {
    check_still_secret(project, request);
    request.accepted = plan::accepted_courses(project, *request.course);
  }

  const DelayedInterrupt interrupt("run the same command again");
  const fs::path out = (fs::absolute(options.out) / "").lexically_normal().parent_path();
  if (!options.gradescope.empty()) return make_autograder(project, options, out);
  if (!options.seating.empty()) return make_exam(project, options, out);
  const int status =
      options.update ? update(project, options, out) : make_tree(project, options, out);
  if (request.course) plan::remember_course(project, *request.course);
  return status;
}

void define(CLI::App& app, Options& options) {
  app.add_option("--through", options.through);
  app.add_option("--solutions", options.request.solutions)->delimiter(',')->allow_extra_args(false);
  app.add_flag("--early", options.request.is_early);
  app.add_option("--hide", options.request.hide)->allow_extra_args(false);
  app.add_option("--unhide", options.request.unhide)->delimiter(',')->allow_extra_args(false);
  app.add_option("--leave-out", options.request.leave_out)->delimiter(',')->allow_extra_args(false);
  app.add_option("--course", options.course_file);
  app.add_flag("--no-course", options.no_course)->excludes("--course");
  app.add_option("--out", options.out);
  app.add_flag("--update", options.update);
  app.add_flag("--correct-starters", options.correct_starters)->needs("--update");

  app.add_flag("--no-measurements{false}", options.measures);
  app.add_option("--check", options.check);

  app.add_option("--gradescope", options.gradescope);
  app.add_option("--minutes", options.autograder.minutes)
      ->check(CLI::Range(min_autograder_minutes, max_autograder_minutes))
      ->needs("--gradescope");
  app.add_flag("--weak-jail", options.autograder.accepts_weak_jail)->needs("--gradescope");

  CLI::Option* const exam = app.add_option("--exam", options.seating)
                                ->excludes("--update", "--solutions", "--gradescope");
  exam->needs(app.add_option("--seed", options.exam.seed)->needs(exam));
  app.add_option("--bugs", options.exam.bugs)->needs(exam);
  app.add_option("--results", options.results)->needs(exam);
}

const Subcommand subcommand("release", define, run_release);

}  // namespace
}  // namespace octet::lab
