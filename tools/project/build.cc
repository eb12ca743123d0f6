#include "tools/project/build.h"

#include <fmt/format.h>

#include <cstdio>
#include <cstdlib>
#include <deque>
#include <fstream>

#include "tools/project/compiler_errors.h"
#include "tools/project/errors.h"
#include "tools/project/subprocess.h"
#include "tools/project/terminal.h"
#include "tools/project/turn.h"

namespace octet::lab {
namespace {

constexpr std::size_t shown_errors = 5;
constexpr std::size_t shown_log_lines = 15;

/// Runs a command, writes its output to a log, and keeps the last lines.
class Logged {
 public:
  explicit Logged(const Project& project) : log_(project.state() / "build.log") {}

  int run(const Command& command, const std::function<void(std::string_view)>& on_line) {
    return run_lines(command, [&](std::string_view line) {
      log_ << line << '\n';
      last_.emplace_back(line);
      if (last_.size() > shown_log_lines) last_.pop_front();
      on_line(line);
    });
  }

  void show_end() {
    log_.flush();
    for (const std::string& line : last_) fmt::print(stderr, "{}\n", line);
  }

 private:
  std::ofstream log_;
  std::deque<std::string> last_;
};

void configure(const Project& project, const std::string& preset, Logged& logged) {
  if (std::filesystem::exists(build_folder(project, preset) / "build.ninja")) return;
  fmt::print(stderr, "configuring {}\n", preset);
  const int status = logged.run({"cmake", "-S", project.root(), "--preset", preset}, [](auto) {});
  if (status == 0) return;
  logged.show_end();
  throw Failure(fmt::format("configuring {} failed; the whole log: .lab/build.log", preset));
}

[[noreturn]] void explain(const CompilerErrors& errors, const BuildRequest& request,
                          Logged& logged) {
  if (errors.machine_is_full()) {
    logged.show_end();
    throw Failure(
        "this machine has too little memory or disk space; compiling needs 1 GB of memory and 3 GB "
        "of disk space");
  }
  if (!errors.missing_packages().empty()) throw Failure(errors.missing_packages());
  if (errors.all().empty()) {
    logged.show_end();
    throw Failure(fmt::format("building {} failed; the whole log: .lab/build.log", request.target));
  }
  std::size_t shown = 0;
  for (const CompilerError& error : errors.all()) {
    if (shown++ == shown_errors) break;
    fmt::print(stderr, "{}{}{}\n", error.place, error.place.empty() ? "" : ": ", error.message);
  }
  if (errors.all().size() > shown_errors) {
    fmt::print(stderr, "... and {} more, in .lab/build.log\n", errors.all().size() - shown_errors);
  }
  const CompilerError& first = errors.all().front();
  if (first.message.starts_with("undefined ")) {
    throw DoesNotCompile(fmt::format("{} declares a function but does not define it: {}",
                                     request.whose, first.message));
  }
  if (const auto place = errors.first_place(request.folder)) {
    throw DoesNotCompile(fmt::format("{} does not compile: fix {} first", request.whose, *place));
  }
  if (first.place.starts_with("runtime/erase/handlers.h")) {  // it says what a node lacks
    throw DoesNotCompile(fmt::format("{} does not compile: {}", request.whose, first.message));
  }
  if (first.place.find("/starter/") != std::string::npos) {
    throw DoesNotCompile(
        fmt::format("{} uses your solution of an earlier stage, which does not compile: fix "
                    "{} first, or grade with --on-reference",
                    request.whose, first.place));
  }
  // Code outside of the solution uses something that the solution lacks.
  throw DoesNotCompile(fmt::format("{} does not fit {}, which uses it", request.whose,
                                   first.place.empty() ? "the code" : first.place));
}

}  // namespace

void build(const Project& project, const BuildRequest& request) {
  const Turn turn(project, "lock", "building");  // the launcher uses this lock, too
  Logged logged(project);
  configure(project, request.preset, logged);

  // Sets the format of ninja's progress, which is read below.
  setenv("NINJA_STATUS", "[%f/%t] ", 1);
  CompilerErrors errors(project.root());
  int status = 0;
  {
    Progress progress("building " + request.target);
    Command command = {"cmake", "--build", build_folder(project, request.preset), "--target",
                       request.target};
    command.insert(command.end(), request.files.begin(), request.files.end());
    status = logged.run(command, [&](std::string_view line) {
      int done = 0;
      int total = 0;
      const std::string text(line);
      if (std::sscanf(text.c_str(), "[%d/%d]", &done, &total) == 2 && done > 0 && total > 1) {
        progress.at(done, total);
      }
      errors.read(line);
    });
  }
  if (status != 0) explain(errors, request, logged);
}

std::filesystem::path build_folder(const Project& project, const std::string& preset) {
  return project.root() / "build" / preset;
}

std::filesystem::path build_stage_program(const Project& project, const StageFolder& stage,
                                          Whose whose, const std::string& target,
                                          const std::string& preset) {
  project.solution(stage, whose);  // throws if this tree does not have it
  const std::string folder = stage.folder.filename();
  build(project, {.preset = preset,
                  .target = target,
                  .folder = fmt::format("{}/{}/", folder, name_of(whose)),
                  .whose = whose == Whose::reference ? "the reference" : "your code"});
  return build_folder(project, preset) / folder / target;
}

std::filesystem::path build_demo(const Project& project, const StageFolder& stage, Whose whose,
                                 const std::string& name, const std::string& preset) {
  const std::string target = fmt::format("demo_{}_{}_{}", stage.number, name, name_of(whose));
  return build_stage_program(project, stage, whose, target, preset);
}

std::string grader_target(const StageFolder& stage, Whose whose, const std::string& sanitizer,
                          bool on_reference) {
  std::string target = fmt::format("grade_{}_{}", stage.number, name_of(whose));
  if (on_reference) target += "_on_reference";
  return sanitizer.empty() ? target : target + "_" + sanitizer;
}

SealedPrograms build_sealed(const Project& project, const StageFolder& stage, Whose whose,
                            bool on_reference) {
  const std::string name = std::string(name_of(whose)) + (on_reference ? "_on_reference" : "");
  // This builds the judge, too.
  const std::filesystem::path worker =
      build_stage_program(project, stage, whose, fmt::format("worker_{}_{}", stage.number, name));
  return {.judge = worker.parent_path() / fmt::format("grade_{}_judge", stage.number),
          .worker = worker};
}

}  // namespace octet::lab
