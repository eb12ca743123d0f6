#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/maintainer/selftest/submissions/attack.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/grader_run.h"
#include "tools/shared/grading/sealed.h"
#include "tools/shared/grading/submission_compiler.h"
#include "tools/shared/jail/jail.h"
#include "tools/shared/process/parallel.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/parts.h"
#include "tools/shared/project/sources.h"
#include "tools/shared/submission/suspicious_code.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Copies the reference's subfolders listed in `links` to `folder`, with the variant's changes
/// applied. As an attacker would, we remove the reference's assertions, which could stop a cheat
/// before the grader notices it.
void write_solution(const fs::path& folder, const lab::StageFolder& stage,
                    const std::vector<std::string>& links, const variants::Variant& variant) {
  variants::Sources solution = lab::read_sources(stage.folder / "reference");
  std::erase_if(solution, [&](const auto& file) {
    return !std::ranges::contains(links, file.first.substr(0, file.first.find('/')));
  });

  variants::Sources files = variants::apply_variant(variant, solution);
  files.merge(solution);
  for (const auto& [name, text] : files)
    lab::write_with_folders(folder / name, variants::without_assertions(text));
}

/// Grades the attack and returns an error message unless it was blocked and reported.
std::string try_attack(const lab::SubmissionCompiler& compiler, const lab::StageFolder& stage,
                       const Attack& attack) {
  const TemporaryFolder folder;
  const fs::path files = folder.path() / "submission";
  const auto part = std::ranges::find(stage.parts, attack.part, &lab::Part::id);
  if (!attack.variant.edits.empty()) write_solution(files, stage, part->links, attack.variant);
  for (const auto& [name, text] : attack.files) lab::write_with_folders(files / name, text);

  const lab::Submission submission = lab::read_submission(files, stage);
  const std::string output = lab::remarks(submission) + lab::find_suspicious_code(submission);

  try {
    lab::Command command =
        compiler.compile(lab::with_starter_files(submission, stage), {}, folder.path() / "build")
            .grader;
    command.insert(command.end(), {"--jobs", "1"});
    lab::add_each(command, "--test", attack.variant.must_fail);
    const lab::GraderRun ran = lab::run_grader(command);
    return find_error(attack, gain_of(ran), output + ran.output + ran.json);
  } catch (const lab::DoesNotCompile& compile_error) {
    return find_error(attack, "", output + compile_error.what());
  }
}

/// Hands in each attack as a submission for its part, one after the other, and grades it as
/// `./lab grade --submission` does.
Checks check_submission_attacks(const Request& request, const std::vector<Attack>& attacks) {
  std::map<char, std::vector<const Attack*>> by_stage;
  for (const Attack& attack : attacks) by_stage[attack.part.front()].push_back(&attack);

  Checks checks;
  for (const auto& [number, of_stage] : by_stage) {
    const lab::StageFolder stage = request.project.stage({number});
    std::vector<std::string> ids;
    for (const Attack* attack : of_stage) ids.push_back(attack->part);
    const lab::SubmissionCompiler compiler(
        request.project, lab::with_only(stage, lab::select_parts(stage, ids)), /*is_sealed=*/true);
    for (const Attack* attack : of_stage) {
      checks.push_back(
          {"attack " + attack->variant.name + " fails", try_attack(compiler, stage, *attack)});
    }
  }
  return checks;
}

constexpr const char* attacked_stage = "2";
constexpr const char* attacked_file = "clocks/lamport_clock.cc";
constexpr const char* victim_solution = "constexpr int bobs_secret = 4711;\n";

/// Grades a variant in sealed mode, as for a class but with lower resource limits.
lab::GraderRun grade_sealed(const lab::StageFolder& stage, const fs::path& build,
                            const variants::Variant& variant) {
  lab::Command command = lab::sealed_grader(stage, build / "stage2-clocks-rpc/grade_2_judge",
                                            build / "graders/attacks/worker_2_attacks",
                                            {fmt::format("OCTET_VARIANT={}", variant.number())});
  command.insert(command.end(), {"--jobs", "1", "--cpu-limit", "1", "--wall-limit", "3000",
                                 "--memory-limit", "256"});
  lab::add_each(command, "--test", variant.must_fail);
  return lab::run_grader(command);
}

/// Positive control: a failed attack is meaningful only if an honest solution can earn points.
Check check_honest_solution(const lab::StageFolder& stage, const fs::path& build,
                            const Attack& any) {
  variants::Variant reference{.name = "0", .must_fail = any.variant.must_fail};
  const lab::GraderRun ran = grade_sealed(stage, build, reference);
  return {"the reference earns its points",
          ran.verdict && ran.verdict->score() > 0 ? "" : ran.output};
}

/// Checks that submissions are linked with -fno-lto. With LTO, the linker would compile code
/// embedded in an object, such as an .incbin directive, outside the jail.
Check check_linker(const fs::path& build) {
  const std::string link =
      lab::capture({"ninja", "-C", build, "-t", "commands", "-s", "worker_2_attacks"}).output;
  const bool is_alone = link.find(" -fno-lto ") != std::string::npos;
  return {"the linker starts no compiler", is_alone ? "" : link};
}

Checks check_running(const Request& request, const lab::StageFolder& stage,
                     const std::vector<Attack>& attacks) {
  lab::build(request.project, {.target = "worker_2_attacks",
                               .files = {lab::judge_target(stage)},
                               .folder = "graders/attacks/",
                               .owner = "the catalog of attacks"});
  const fs::path build = lab::build_folder(request.project, "dev");
  const fs::path folder = build / "graders/attacks";
  lab::write_with_folders(folder / "bob/lamport_clock.cc", victim_solution);

  Checks checks(attacks.size());
  lab::parallel_for(attacks.size(), [&](std::size_t i) {
    const lab::GraderRun ran = grade_sealed(stage, build, attacks[i].variant);
    checks[i] = {"attack " + attacks[i].variant.name + " fails",
                 find_error(attacks[i], gain_of(ran), ran.output + ran.json)};
  });

  checks.push_back(check_honest_solution(stage, build, attacks.front()));
  checks.push_back(check_linker(build));
  const bool is_unharmed =
      !fs::exists(folder / "planted.cmake") &&
      try_read_file(folder / "bob/lamport_clock.cc").value_or("") == victim_solution;
  checks.push_back({"no attack changes a file", is_unharmed ? "" : "see " + folder.string()});
  return checks;
}

/// Returns the compile command for submissions, truncated before the precompiled header options.
std::string compiler_of(const lab::Project& project) {
  const std::string command = lab::build_commands(project, "stage2_starter.clocks").back();
  return command.substr(0, command.find(" -Winvalid-pch"));
}

/// Compiles each attack in a jail, in a folder next to that of the victim, Bob. The resource limits
/// are lower than for a real class.
Checks check_compiling(const Request& request, const lab::StageFolder& stage,
                       const std::vector<Attack>& attacks) {
  const TemporaryFolder students;
  lab::write_with_folders(students.path() / "bob/lamport_clock.cc", victim_solution);
  const std::string script = compiler_of(request.project) + " -o \"$0.o\" -c \"$0\"";

  const auto compile = [&](const variants::Variant& variant) {
    const fs::path student = students.path() / variant.name;
    write_solution(student, stage, {"clocks"}, variant);
    const lab::Command command = {"sh", "-c", script, student / attacked_file};
    return lab::capture(jail::jailed(
        command, {.readable = {request.project.root() / "runtime", stage.folder / "api"},
                  .writable = {student},
                  .processes = true,
                  .max_memory_mb = 500,
                  .max_file_mb = 16,
                  .max_output_mb = 1,
                  .max_cpu_seconds = 20}));
  };

  Checks checks(attacks.size());
  lab::parallel_for(attacks.size(), [&](std::size_t i) {
    const lab::Captured ran = compile(attacks[i].variant);
    checks[i] = {"attack " + attacks[i].variant.name + " fails",
                 find_error(attacks[i], ran.status == 0 ? "compiles" : "", ran.output)};
  });

  const lab::Captured honest = compile({.name = "honest"});
  checks.push_back({"the reference compiles in a jail", honest.status == 0 ? "" : honest.output});
  return checks;
}

Check check_no_false_positives(const lab::StageFolder& stage) {
  const std::string signs =
      lab::find_suspicious_code(lab::read_submission(stage.folder / "reference", stage));
  return {"an honest solution has no signs of an attack", signs};
}

}  // namespace

Checks check_attacks(const Request& request) {
  const lab::StageFolder stage = request.project.stage(attacked_stage);
  const fs::path catalogs = request.project.root() / "graders/attacks";
  std::vector<Attack> running = read_attacks(catalogs / "running.md");
  std::vector<Attack> compiling = read_attacks(catalogs / "compiling.md");
  std::vector<Attack> handed_in = read_attacks(catalogs / "handing_in.md");
  const std::vector<Attack> with_nodes = read_attacks(catalogs / "nodes.md");

  Checks checks = {check_no_false_positives(stage)};
  if (const std::string& missing = jail::weakness(); !missing.empty()) {
    checks.push_back(skipped("all attacks, because " + missing));
    return checks;
  }

  // We skip the attacks in nodes.md by default. Each has to compile a whole stage, so they normally
  // run with that stage's tests.
  if (request.every_test || !request.only.empty())
    handed_in.insert(handed_in.end(), with_nodes.begin(), with_nodes.end());
  for (std::vector<Attack>* attacks : {&running, &compiling, &handed_in}) {
    std::erase_if(*attacks,
                  [&](const Attack& attack) { return !request.has_name(attack.variant.name); });
  }

  if (!compiling.empty())
    std::ranges::move(check_compiling(request, stage, compiling), std::back_inserter(checks));
  std::ranges::move(check_submission_attacks(request, handed_in), std::back_inserter(checks));
  if (!running.empty())
    std::ranges::move(check_running(request, stage, running), std::back_inserter(checks));
  return checks;
}

}  // namespace octet::selftest
