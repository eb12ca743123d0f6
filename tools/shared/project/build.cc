#include "tools/shared/project/build.h"

#include <fmt/format.h>

#include <cstdio>
#include <cstdlib>
#include <deque>
#include <fstream>
#include <map>
#include <optional>
#include <set>

#include "tools/shared/project/compiler_errors.h"
#include "tools/shared/system/errors.h"
#include "tools/shared/system/files.h"
#include "tools/shared/system/subprocess.h"
#include "tools/shared/system/terminal.h"

namespace octet::lab {
namespace {

constexpr int timed_out_status = 124;  // exit status of timeout(1) when time runs out
constexpr std::size_t shown_errors = 5;
constexpr std::size_t shown_log_lines = 15;

/// Runs commands while appending their output to .lab/build.log, which the launcher truncates, and
/// retains the last lines for error reports.
class BuildLog {
 public:
  explicit BuildLog(const Project& project)
      : log_(project.root() / ".lab/build.log", std::ios::app) {}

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

std::string title_of(const BuildRequest& request) {
  return request.title.empty() ? request.target : request.title;
}

/// Throws Failure if a build step failed for any reason other than an error in the code.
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
        fmt::format("building {} failed without a compiler error, perhaps for lack of memory; see "
                    ".lab/build.log, or run ./lab doctor",
                    title_of(request)));
  }
}

/// Deduplicates errors, since several files can include the same broken header.
void print_first_errors(const std::vector<CompilerError>& errors) {
  std::set<std::string> seen;
  for (const CompilerError& error : errors) {
    const std::string line = error.location + (error.location.empty() ? "" : ": ") + error.message;
    if (seen.insert(line).second && seen.size() <= shown_errors) fmt::print(stderr, "{}\n", line);
  }
  if (seen.size() <= shown_errors) return;

  fmt::print(stderr, "... and {} more, in .lab/build.log\n", seen.size() - shown_errors);
}

std::string explain(const CompilerErrors& errors, const BuildRequest& request) {
  const CompilerError& first = errors.all().front();
  if (first.message.starts_with("undefined ")) {
    return fmt::format(
        "{} calls a function that neither this part nor a part that it uses defines: {}",
        request.owner, first.message);
  }

  const auto stage = std::filesystem::path(request.folder).parent_path().parent_path();
  if (const auto location = errors.first_location((stage / my_tests_folder).string())) {
    return fmt::format("your test does not compile: fix {} first", *location);
  }
  if (const auto location = errors.first_location(request.folder)) {
    return fmt::format("{} does not compile: fix {} first", request.owner, *location);
  }

  const bool lacks_member = first.location.starts_with("runtime/type_erasure/handlers.h");
  if (lacks_member || !first.encoded.empty()) {
    return fmt::format("{} does not compile: {}", request.owner, first.message);
  }
  if (first.location.find("/starter/") != std::string::npos) {
    return fmt::format(
        "{} uses your solution of an earlier stage, which does not compile: fix "
        "{} first, or grade with --on-reference",
        request.owner, first.location);
  }
  if (first.location.empty()) {
    return fmt::format("{} does not link: {}", request.owner, first.message);
  }
  // Code outside of the solution uses something that the solution lacks.
  return fmt::format("{} is incompatible with {}, which uses it", request.owner, first.location);
}

}  // namespace

BuildRequest solution_request(const StageFolder& stage, SolutionKind kind) {
  return {.folder = fmt::format("{}/{}/", stage.folder.filename().string(), name_of(kind)),
          .owner = kind == SolutionKind::reference ? "the reference" : "your code"};
}

void request_targets(const Project& project, const std::string& preset,
                     const std::vector<std::string>& targets) {
  Command command = {project.root() / "tools/cmake/request", build_folder(project, preset)};
  add_words(command, targets);
  must_run(command);
}

void build(const Project& project, const BuildRequest& request) {
  const FileLock lock(project, "lock", "building");  // shared with the launcher
  const std::vector<FailedFile> failed = try_build(project, request, lock);
  if (!failed.empty()) throw DoesNotCompile(failed.front().problem);
}

std::vector<FailedFile> try_build(const Project& project, const BuildRequest& request,
                                  const FileLock& /*lock*/) {
  BuildLog log(project);
  configure(project, request.preset, log);
  Command targets = request.files;
  if (!request.target.empty()) targets.push_back(request.target);
  request_targets(project, request.preset, targets);

  Command command = request.wrapper;
  add_words(command, {"ninja", "-C", build_folder(project, request.preset)});
  add_words(command, {"-j", std::to_string(build_jobs()), "-k", request.keeps_going ? "0" : "1"});
  add_words(command, targets);
  setenv("NINJA_STATUS", "[%f/%t] ", 1);

  // Ninja prints a status line for each step. If the step fails, "FAILED:" and its output follow.
  std::map<std::string, CompilerErrors> errors;  // by failed output file
  CompilerErrors* current = nullptr;
  std::optional<Progress> progress(std::in_place, "building " + title_of(request));

  const int status = log.run(command, [&](std::string_view line) {
    int done = 0;
    int total = 0;
    const std::string text(line);
    if (std::sscanf(text.c_str(), "[%d/%d]", &done, &total) == 2) {
      if (done > 0 && total > 1) progress->at(done, total);
      current = nullptr;
    } else if (text.starts_with("FAILED: ")) {
      const std::string files = text.substr(0, text.find_last_not_of(' ') + 1);
      const std::string last_file = files.substr(files.rfind(' ') + 1);
      current = &errors.try_emplace(last_file, project.root()).first->second;
    } else if (current != nullptr) {
      current->read(line);
    }
  });
  progress.reset();

  if (status == 0) return {};
  if (errors.empty() && status == timed_out_status) throw Failure("the build ran out of time");
  if (errors.empty()) check_machine(CompilerErrors(project.root()), request, log);

  std::vector<FailedFile> failed;
  std::vector<CompilerError> all;
  for (auto& [file, own] : errors) {
    check_machine(own, request, log);
    if (!request.folder.empty()) own.locate_in_solution(request.folder);
    all.insert(all.end(), own.all().begin(), own.all().end());
    failed.push_back({file, explain(own, request)});
  }

  print_first_errors(all);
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
    const std::size_t launcher = command.find("/tools/cmake/cached");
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
