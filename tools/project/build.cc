#include "tools/project/build.h"

#include <fmt/format.h>

#include <cstdio>
#include <cstdlib>
#include <deque>
#include <fstream>
#include <sstream>

#include "tools/project/compiler_errors.h"
#include "tools/project/errors.h"
#include "tools/project/file_lock.h"
#include "tools/project/files.h"
#include "tools/project/subprocess.h"
#include "tools/project/terminal.h"

namespace octet::lab {
namespace {

constexpr std::size_t shown_errors = 5;
constexpr std::size_t shown_log_lines = 15;

/// Runs a command, appends its output to a log, and keeps the last lines. The launcher empties the
/// log.
class BuildLog {
 public:
  explicit BuildLog(const Project& project) : log_(project.state() / "build.log", std::ios::app) {}

  int run(const Command& command, const std::function<void(std::string_view)>& on_line) {
    return run_lines(command, [&](std::string_view line) {
      log_ << line << '\n';
      tail_.emplace_back(line);
      if (tail_.size() > shown_log_lines) tail_.pop_front();
      on_line(line);
    });
  }

  void print_tail() {
    log_.flush();
    for (const std::string& line : tail_) fmt::print(stderr, "{}\n", line);
  }

 private:
  std::ofstream log_;
  std::deque<std::string> tail_;
};

void configure(const Project& project, const std::string& preset, BuildLog& log) {
  if (std::filesystem::exists(build_folder(project, preset) / "build.ninja")) return;
  fmt::print(stderr, "configuring {}\n", preset);
  const int status = log.run({"cmake", "-S", project.root(), "--preset", preset}, [](auto) {});
  if (status == 0) return;
  log.print_tail();
  throw Failure(fmt::format("configuring {} failed; the whole log: .lab/build.log", preset));
}

std::string last_word(const std::string& line) {
  std::istringstream words(line);
  std::string last;
  for (std::string word; words >> word;) last = word;
  return last;
}

std::string title_of(const BuildRequest& request) {
  return request.title.empty() ? request.target : request.title;
}

/// Throws Failure unless the code is to blame for a command that has failed.
void check_machine(const CompilerErrors& errors, const BuildRequest& request, BuildLog& log) {
  if (errors.is_out_of_resources()) {
    log.print_tail();
    throw Failure(
        "this machine has too little memory or disk space; compiling needs 1 GB of memory and 3 GB "
        "of disk space");
  }
  if (!errors.missing_packages().empty()) throw Failure(errors.missing_packages());
  if (errors.all().empty()) {
    log.print_tail();
    throw Failure(
        fmt::format("building {} failed; the whole log: .lab/build.log", title_of(request)));
  }
}

void print_first_errors(const CompilerErrors& errors) {
  std::size_t shown = 0;
  for (const CompilerError& error : errors.all()) {
    if (shown++ == shown_errors) break;
    fmt::print(stderr, "{}{}{}\n", error.location, error.location.empty() ? "" : ": ",
               error.message);
  }
  if (errors.all().size() > shown_errors) {
    fmt::print(stderr, "... and {} more, in .lab/build.log\n", errors.all().size() - shown_errors);
  }
}

DoesNotCompile explain(const CompilerErrors& errors, const BuildRequest& request) {
  const CompilerError& first = errors.all().front();
  if (first.message.starts_with("undefined ")) {
    return DoesNotCompile(fmt::format("{} declares a function but does not define it: {}",
                                      request.owner, first.message));
  }
  const auto stage = std::filesystem::path(request.folder).parent_path().parent_path();
  if (const auto location = errors.first_location((stage / my_tests_folder).string())) {
    return DoesNotCompile(fmt::format("your test does not compile: fix {} first", *location));
  }
  if (const auto location = errors.first_location(request.folder)) {
    return DoesNotCompile(
        fmt::format("{} does not compile: fix {} first", request.owner, *location));
  }
  if (first.location.starts_with("runtime/type_erasure/handlers.h")) {  // it says what a node lacks
    return DoesNotCompile(fmt::format("{} does not compile: {}", request.owner, first.message));
  }
  if (first.location.find("/starter/") != std::string::npos) {
    return DoesNotCompile(
        fmt::format("{} uses your solution of an earlier stage, which does not compile: fix "
                    "{} first, or grade with --on-reference",
                    request.owner, first.location));
  }
  if (first.location.empty()) {
    return DoesNotCompile(fmt::format("{} does not link: {}", request.owner, first.message));
  }
  // Code outside of the solution uses something that the solution lacks.
  return DoesNotCompile(
      fmt::format("{} does not fit {}, which uses it", request.owner, first.location));
}

}  // namespace

BuildRequest solution_request(const StageFolder& stage, SolutionKind kind) {
  return {.folder = fmt::format("{}/{}/", stage.folder.filename().string(), name_of(kind)),
          .owner = kind == SolutionKind::reference ? "the reference" : "your code"};
}

void build(const Project& project, const BuildRequest& request) {
  const FileLock lock(project, "lock", "building");  // the launcher uses this lock, too
  BuildLog log(project);
  configure(project, request.preset, log);

  // Sets the format of ninja's progress, which is read below.
  setenv("NINJA_STATUS", "[%f/%t] ", 1);
  CompilerErrors errors(project.root());
  int status = 0;
  std::string failed;
  {
    Progress progress("building " + title_of(request));
    Command command = {"cmake", "--build", build_folder(project, request.preset), "--target"};
    if (!request.target.empty()) command.push_back(request.target);
    command.insert(command.end(), request.files.begin(), request.files.end());
    status = log.run(command, [&](std::string_view line) {
      int done = 0;
      int total = 0;
      const std::string text(line);
      if (std::sscanf(text.c_str(), "[%d/%d]", &done, &total) == 2 && done > 0 && total > 1) {
        progress.at(done, total);
      }
      if (failed.empty() && line.starts_with("FAILED: ")) failed = last_word(text);
      errors.read(line);
    });
  }
  if (status == 0) return;
  check_machine(errors, request, log);
  if (!request.folder.empty()) errors.locate_handlers(request.folder);
  print_first_errors(errors);
  DoesNotCompile compile_error = explain(errors, request);
  compile_error.object = failed;
  throw compile_error;
}

std::vector<std::string> build_commands(const Project& project,
                                        const std::vector<std::string>& files) {
  // A student may have added or removed a file.
  build(project, {.target = "build.ninja", .owner = "the build", .title = "the list of files"});
  const FileLock lock(project, "lock", "building");
  Command ninja = {"ninja", "-C", build_folder(project, "dev"), "-t", "commands", "-s"};
  ninja.insert(ninja.end(), files.begin(), files.end());
  const Captured printed = capture(ninja);
  std::vector<std::string> commands = lines_of(printed.output);
  if (printed.status == 0 && commands.size() == files.size()) return commands;
  throw Failure("cannot read the build's commands: remove build/ and run this again");
}

void run_linker(const Project& project, const BuildRequest& request, const std::string& command) {
  const FileLock lock(project, "lock", "building");
  BuildLog log(project);
  CompilerErrors errors(project.root());
  const int status = log.run({"env", "-C", build_folder(project, "dev"), "sh", "-c", command},
                             [&](std::string_view line) { errors.read(line); });
  if (status == 0) return;
  check_machine(errors, request, log);
  throw explain(errors, request);
}

std::filesystem::path build_folder(const Project& project, const std::string& preset) {
  return project.root() / "build" / preset;
}

std::filesystem::path build_stage_program(const Project& project, const StageFolder& stage,
                                          SolutionKind kind, const std::string& target,
                                          const std::string& preset) {
  project.solution(stage, kind);  // throws if this tree does not have it
  BuildRequest request = solution_request(stage, kind);
  request.preset = preset;
  request.target = target;
  build(project, request);
  return build_folder(project, preset) / stage.folder.filename() / target;
}

std::filesystem::path build_demo(const Project& project, const StageFolder& stage,
                                 SolutionKind kind, const std::string& name,
                                 const std::string& preset) {
  const std::string target = fmt::format("demo_{}_{}_{}", stage.number, name, name_of(kind));
  return build_stage_program(project, stage, kind, target, preset);
}

std::string grader_target(const StageFolder& stage, SolutionKind kind, const std::string& sanitizer,
                          bool on_reference) {
  std::string target = fmt::format("grade_{}_{}", stage.number, name_of(kind));
  if (on_reference) target += "_on_reference";
  return sanitizer.empty() ? target : target + "_" + sanitizer;
}

std::string worker_target(const StageFolder& stage, SolutionKind kind, bool on_reference) {
  return fmt::format("worker_{}_{}{}", stage.number, name_of(kind),
                     on_reference ? "_on_reference" : "");
}

}  // namespace octet::lab
