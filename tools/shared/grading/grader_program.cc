#include "tools/shared/grading/grader_program.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>

#include "runtime/text/shell_quote.h"
#include "tools/shared/building/borrowing.h"
#include "tools/shared/building/build.h"
#include "tools/shared/grading/my_test_parts.h"
#include "tools/shared/grading/sealed.h"
#include "tools/shared/project/parts.h"
#include "tools/shared/project/plain.h"
#include "tools/shared/submission/classes.h"
#include "tools/shared/submission/too_new.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

void announce_borrowing(const StageFolder& stage, const std::vector<Part>& parts) {
  for (const Part& part : parts) {
    const std::vector<std::string> ids = ids_of(borrowable_for_tests(stage, part));
    if (ids.empty()) continue;
    fmt::print(stderr, "Borrowing our {} if needed; a submission uses yours.\n",
               fmt::join(ids, ", "));
  }
}

/// Maps the file names that the runner expects for a part to targets (cmake/stage.cmake).
std::map<std::string, fs::path> programs_of(const StageFolder& stage, const GraderRequest& request,
                                            const Part& part) {
  const std::string id = "." + part.id;
  if (!request.program.empty()) return {{"grader" + id, "program/grade_4_program" + id}};
  if (request.sealed) {  // as in class, where only earlier stages are borrowed
    const bool uses_ours = request.on_reference && !stage.uses.empty();
    return {{"grader" + id, judge_target(stage) + id},
            {"worker" + id, worker_target(stage, request.kind, uses_ours) + id}};
  }

  std::string own = request.on_reference ? borrowing_grader(stage, part)
                                         : grader_target(stage, request.kind, request.sanitizer);
  if (request.prefers_plain && has_plain_reference(stage, part)) {
    own = grader_target(stage, request.kind, /*sanitizer=*/"") + "_plain";
    if (!request.sanitizer.empty()) own += "_" + request.sanitizer;
  }
  return {{part.id == my_tests_id ? "grader" : "grader" + id, own + id}};
}

/// Builds the student's own tests with just the parts that they call, and returns that program's
/// target. If they need more, returns `whole`, the target that has the entire stage.
std::string narrow_my_tests(const Project& project, const StageFolder& stage, SolutionKind kind,
                            const std::string& whole, const FileLock& lock) {
  const std::vector<std::string> ids = parts_of_my_tests(stage, kind);
  if (ids.empty() || kind == SolutionKind::drill) return whole;

  BuildRequest narrow = solution_request(stage, kind);
  narrow.title = "your tests";
  narrow.target =
      fmt::format("{}.{}.{}", fs::path(whole).stem().string(), fmt::join(ids, ""), my_tests_id);
  narrow.may_not_link = true;

  const std::vector<FailedFile> failed = try_build(project, narrow, lock);
  if (failed.empty()) return narrow.target;
  if (failed.front().file.ends_with(narrow.target)) return whole;
  throw DoesNotCompile(failed.front().problem);
}

/// Whether a file that failed to build is irrelevant to `part`, being either another part's program
/// or an object from a folder that `part` doesn't link.
bool is_of_others(const std::string& file, const StageFolder& stage, const Part& part) {
  if (part.id == my_tests_id) return false;

  return std::ranges::any_of(stage.compiled_parts(), [&](const Part& other) {
    const bool is_object = file.contains(fmt::format("CMakeFiles/stage{}_", stage.number)) &&
                           file.contains("." + other.folder + ".dir/");
    if (is_object) return !std::ranges::contains(part.links, other.folder);
    return other.id != part.id && file.ends_with("." + other.id);
  });
}

/// Checks that the --program command starts and responds.
void probe_program(const fs::path& probe_4_program) {
  const Captured probe = capture({probe_4_program});
  if (probe.status == 0) return;
  if (probe.status == 128 + SIGINT) throw Failure("interrupted");

  const std::string problem = last_line(probe.output);
  if (probe.status != 1) throw NoResult("this machine cannot start the program: " + problem);
  fmt::print(stderr, "{}", probe.output.substr(0, probe.output.rfind(problem)));
  throw Failure(problem);
}

/// Tells the grader which solution it is testing, so that reports suggest the right commands.
void add_solution(Command& grader, const StageFolder& stage, const GraderRequest& request) {
  if (!request.program.empty()) {
    add_words(grader, {"--solution=program", "--source", shell_quote(request.program)});
    return;
  }

  add_words(grader, {"--solution", name_of(request.kind)});
  if (request.on_reference) grader.emplace_back("--on-reference");
  if (!started_parts(stage).empty()) grader.emplace_back("--begun");

  if (request.sanitizer.empty() || request.sanitizer == "debug") return;
  grader.push_back("--sanitizer=" + request.sanitizer);
}

}  // namespace

GraderProgram::GraderProgram(const Project& project, const StageFolder& stage,
                             const GraderRequest& request)
    : folder_(build_folder(project, "dev")), command_{folder_.path() / "grader"} {
  const SolutionFiles files = read_sources(project.solution(stage, request.kind));
  const std::vector<Part> parts =
      request.parts.empty() ? std::vector<Part>() : select_parts(stage, request.parts);
  if (request.kind == SolutionKind::reference && !are_my_tests(parts)) {
    for (const Part& part : parts) {
      if (!exists(stage.folder / "reference" / part.folder)) check_reference(project, part.id);
    }
  }
  if (request.on_reference && !request.sealed) announce_borrowing(stage, parts);

  // The programs to put in our folder, by file name. A part's programs join them if it compiles.
  std::map<std::string, fs::path> shared;
  if (!are_my_tests(parts)) shared["grader"] = runner_target(stage, request.sanitizer);
  if (!request.program.empty()) shared["probe"] = "program/probe_4_program";

  BuildRequest wanted = solution_request(stage, request.kind);
  wanted.title = fmt::format("the grader of stage {}", stage.number);
  wanted.keeps_going = parts.size() > 1;
  if (request.sealed) wanted.target = "octet_jail";

  const auto want = [&](const std::map<std::string, fs::path>& programs) {
    for (const auto& [name, program] : programs) wanted.files.push_back(program.filename());
  };
  want(shared);

  const FileLock lock(project, "lock", "building");
  std::map<std::string, std::map<std::string, fs::path>> programs_by_part;
  for (const Part& part : parts) {
    auto& programs = programs_by_part[part.id] = programs_of(stage, request, part);
    if (part.id == my_tests_id && !request.sealed && request.program.empty()) {
      programs["grader"] = narrow_my_tests(project, stage, request.kind, programs["grader"], lock);
    }
    want(programs);
  }

  const std::vector<FailedFile> failed = try_build(project, wanted, lock);
  const fs::path built = build_folder(project, "dev") / stage.folder.filename();

  BrokenParts broken;
  for (const Part& part : parts) {
    const auto needed = std::ranges::find_if_not(
        failed, [&](const FailedFile& each) { return is_of_others(each.file, stage, part); });
    const auto portable = check_library_names(files, part.links);
    if (!portable && request.program.empty()) {
      broken[part.id] = wanted.folder + portable.error();
    } else if (needed != failed.end()) {
      broken[part.id] = needed->problem;
    } else {
      shared.merge(programs_by_part[part.id]);
    }
  }

  if (parts.empty() && !failed.empty()) throw DoesNotCompile(failed[0].problem);
  if (!parts.empty() && broken.size() == parts.size()) throw DoesNotCompile(broken.begin()->second);

  for (const auto& [name, program] : shared) link_or_copy(built / program, folder_.path() / name);

  if (request.sealed) command_ = sealed_grader(stage, command_[0], folder_.path() / "worker.PART");
  add_solution(command_, stage, request);

  if (!request.program.empty()) {
    setenv("OCTET_PROGRAM", request.program.c_str(), 1);
    probe_program(folder_.path() / "probe");
    return;
  }
  add_findings(command_, broken, files, wanted.folder);
}

void add_findings(Command& grader, const BrokenParts& broken, const SolutionFiles& files,
                  const std::string& folder) {
  for (const auto& [id, problem] : broken) {
    grader.push_back(fmt::format("--broken={}:{}", id, problem));
  }
  for (const auto& [name, sentence] : unlisted_members(files)) {
    grader.push_back(fmt::format("--unlisted={}:{}{}", name, folder, sentence));
  }
}

void link_or_copy(const fs::path& program, const fs::path& name) {
  std::error_code cannot_link;
  fs::create_hard_link(program, name, cannot_link);
  if (cannot_link) fs::copy_file(program, name);
}

}  // namespace octet::lab
