#include "tools/shared/building/build.h"

#include <fmt/format.h>

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <map>
#include <optional>
#include <utility>

#include "graders/harness/sandbox/machine/disturbance.h"
#include "runtime/read_file.h"
#include "runtime/terminal/capabilities.h"
#include "runtime/terminal/screen.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/building/error_report.h"
#include "tools/shared/building/failed_step.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/console/terminal.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/utf16.h"
#include "tools/shared/process/subprocess.h"

namespace octet::lab {
namespace {

constexpr int timed_out_status = 124;  // exit status of timeout(1) when time runs out

/// Runs a command while appending its output to .lab/build.log, which the launcher truncates.
int run_logged(const Project& project, const Command& command,
               const std::function<void(std::string_view)>& on_line) {
  std::ofstream log(project.root() / ".lab/build.log", std::ios::app);
  return run_lines(command, [&](std::string_view line) {
    log << line << '\n';
    on_line(line);
  });
}

std::string title_of(const BuildRequest& request) {
  return request.title.empty() ? request.target : request.title;
}

/// The failed steps of a build, by output file. If CMake or Ninja itself has failed, the only key
/// is the empty string.
using FailedSteps = std::map<std::string, FailedStep>;

std::vector<std::string> targets_of(const BuildRequest& request) {
  std::vector<std::string> targets = request.files;
  if (!request.target.empty()) targets.push_back(request.target);
  return targets;
}

/// Returns the value of the cache variable OCTET_EXTRA_TARGETS, a list with semicolons.
std::string read_extra_targets(const std::filesystem::path& folder) {
  std::ifstream cache(folder / "CMakeCache.txt");
  for (std::string line; std::getline(cache, line);) {
    if (line.starts_with("OCTET_EXTRA_TARGETS:")) return line.substr(line.find('=') + 1);
  }
  return "";
}

/// Runs CMake if the folder isn't configured, or if it lacks one of the request's targets.
FailedSteps configure(const Project& project, const BuildRequest& request) {
  const std::filesystem::path folder = build_folder(project, request.preset);
  const std::string declared =
      try_read_file(folder / "CMakeFiles/TargetDirectories.txt").value_or("");
  const std::string old_extras = read_extra_targets(folder);

  std::string extras = old_extras;
  for (const std::string& target : targets_of(request)) {
    if (declared.contains("/" + target + ".dir\n")) continue;
    if ((";" + extras + ";").contains(";" + target + ";")) continue;
    extras += extras.empty() ? target : ";" + target;
  }

  const bool is_configured = exists(folder / "build.ninja");
  if (is_configured && extras == old_extras) return {};
  if (!is_configured) fmt::print(stderr, "configuring {}\n", request.preset);

  const Command command = {"cmake",    "-S",           project.root(),
                           "--preset", request.preset, "-DOCTET_EXTRA_TARGETS=" + extras};
  FailedStep cmake(project.root(), folder);
  const int status = run_logged(project, command, [&](std::string_view line) { cmake.read(line); });
  if (status == 0) return {};
  return {{"", cmake}};
}

/// Ninja prints a status line for each step. If the step fails, "FAILED:" and its output follow.
class NinjaOutput {
 public:
  NinjaOutput(const std::filesystem::path& root, const std::filesystem::path& folder,
              const std::string& activity)
      : root_(root), folder_(folder), own_errors_(root, folder), progress_(activity) {}

  void read(const std::string& line) {
    int done = 0;
    int total = 0;
    if (std::sscanf(line.c_str(), "[%d/%d]", &done, &total) == 2) {
      const bool is_routine_check = line.contains("] Re-checking ");
      if (done > 0 && total > 1 && !is_routine_check) progress_.at(done, total);
      current_ = nullptr;
    } else if (line.starts_with("FAILED: ")) {
      begin_failed_step(line);
    } else if (line.starts_with("compiling our code, because ")) {  // from cmake/precompiled
      give_reason_once(line);
    } else if (current_ != nullptr) {
      current_->read(line);
    } else if (line.starts_with("ninja: ") && !line.starts_with("ninja: Entering")) {
      own_errors_.read(line);
    }
  }

  const FailedSteps& failed_steps() const { return failed_steps_; }
  const FailedStep& own_errors() const { return own_errors_; }

 private:
  /// The line lists the step's outputs, and we name the step after the last of them.
  void begin_failed_step(const std::string& line) {
    const std::string files = line.substr(0, line.find_last_not_of(' ') + 1);
    const std::string last_file = files.substr(files.rfind(' ') + 1);

    const std::filesystem::path output = folder_ / last_file;
    current_ = &failed_steps_.try_emplace(last_file, root_, output.parent_path()).first->second;
  }

  void give_reason_once(const std::string& line) {
    progress_.clear();
    if (!std::exchange(has_given_reason_, true)) fmt::print(stderr, "lab: {}\n", line);
  }

  std::filesystem::path root_;
  std::filesystem::path folder_;

  FailedSteps failed_steps_;
  FailedStep* current_ = nullptr;  // the step whose output we are reading
  FailedStep own_errors_;

  Progress progress_;
  bool has_given_reason_ = false;
};

FailedSteps run_ninja(const Project& project, const BuildRequest& request) {
  const std::filesystem::path folder = build_folder(project, request.preset);

  // If Ninja is killed, its compilers carry on, and could overwrite a later build's objects with
  // stale ones. They inherit this lock, which makes that build wait for them.
  Command command = {"sh", "-c", R"(exec 8>>"$0"; flock 8 2>/dev/null; exec "$@")",
                     project.root() / ".lab/compilers.lock"};
  add_words(command, request.wrapper);
  add_words(command, {"ninja", "-C", folder});
  add_words(command, {"-j", std::to_string(build_jobs()), "-k", request.keeps_going ? "0" : "1"});
  add_words(command, targets_of(request));
  setenv("NINJA_STATUS", "[%f/%t] ", 1);

  NinjaOutput output(project.root(), folder, "building " + title_of(request));
  const int status =
      run_logged(project, command, [&](std::string_view line) { output.read(std::string(line)); });

  if (status == 0) return {};
  if (!output.failed_steps().empty()) return output.failed_steps();
  if (status == timed_out_status) throw Failure("the build ran out of time");
  return {{"", output.own_errors()}};
}

FailedSteps configure_and_build(const Project& project, const BuildRequest& request) {
  Command repair = {"env", "-C", project.root(), "tools/repair-build", request.preset};
  const bool has_launcher_repaired = request.preset == "dev";
  if (!has_launcher_repaired && run(repair) != 0) {
    throw NoResult("cannot verify the build; delete build/ and try again");
  }

  FailedSteps failed = configure(project, request);
  if (failed.empty()) failed = run_ninja(project, request);

  // If this fails, as on a full disk, the next repair records the new files instead.
  repair.emplace_back("--record-only");
  capture(repair);
  return failed;
}

/// Throws NoResult, after showing the tool's message, unless the step has found an error in the
/// code.
void require_compiler_error(const FailedStep& step, const BuildRequest& request,
                            bool has_oom_killer_run) {
  const std::optional<std::string> fault = step.machine_fault(has_oom_killer_run);
  if (!fault && !step.errors.all().empty()) return;

  if (step.errors.missing_packages().empty()) step.print_output();
  throw NoResult(fault.value_or(
      fmt::format("building {} failed with the message above; the full log is .lab/build.log",
                  title_of(request))));
}

/// Returns the file of the first error if it is in UTF-16, and an empty string otherwise.
std::string find_utf16_file(const Project& project, const CompilerErrors& errors) {
  const std::string& location = errors.all().front().location;
  const std::string file = location.substr(0, location.rfind(':'));

  const std::filesystem::path path = project.root() / file;
  std::error_code missing;
  return is_regular_file(path, missing) && is_utf16(try_read_file(path).value_or("")) ? file : "";
}

/// Besides the request's folder, a student writes her own tests and the stages that this one uses.
OwnCode own_code(const Project& project, const BuildRequest& request) {
  const auto contains = [folder = request.folder](const std::string& location) {
    const std::string in_stage = location.substr(location.find('/') + 1);
    if (location.starts_with("stage") &&
        (in_stage.starts_with("starter/") || in_stage.starts_with(my_tests_folder))) {
      return true;
    }
    return !folder.empty() && location.starts_with(folder);
  };

  if (!request.folder.starts_with("stage")) return {contains};
  return {contains, read_sources(project.root() / request.folder), request.folder};
}

/// Says in one line whose code is broken, and where.
std::string summarize(const CompilerError& error, const OwnCode& code,
                      const BuildRequest& request) {
  const std::optional<std::string> cause = find_cause(error, code);
  if (error.location.empty() || error.message.starts_with("undefined ")) {
    return fmt::format("{} does not link: {}", request.owner, error.message);
  }
  if (!cause) {
    if (!error.location.contains("/api/adapters/")) {
      return fmt::format("building {} failed at {}", request.owner, error.location);
    }
    return fmt::format("{} is incompatible with {}, which uses it", request.owner, error.location);
  }

  if (cause->contains(fmt::format("/{}/", my_tests_folder))) {
    return fmt::format("your test does not compile: fix {} first", *cause);
  }
  if (cause->starts_with(request.folder)) {
    return fmt::format("{} does not compile: fix {} first", request.owner, *cause);
  }
  return fmt::format(
      "{} uses your solution of an earlier stage, which does not compile: fix {} first, or grade "
      "with --on-reference",
      request.owner, *cause);
}

/// If the beginning of the report scrolls off the terminal, we repeat it at the end.
void print_report(const ErrorReport& report) {
  constexpr std::size_t other_rows = 6;  // for our own lines and the prompt
  const std::string text = report.text();
  fmt::print(stderr, "{}", text);

  const std::optional<Screen> screen = stdout_screen();
  if (screen && !is_inside_watch()) {
    const Screen room{screen->columns, screen->rows - std::min(screen->rows, other_rows)};
    const std::string beginning = report.beginning(room);
    if (beginning != text) fmt::print(stderr, "\nThe first error again:\n{}", beginning);
  }
  fmt::print(stderr, "The compiler's full output is in .lab/build.log\n");
}

/// Keeps the report about a solution until it compiles again.
void remember_result(const Project& project, const BuildRequest& request,
                     const std::optional<ErrorReport>& report) {
  if (report && request.folder.starts_with("stage")) {
    save_broken_build(project, {request.folder, report->location(), report->text()});
    return;
  }

  const std::optional<BrokenBuild> earlier = find_broken_build(project);
  if (earlier && earlier->folder == request.folder) remove(broken_build_file(project));
}

}  // namespace

BuildRequest solution_request(const StageFolder& stage, SolutionKind kind) {
  return {.folder = fmt::format("{}/{}/", stage.folder.filename().string(), name_of(kind)),
          .owner = kind == SolutionKind::reference ? "the reference" : "your code"};
}

void build(const Project& project, const BuildRequest& request) {
  const FileLock lock(project, "lock", "building");  // shared with the launcher
  const std::vector<FailedFile> failed = try_build(project, request, lock);
  if (!failed.empty()) throw DoesNotCompile(failed.front().problem);
}

std::vector<FailedFile> try_build(const Project& project, const BuildRequest& request,
                                  const FileLock& /*lock*/) {
  const long oom_kills_before = grading::oom_kills();
  const FailedSteps steps = configure_and_build(project, request);
  const bool has_oom_killer_run = grading::oom_kills() > oom_kills_before;
  if (request.may_not_link && !steps.empty() && steps.begin()->first.ends_with(request.target)) {
    return {{.file = steps.begin()->first, .problem = "it does not link"}};
  }

  const OwnCode code = steps.empty() ? OwnCode() : own_code(project, request);
  std::vector<FailedFile> failed;
  std::vector<CompilerError> all;
  for (const auto& [file, step] : steps) {
    require_compiler_error(step, request, has_oom_killer_run);

    // The compiler's errors about such a file are only noise.
    if (const std::string source = find_utf16_file(project, step.errors); !source.empty()) {
      failed.push_back({file, fmt::format("{} does not compile: {} is in UTF-16; save it as UTF-8",
                                          request.owner, source)});
      continue;
    }

    all.append_range(step.errors.all());
    failed.push_back({file, printable_line(summarize(step.errors.all().front(), code, request))});
  }

  std::optional<ErrorReport> report;
  if (!all.empty()) print_report(report.emplace(all, code, project.root()));
  remember_result(project, request, report);
  return failed;
}

std::vector<std::string> build_commands(const Project& project, const std::string& target) {
  const FileLock lock(project, "lock", "building");
  const Captured printed =
      capture({"ninja", "-C", build_folder(project, "dev"), "-t", "commands", target});
  if (printed.status != 0) {
    throw Failure("cannot read the build's commands: remove build/ and run this again");
  }

  std::vector<std::string> commands = lines_of(printed.output);
  for (std::string& command : commands) {
    const std::size_t launcher = command.find("/cmake/cached");
    if (launcher != command.npos) command.erase(0, command.find(' ', launcher) + 1);
  }
  return commands;
}

int build_jobs() {
  const char* const jobs = std::getenv("CMAKE_BUILD_PARALLEL_LEVEL");  // the launcher sets it
  const int wanted =
      jobs == nullptr ? static_cast<int>(std::thread::hardware_concurrency()) : std::atoi(jobs);
  return std::max(1, wanted);
}

void install_packages(const Project& project, const std::vector<std::filesystem::path>& lists) {
  Command command = {project.root() / "tools/install"};
  for (const std::filesystem::path& list : lists) {
    const std::filesystem::path file = project.root() / "tools/packages" / list;
    if (std::error_code no_name; exists(file, no_name)) command.push_back(file);
  }
  if (command.size() == 1) return;

  const FileLock lock(project, "lock", "building");
  if (run(command) != 0) throw NoResult("installing packages was interrupted");
}

std::filesystem::path build_folder(const Project& project, const std::string& preset) {
  return project.root() / "build" / preset;
}

std::filesystem::path build_tool(const Project& project, const std::string& target) {
  build(project, {.target = target, .folder = "tools/", .owner = "the lab program"});
  return build_folder(project, "dev") / "tools" / target;
}

std::filesystem::path build_stage_program(const Project& project, const StageFolder& stage,
                                          SolutionKind kind, const std::string& target,
                                          const std::string& preset) {
  project.solution(stage, kind);  // throws if the solution is missing
  BuildRequest request = solution_request(stage, kind);
  request.preset = preset;
  request.target = target;
  build(project, request);
  return build_folder(project, preset) / stage.folder.filename() / target;
}

std::filesystem::path build_demo(const Project& project, const StageFolder& stage,
                                 SolutionKind kind, const std::string& name,
                                 const std::string& preset) {
  install_packages(project, {app_of(stage, name) / "packages.txt"});
  const std::string target = fmt::format("demo_{}_{}_{}", stage.number, name, name_of(kind));
  return build_stage_program(project, stage, kind, target, preset);
}

std::string grader_target(const StageFolder& stage, SolutionKind kind, const std::string& sanitizer,
                          bool on_reference) {
  std::string target = fmt::format("grade_{}_{}", stage.number, name_of(kind));
  if (on_reference) target += "_on_reference";
  return sanitizer.empty() ? target : target + "_" + sanitizer;
}

std::string runner_target(const StageFolder& stage, const std::string& sanitizer) {
  const bool is_plain = sanitizer.empty() || sanitizer == "debug";
  return fmt::format("runner{}{}", stage.number, is_plain ? "" : "_" + sanitizer);
}

std::string judge_target(const StageFolder& stage) {
  return fmt::format("grade_{}_judge", stage.number);
}

std::string worker_target(const StageFolder& stage, SolutionKind kind, bool on_reference) {
  return fmt::format("worker_{}_{}{}", stage.number, name_of(kind),
                     on_reference ? "_on_reference" : "");
}

}  // namespace octet::lab
