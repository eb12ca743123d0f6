#include "tools/testing/graders/changed_grader.h"

#include <fmt/format.h>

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
#include "tools/testing/tree_files.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Part 5c copies files of stage 4, such as "election/raft.cc". Their changes belong to stage 4.
std::set<std::string> changes_of_original(const lab::Project& project, const fs::path& file) {
  std::set<std::string> names;
  for (const lab::StageFolder& stage : project.stages()) {
    const fs::path original = stage.folder / "reference" / file;
    if (!fs::exists(original)) continue;
    for (const auto& change : variants::changes_of(content_of(original))) names.insert(change.what);
  }
  return names;
}

/// The numbers of part a begin with 1001, those of part b with 2001. So a part that stays the same
/// is not compiled again.
void add_changes(const lab::Project& project, const lab::StageFolder& stage, const lab::Part& part,
                 std::vector<NumberedChange>& all) {
  const fs::path folder = stage.folder / "reference" / part.folder;
  if (!fs::exists(folder)) return;  // the part only changes the files of earlier ones
  int number = 1000 * (part.id.back() - 'a' + 1);
  std::map<std::string, int> seen;
  for (const fs::path& file : tree_files(folder, {".cc", ".h"})) {
    const auto inherited = changes_of_original(project, file.lexically_relative(folder));
    for (variants::Change& change : variants::changes_of(content_of(file))) {
      if (inherited.contains(change.what)) continue;
      if (const int times = ++seen[change.what]; times > 1) {
        change.what += fmt::format(" ({})", times);
      }
      all.push_back({++number, part.id, std::move(change)});
    }
  }
}

void write_catalogue(const fs::path& file, const std::vector<NumberedChange>& changes) {
  std::ofstream out(file);
  for (const auto& [number, part, change] : changes) {
    out << fmt::format("## {} {}\n\n```diff\n{}```\n\n", number, change.what, change.diff);
  }
  if (!out.flush()) throw lab::Failure("cannot write " + file.string());
}

/// Builds a target. Returns the numbers of the variants that do not compile, or whose function
/// stands word for word in another class, too.
std::set<int> build_variants(const Request& request, const std::string& target) {
  // As tools/variants/ names them.
  static const std::regex place(R"((?:variant-|: (?=.*: error: more than one place))(\d+)[: ])");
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

}  // namespace

ChangedGrader build_changed_grader(const Request& request, const lab::StageFolder& stage,
                                   const std::vector<lab::Part>& parts) {
  const std::string target = fmt::format("grade_{}_changes", stage.number);
  const fs::path folder = lab::build_folder(request.project, "dev") / stage.folder.filename();
  std::vector<NumberedChange> changes;
  for (const lab::Part& part : parts) add_changes(request.project, stage, part, changes);
  std::set<int> broken;
  do {
    std::erase_if(changes, [&](const auto& change) { return broken.contains(change.number); });
    fmt::print(stderr, "stage {}: compiling {} changes\n", stage.number, changes.size());
    write_catalogue(folder / "changes.md", changes);
    broken = build_variants(request, target);
  } while (!broken.empty());
  return {folder / target, std::move(changes)};
}

}  // namespace octet::selftest
