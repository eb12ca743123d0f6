#include "tools/project/grader_program.h"

#include <fmt/format.h>

#include <cstdlib>

#include "tools/project/build.h"
#include "tools/project/errors.h"
#include "tools/project/last_line.h"
#include "tools/project/link.h"
#include "tools/project/sealed.h"

namespace octet::lab {
namespace {

std::vector<Part> requested_parts(const StageFolder& stage, const GraderRequest& request) {
  return request.parts.empty() ? std::vector<Part>() : select_parts(stage, request.parts);
}

LinkCommand judge_link(const Project& project, const StageFolder& stage,
                       const std::vector<Part>& parts) {
  return LinkCommand(project, stage, fmt::format("grade_{}_judge", stage.number))
      .with_grader(grader_folders(stage, parts));
}

/// Builds the grader for a solution in any language, and checks that the solution responds.
void build_for_program(const Project& project, const StageFolder& stage,
                       const std::vector<Part>& parts, const std::filesystem::path& grader) {
  const LinkCommand command = LinkCommand(project, stage, "program/grade_4_program")
                                  .with_grader(grader_folders(stage, parts));
  const BuildRequest request{.target = "probe_4_program",
                             .files = command.inputs(),
                             .owner = "the grader",
                             .title = "the grader for programs"};
  build(project, request);
  run_linker(project, request, command.text(grader));
  const Captured probe = capture(
      {build_folder(project, "dev") / stage.folder.filename() / "program" / request.target});
  if (probe.status == 0) return;
  const std::string problem = last_line(probe.output);
  if (probe.status != 1) throw NoResult("this machine cannot start the program: " + problem);
  fmt::print(stderr, "{}", probe.output.substr(0, probe.output.rfind(problem)));
  throw Failure(problem);
}

/// Builds the program that contains the solution: the grader, or the worker of sealed grading.
class PartsBuilder {
 public:
  PartsBuilder(const Project& project, const StageFolder& stage, const GraderRequest& request)
      : project_(project),
        stage_(stage),
        kind_(request.kind),
        files_(read_sources(project.solution(stage, request.kind))),
        request_(solution_request(stage, request.kind)),
        whole_(project, stage,
               request.sealed
                   ? worker_target(stage, request.kind, request.on_reference)
                   : grader_target(stage, request.kind, request.sanitizer, request.on_reference)) {}

  LinkCommand link_of(const std::vector<Part>& parts) const {
    const LinkCommand tests = whole_.with_grader(grader_folders(stage_, parts));
    if (!are_my_tests(parts)) return tests.with_solution(solution_folders(stage_, parts, files_));
    std::vector<Part> begun = kind_ == SolutionKind::starter ? started_parts(stage_) : stage_.parts;
    if (begun.empty() && !stage_.parts.empty()) begun = {stage_.parts.front()};
    return tests.with_solution(solution_folders(stage_, begun, files_)).with_my_tests(stage_);
  }

  /// Throws DoesNotCompile. The errors of a file are printed only once.
  void make(const std::vector<Part>& parts, const std::filesystem::path& program) {
    const LinkCommand command = link_of(parts);
    BuildRequest request = request_;
    request.title = fmt::format("the grader of stage {}", stage_.number);
    request.files = command.inputs();
    for (const std::string& file : request.files) {
      if (failed_.contains(file)) throw DoesNotCompile(failed_.at(file));
    }
    try {
      build(project_, request);
    } catch (const DoesNotCompile& compile_error) {
      failed_[compile_error.object] = compile_error.what();
      throw;
    }
    run_linker(project_, request, command.text(program, find_duplicates));
    run_linker(project_, request, command.text(program));
  }

 private:
  const Project& project_;
  const StageFolder& stage_;
  SolutionKind kind_;
  SolutionFiles files_;
  BuildRequest request_;
  LinkCommand whole_;
  std::map<std::string, std::string> failed_;  // why an object does not compile
};

}  // namespace

GraderProgram::GraderProgram(const Project& project, const StageFolder& stage,
                             const GraderRequest& request)
    : folder_(build_folder(project, "dev")) {
  const std::vector<Part> parts = requested_parts(stage, request);
  const std::filesystem::path program = folder_.path() / grader_target(stage, request.kind);
  command_ = {program};
  if (!request.program.empty()) {
    setenv("OCTET_PROGRAM", request.program.c_str(), 1);
    build_for_program(project, stage, parts, program);
    return;
  }
  PartsBuilder builder(project, stage, request);
  const BrokenParts broken =
      build_working_parts(parts, [&](const auto& some) { builder.make(some, program); });
  if (request.sealed) {
    build_judge(project, stage, parts, folder_.path() / "judge");
    command_ = sealed_grader(stage, folder_.path() / "judge", program);
  }
  add_broken_parts(command_, broken);
  add_unlisted_members(command_, read_sources(project.solution(stage, request.kind)),
                       solution_request(stage, request.kind).folder);
}

std::vector<std::string> grader_inputs(const Project& project, const StageFolder& stage,
                                       const GraderRequest& request) {
  const std::vector<Part> parts = requested_parts(stage, request);
  std::vector<std::string> files = PartsBuilder(project, stage, request).link_of(parts).inputs();
  if (request.sealed) {
    std::ranges::copy(judge_link(project, stage, parts).inputs(), std::back_inserter(files));
  }
  return files;
}

void build_judge(const Project& project, const StageFolder& stage, const std::vector<Part>& parts,
                 const std::filesystem::path& program) {
  const LinkCommand command = judge_link(project, stage, parts);
  const BuildRequest request{.target = "octet_jail",
                             .files = command.inputs(),
                             .owner = "the grader",
                             .title = "the judge"};
  build(project, request);
  run_linker(project, request, command.text(program));
}

}  // namespace octet::lab
