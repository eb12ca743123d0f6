#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/times.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <regex>
#include <set>

#include "runtime/content_of.h"
#include "tools/project/build.h"
#include "tools/project/errors.h"
#include "tools/project/last_line.h"
#include "tools/project/subprocess.h"
#include "tools/project/turn.h"
#include "tools/testing/graders/explained.h"
#include "tools/testing/graders/grader.h"
#include "tools/testing/graders/trial.h"
#include "tools/testing/suite.h"
#include "tools/testing/tree_files.h"
#include "tools/variants/changes.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// By their numbers, which begin with 1.
using Changes = std::map<int, variants::Change>;

Changes changes_of_part(const lab::StageFolder& stage, const lab::Part& part) {
  Changes all;
  for (const fs::path& file : tree_files(stage.folder / "reference" / part.folder, {".cc", ".h"})) {
    for (variants::Change& change : variants::changes_of(content_of(file))) {
      all.emplace(static_cast<int>(all.size()) + 1, std::move(change));
    }
  }
  return all;
}

std::string catalogue_of(const Changes& changes) {
  std::string text;
  for (const auto& [number, change] : changes) {
    text += fmt::format("## {} {}\n\n```diff\n{}```\n\n", number, change.what, change.diff);
  }
  return text;
}

/// Builds a target. Returns the numbers of the variants that do not compile.
std::set<int> build_variants(const Request& request, const std::string& target) {
  static const std::regex place(R"(variant-(\d+):)");  // as tools/variants/weave.cc names them
  const lab::Turn turn(request.project, "lock", "building");
  const auto [status, output] =
      lab::capture({"cmake", "--build", lab::build_folder(request.project, "dev"), "--target",
                    target, "--", "-k", "0"});
  if (status == 0) return {};
  std::set<int> broken;
  for (std::sregex_iterator at(output.begin(), output.end(), place), end; at != end; ++at) {
    broken.insert(std::stoi(at->str(1)));
  }
  if (!broken.empty()) return broken;
  throw lab::Failure(fmt::format("building {} failed: {}", target, lab::last_line(output)));
}

/// Builds the stage's grader with all changes that compile, and forgets the others.
fs::path build(const Request& request, const lab::StageFolder& stage, Changes& changes) {
  const std::string target = fmt::format("grade_{}_changes", stage.number);
  const fs::path folder = lab::build_folder(request.project, "dev") / stage.folder.filename();
  std::set<int> broken;
  do {
    std::erase_if(changes, [&](const auto& change) { return broken.contains(change.first); });
    std::ofstream file(folder / "changes.md");
    if (!(file << catalogue_of(changes) << std::flush)) {
      throw lab::Failure("cannot write " + (folder / "changes.md").string());
    }
    broken = build_variants(request, target);
  } while (!broken.empty());
  return folder / target;
}

Graded grade_reference(const fs::path& program, const lab::Part& part) {
  Graded reference;
  reference.kind = Graded::Kind::reference;
  run_grader(program, {.jobs = 2, .draft = true, .arguments = {"--part", part.id}}, reference);
  return reference;
}

/// Most changes fail many tests, so the quick tests come first.
std::vector<Trial> trials_of(const Changes& changes, std::vector<TestScore> scores) {
  std::ranges::sort(scores, {}, &TestScore::seconds);
  Trial trial{.one_failure_is_enough = true};
  for (const TestScore& score : scores) trial.tests.push_back(score.name);
  std::vector<Trial> trials;
  for (const auto& [number, change] : changes) {
    trial.variant.name = std::to_string(number);
    trial.graded.name = change.what;
    trials.push_back(trial);
  }
  return trials;
}

/// The processor time of all programs that we have started and waited for.
double seconds_of_children() {
  tms used{};
  times(&used);
  return static_cast<double>(used.tms_cutime + used.tms_cstime) /
         static_cast<double>(sysconf(_SC_CLK_TCK));
}

/// Relative to the tree.
fs::path list_of(const lab::StageFolder& stage, const lab::Part& part) {
  return stage.folder.filename() / "mutants" / (part.folder + ".explained.md");
}

Checks check_part(const Request& request, const lab::StageFolder& stage, const lab::Part& part) {
  const double begin = seconds_of_children();
  const fs::path list = list_of(stage, part);
  const Explained explained(content_of(request.project.root() / list));
  Changes changes = changes_of_part(stage, part);
  std::vector<std::string> names;
  for (const auto& [number, change] : changes) names.push_back(change.what);
  Checks checks = {{fmt::format("{} is about the reference", list.string()),
                    fmt::format("{}", fmt::join(explained.unknown(names), "\n"))}};

  fmt::print(stderr, "part {}: compiling up to {} changes\n", part.id, changes.size());
  const fs::path program = build(request, stage, changes);
  const Graded reference = grade_reference(program, part);
  checks.push_back(judge(reference));
  if (!checks.back().holds()) return checks;
  std::vector<Trial> trials = trials_of(changes, reference.runs.front().tests);
  grade(request, program, trials);
  int survivors = 0;
  for (const Trial& trial : trials) {
    const Graded& graded = trial.graded;
    const bool survives = graded.broken.empty() && graded.always_fail().empty();
    if (survives) ++survivors;
    checks.push_back({graded.name, survives && !explained.has(graded.name)
                                       ? "survives: write a test, or explain it in " + list.string()
                                       : graded.broken});
  }
  fmt::print("  part {}: {} of {} changes survive, {:.0f} s of processor time\n", part.id,
             survivors, trials.size(), seconds_of_children() - begin);
  std::fflush(stdout);
  return checks;
}

/// Whether a file of the part is changed, and not committed yet.
bool is_touched(const lab::StageFolder& stage, const lab::Part& part) {
  const fs::path root = stage.folder.parent_path();
  const lab::Captured changed = lab::capture(
      {"git", "-C", root, "status", "--porcelain", "--", stage.folder / "reference" / part.folder,
       list_of(stage, part), "graders" / stage.folder.filename() / part.folder});
  return changed.status == 0 && !changed.output.empty();
}

}  // namespace

Checks check_holes(const Request& request) {
  std::vector<std::pair<lab::StageFolder, lab::Part>> parts;
  for (const lab::StageFolder& stage : request.stages) {
    for (const lab::Part& part : stage.parts) {
      if (request.has_part(part.id)) parts.emplace_back(stage, part);
    }
  }
  auto touched = parts;
  std::erase_if(touched, [](const auto& each) { return !is_touched(each.first, each.second); });
  if (request.parts.empty() && !touched.empty()) parts = touched;
  Checks checks;
  for (const auto& [stage, part] : parts) {
    std::ranges::move(check_part(request, stage, part), std::back_inserter(checks));
  }
  return checks;
}

}  // namespace octet::selftest
