#include "tools/instructor/release/history.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <regex>
#include <set>

#include "runtime/temporary_folder.h"
#include "runtime/text/count_of.h"
#include "runtime/version.h"
#include "tools/instructor/release/declared_parts.h"
#include "tools/instructor/release/git.h"
#include "tools/instructor/release/starters.h"
#include "tools/instructor/release/syllabus.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;

constexpr auto starters = ":(glob)stage*/starter/**";
constexpr auto my_tests = ":(glob)stage*/my-tests/**";

/// Returns the commit of the last release, or "" if the tree has no release.
std::string find_release(const fs::path& course, const std::string& tip = "HEAD") {
  if (!fs::exists(course / ".git")) return {};  // or git would search the parent directories
  const lab::Captured found = Git(course).try_run(
      {"log", "-1", "--format=%H", fmt::format("--grep={}", release_pattern), tip, "--"});
  return found.status == 0 ? found.output.substr(0, found.output.find('\n')) : "";
}

std::string last_release(const fs::path& course, const std::string& tip = "HEAD") {
  const std::string commit = find_release(course, tip);
  if (!commit.empty()) return commit;
  throw lab::Failure(fmt::format("{} was not created by ./lab release", course.string()));
}

/// Returns the project's stages with only the parts that the release in `commit` declares.
Stages as_released(const lab::Project& project, const Git& git, const std::string& commit) {
  const std::map<std::string, DeclaredPart> declared = declared_parts(project, git, commit);
  Stages stages = project.stages();
  for (lab::StageFolder& stage : stages)
    std::erase_if(stage.parts, [&](const lab::Part& part) { return !declared.contains(part.id); });
  return stages;
}

/// Major, minor and patch.
using Version = std::array<int, 3>;

std::optional<Version> parse_version(const std::string& text) {
  static const std::regex numbers(R"((\d{1,6})\.(\d{1,6})\.(\d{1,6}))");
  std::smatch found;
  if (!std::regex_match(text, found, numbers)) return std::nullopt;
  return Version{std::stoi(found[1]), std::stoi(found[2]), std::stoi(found[3])};
}

/// A record's format is that of the Octet that wrote it. An older Octet might miss some of its
/// secrets, and would in any case replace the students' files with older ones.
void check_version(const fs::path& course, const std::string& recorded) {
  const Version ours = parse_version(octet_version).value();
  const std::optional<Version> theirs = parse_version(recorded);
  if (!theirs) {
    throw lab::Failure(
        fmt::format("the last release in {} records no valid version; restore its commit message",
                    course.string()));
  }

  if (*theirs > ours) {
    throw lab::Failure(
        fmt::format("{} was released with Octet {}, but this is {}; update Octet first",
                    course.string(), recorded, octet_version));
  }
  if (theirs->front() != ours.front()) {
    throw lab::Failure(
        fmt::format("Octet {0} cannot update a course that uses version {1}; finish it with "
                    "version {1} (CHANGELOG.md)",
                    octet_version, theirs->front()));
  }
}

/// Returns all modified and untracked files in the work tree.
std::set<std::string> uncommitted(const Git& git) {
  std::set<std::string> files;
  for (const std::string& line :
       git.lines({"status", "--porcelain", "--no-renames", "--untracked-files=all"})) {
    files.insert(line.substr(3));
  }
  return files;
}

[[noreturn]] void refuse(const std::string& advice, const std::vector<std::string>& files) {
  throw lab::Failure(fmt::format("nothing was written; {}: {}", advice, fmt::join(files, ", ")));
}

}  // namespace

void begin_history(const lab::Project& project, const fs::path& tree, const Contents& contents) {
  const Git git(tree);
  git({"init", "--quiet", "--template=", "--initial-branch=main"});
  git({"add", "--all", "--force"});  // a listed handout may match our .gitignore
  git({"commit", "--quiet", "--message", message_of(itemized(project.stages(), contents))});
}

bool has_release(const fs::path& course) {
  return !find_release(course).empty();
}

Contents last_contents(const lab::Project& project, const fs::path& course,
                       const std::string& commit) {
  const Git git(course);
  const std::string release = last_release(course, commit);
  Contents contents = contents_of(git({"log", "-1", "--format=%B", release}));
  check_version(course, contents.version);

  // A message without a list of parts names whole stages, which means the parts that they had then.
  if (!contents.parts.empty()) return contents;
  return itemized(as_released(project, git, release), contents);
}

Draft draft_release(const lab::Project& project, const fs::path& course, const fs::path& tree,
                    const Contents& contents, bool correct_starters) {
  const std::string last = last_release(course);
  const TemporaryFolder folder;
  const Git git(course, tree, folder.path() / "index");
  git({"add", "--all", "--force"});

  Draft draft;
  if (!correct_starters) {
    draft.kept = git.lines({"diff", "--cached", "--name-only", "--no-renames", "--diff-filter=MD",
                            last, "--", starters, my_tests});
  }
  if (!draft.kept.empty()) {
    lab::Command restore = {"checkout", "--quiet", last, "--"};
    restore.insert(restore.end(), draft.kept.begin(), draft.kept.end());
    git(restore);
    rewrite_digests(project.stages(), tree);
    git({"add", "--", ":(glob)stage*/api/**/starter.digests"});
  }

  // Find the released files that were deleted from the course after the last release. We report
  // them, because merging won't restore them.
  draft.removed =
      git.lines({"diff", "--name-only", "--no-renames", "--diff-filter=D", last, "HEAD"});

  draft.changes = git.lines({"diff", "--cached", "--name-status", "--no-renames", last});
  if (draft.changes.empty()) {
    throw lab::Failure(
        fmt::format("{} is already up to date{}", course.string(), removed_files(draft)));
  }

  const std::string message = message_of(itemized(project.stages(), contents));
  draft.commit = git({"commit-tree", git({"write-tree"}), "-p", last, "-m", message});
  return draft;
}

std::string removed_files(const Draft& draft) {
  if (draft.removed.empty()) return {};
  return fmt::format(
      ", except for {} that a later commit has removed, such as {}; revert that commit to hand "
      "them out",
      count_of(draft.removed.size(), "file"), draft.removed.front());
}

void merge(const fs::path& course, const Draft& draft) {
  const Git git(course);
  const lab::Captured merged = git.try_run(
      {"merge-tree", "--write-tree", "--name-only", "--no-messages", "HEAD", draft.commit});
  std::vector<std::string> lines = lab::lines_of(merged.output);
  if (merged.status == 1) {
    refuse("undo your changes in " + course.string() + ", because this release conflicts with them",
           {lines.begin() + 1, lines.end()});
  }
  if (merged.status != 0) throw lab::Failure("git merge-tree: " + merged.output);

  const std::set<std::string> edited = uncommitted(git);
  std::vector<std::string> overwritten;
  std::ranges::copy_if(git.lines({"diff", "--name-only", "--no-renames", "HEAD", lines.front()}),
                       std::back_inserter(overwritten),
                       [&](const std::string& file) { return edited.contains(file); });
  if (!overwritten.empty()) refuse("commit your changes in " + course.string(), overwritten);
  git({"merge", "--quiet", "--no-edit", draft.commit});
}

}  // namespace octet::release
