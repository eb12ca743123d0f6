#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "runtime/read_file.h"
#include "tools/maintainer/selftest/graders/explained.h"
#include "tools/maintainer/selftest/graders/grader.h"
#include "tools/maintainer/selftest/graders/trial.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/maintainer/variants/mutations.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/file_lock.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

struct NumberedMutation {
  int number = 0;    // value of OCTET_VARIANT
  std::string part;  // "5e"
  variants::Mutation mutation;
};

/// A grader linked with automatically generated mutations of the reference.
struct MutatedGrader {
  std::filesystem::path program;
  std::vector<NumberedMutation> mutations;
};

/// Returns the mutations of the original file, if `file` was copied from another stage. For
/// example, part 5c copies "election/raft.cc" from stage 4, and we test the mutations that they
/// share only in stage 4.
std::set<std::string> inherited_mutations(const lab::Project& project, const fs::path& file) {
  std::set<std::string> names;
  for (const lab::StageFolder& stage : project.stages()) {
    const fs::path original = stage.folder / "reference" / file;
    if (!fs::exists(original)) continue;
    for (const auto& mutation : variants::mutations_of(read_file(original)))
      names.insert(mutation.what);
  }
  return names;
}

/// Generates and numbers a part's mutations. Each part has a separate range of numbers (from 1001
/// for part a, 2001 for part b) so that editing one part doesn't force the others to be recompiled.
void add_mutations(const lab::Project& project, const lab::StageFolder& stage,
                   const lab::Part& part, std::vector<NumberedMutation>& all) {
  const fs::path folder = stage.folder / "reference" / part.folder;
  if (!fs::exists(folder)) return;  // the part only changes the files of earlier ones

  int number = 1000 * (part.id.back() - 'a' + 1);
  std::map<std::string, int> seen;
  for (const fs::path& file : lab::tree_files(folder, {".cc", ".h"})) {
    const auto inherited = inherited_mutations(project, file.lexically_relative(folder));
    for (variants::Mutation& mutation : variants::mutations_of(read_file(file))) {
      if (inherited.contains(mutation.what)) continue;
      if (const int times = ++seen[mutation.what]; times > 1) {
        mutation.what += fmt::format(" ({})", times);
      }
      all.push_back({++number, part.id, std::move(mutation)});
    }
  }
}

void write_catalog(const fs::path& file, const std::vector<NumberedMutation>& mutations) {
  std::string text;
  for (const auto& [number, part, mutation] : mutations) {
    text += fmt::format("## {} {}\n\n```diff\n{}```\n\n", number, mutation.what, mutation.diff);
  }
  lab::write_file(file, text);
}

/// Builds `target` and returns the variants that fail to compile or whose diff is ambiguous because
/// another class has an identical function.
std::set<int> build_variants(const Request& request, const std::string& target) {
  // Matches variant numbers in the formats used by graders/catalog/.
  static const std::regex position(R"((?:variant-|: (?=.*: error: more than one place))(\d+)[: ])");
  const auto [status, output] =
      lab::capture({"env", "-C", request.project.root(), "cmake/build-target", "cmake",
                    lab::build_folder(request.project, "dev"), target, "--", "-k", "0"});
  if (status == 0) return {};

  std::set<int> broken;
  for (std::sregex_iterator at(output.begin(), output.end(), position), end; at != end; ++at) {
    broken.insert(std::stoi(at->str(1)));
  }
  if (!broken.empty()) return broken;
  throw lab::Failure(fmt::format("building {} failed: {}", target, lab::last_line(output)));
}

/// Builds a grader with every mutation of `parts` that compiles, leaving the diffs in changes.md
/// next to the program. Throws lab::Failure on unrelated build errors.
MutatedGrader build_mutated_grader(const Request& request, const lab::StageFolder& stage,
                                   const std::vector<lab::Part>& parts) {
  const std::string target = fmt::format("grade_{}_changes", stage.number);
  const fs::path folder = lab::build_folder(request.project, "dev") / stage.folder.filename();
  std::vector<NumberedMutation> mutations;
  for (const lab::Part& part : parts) add_mutations(request.project, stage, part, mutations);

  std::set<int> broken;
  do {
    std::erase_if(mutations,
                  [&](const auto& mutation) { return broken.contains(mutation.number); });
    fmt::print(stderr, "stage {}: compiling {} changes\n", stage.number, mutations.size());
    write_catalog(folder / "changes.md", mutations);
    broken = build_variants(request, target);
  } while (!broken.empty());
  return {folder / target, std::move(mutations)};
}

/// Searches a stage for mutations that no test detects.
class SurvivorSearch {
 public:
  SurvivorSearch(const Request& request, const lab::StageFolder& stage, MutatedGrader grader)
      : request_(request), stage_(stage), grader_(std::move(grader)) {
    const auto earlier = nlohmann::json::parse(try_read_file(cache_file_).value_or(""), nullptr,
                                               /*allow_exceptions=*/false);
    if (earlier.is_object()) earlier.get_to(killed_by_);
    run_grader(grader_.program, {.jobs = 4}, reference_);
  }

  /// Checks that the unmodified reference passes, without which we couldn't attribute failures to
  /// mutations.
  Check check_reference() const { return check_scores(reference_); }

  Checks check(const lab::Part& part) {
    const double begin = lab::children_cpu_seconds();
    const fs::path list = "graders" / stage_.folder.filename() / part.folder / "survivors.md";
    const SurvivorAllowlist allowlist(try_read_file(request_.project.root() / list).value_or(""));

    std::vector<std::string> names;
    std::vector<Trial> trials;
    int harmless = 0;
    int known_gaps = 0;
    for (const NumberedMutation& each : grader_.mutations) {
      if (each.part != part.id) continue;
      const std::string& name = names.emplace_back(each.mutation.what);
      if (allowlist.is_harmless(name)) {
        ++harmless;
      } else if (allowlist.is_known_gap(name)) {
        ++known_gaps;
      } else if (request_.has_name(name)) {
        trials.push_back(trial_of(each, allowlist.killing_part(name).value_or(part.id)));
      }
    }
    grade(request_, grader_.program, trials);

    Checks checks = {{fmt::format("every entry in {} matches a mutation of the current reference",
                                  list.string()),
                      fmt::format("{}", fmt::join(allowlist.unknown(names), "\n"))}};
    int killed = 0;
    for (const Trial& trial : trials) {
      checks.push_back(verdict_on(trial.graded, list));
      if (checks.back().holds()) ++killed;
    }

    std::ofstream(cache_file_) << nlohmann::json(killed_by_).dump(1);
    fmt::print(
        "  part {}: {} changes, {} noticed, {} harmless, {} known gaps, {:.0f} s of CPU "
        "time\n",
        part.id, names.size(), killed, harmless, known_gaps, lab::children_cpu_seconds() - begin);
    std::fflush(stdout);
    return checks;
  }

 private:
  /// Tries the test that last killed this mutation, then the rest from fastest to slowest, since
  /// most mutations fail many tests.
  Trial trial_of(const NumberedMutation& mutation, const std::string& part) {
    std::vector<TestResult> tests = reference_.runs.front().tests;
    std::erase_if(tests, [&](const TestResult& test) { return test.part != part; });
    const std::string& last_killer = killed_by_[mutation.mutation.what];
    std::ranges::sort(tests, {}, [&](const TestResult& test) {
      return std::pair(test.name != last_killer, test.seconds);
    });

    Trial trial{.fail_fast = true};
    for (const TestResult& test : tests) trial.tests.push_back(test.name);
    trial.variant.name = std::to_string(mutation.number);
    trial.graded.name = mutation.mutation.what;
    return trial;
  }

  Check verdict_on(const GradedSolution& graded, const fs::path& list) {
    if (!graded.error.empty()) return {graded.name, graded.error};
    const std::set<std::string> failing = graded.always_fail();
    killed_by_[graded.name] = failing.empty() ? "" : *failing.begin();
    if (!failing.empty()) return {graded.name, ""};
    return {graded.name,
            "survives all tests; write one that detects it, or explain why it is harmless in " +
                list.string()};
  }

  const Request& request_;
  const lab::StageFolder& stage_;
  const MutatedGrader grader_;
  const fs::path cache_file_ = grader_.program.parent_path() / "noticed_by.json";
  std::map<std::string, std::string> killed_by_;  // mutation -> test
  GradedSolution reference_{.kind = GradedSolution::Kind::reference};
};

Checks check_parts(const Request& request, const lab::StageFolder& stage,
                   const std::vector<lab::Part>& parts) {
  const double begin = lab::children_cpu_seconds();
  SurvivorSearch search(request, stage, build_mutated_grader(request, stage, parts));
  fmt::print("  stage {}: {:.0f} s of CPU time to build and to grade the reference\n", stage.number,
             lab::children_cpu_seconds() - begin);

  Checks checks = {search.check_reference()};
  if (!checks.back().holds()) return checks;
  for (const lab::Part& part : parts) {
    std::ranges::move(search.check(part), std::back_inserter(checks));
  }
  return checks;
}

/// Returns true if the part's reference or grader has uncommitted changes.
bool is_touched(const lab::StageFolder& stage, const lab::Part& part) {
  const fs::path root = stage.folder.parent_path();
  const lab::Captured changed =
      lab::capture({"git", "-C", root, "status", "--porcelain", "--",
                    stage.folder / "reference" / part.folder, stage.grader() / part.folder});
  return changed.status == 0 && !changed.output.empty();
}

bool has_touched_part(const lab::StageFolder& stage) {
  return std::ranges::any_of(stage.parts, [&](auto& part) { return is_touched(stage, part); });
}

}  // namespace

Checks check_survivors(const Request& request) {
  const bool only_touched =
      request.parts.empty() && std::ranges::any_of(request.stages, has_touched_part);
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    std::vector<lab::Part> parts = stage.parts;
    std::erase_if(parts, [&](const lab::Part& part) {
      return !request.has_part(part.id) || (only_touched && !is_touched(stage, part));
    });
    if (parts.empty()) continue;
    std::ranges::move(check_parts(request, stage, parts), std::back_inserter(checks));
  }
  return checks;
}

}  // namespace octet::selftest
