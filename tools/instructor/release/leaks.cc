#include "tools/instructor/release/leaks.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <regex>
#include <set>
#include <unordered_map>

#include "runtime/temporary_folder.h"
#include "tools/instructor/release/git.h"
#include "tools/instructor/release/history.h"
#include "tools/instructor/release/starters.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/project/plain.h"
#include "tools/shared/project/release_list.h"
#include "tools/shared/project/sources.h"
#include "tools/student/compare/step_diffs.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;

/// We ignore lines with fewer non-space characters than this, which are too common to indicate a
/// leak.
constexpr std::size_t min_distinctive_length = 20;

/// Returns how many consecutive matching lines constitute a leak. Programs can share a two-line
/// idiom, whereas a document has no reason to contain even one line.
std::size_t distinctive_lines(const fs::path& file) {
  const std::string extension = file.extension();
  const bool is_text =
      extension == ".md" || extension == ".svg" || extension == ".html" || extension == ".txt";
  const bool is_catalog = file.parent_path().parent_path().filename() == "drills";
  return is_text && !is_catalog ? 1 : 3;
}

/// Strips whitespace, comments, diff markers and SVG or HTML markup from a line.
std::string normalized(std::string line, const fs::path& file) {
  static const std::regex tag("<[^>]*>");
  if (file.extension() == ".svg" || file.extension() == ".html") {
    line = std::regex_replace(line, tag, "");
    for (const auto& [entity, character] :
         {std::pair("&lt;", "<"), {"&gt;", ">"}, {"&quot;", "\""}, {"&amp;", "&"}}) {
      line = std::regex_replace(line, std::regex(entity), character);
    }
  }

  line.resize(std::min(line.find("//"), line.size()));
  std::erase_if(line, [](unsigned char character) { return std::isspace(character); });
  return line.starts_with('+') || line.starts_with('-') ? line.substr(1) : line;
}

/// Maps each distinctive solution line to the file that contains it.
using SolutionLines = std::unordered_map<std::string, std::string>;

/// Returns the files under `folder` in the project's last commit. The work tree won't do, since the
/// instructor may have solved her starter.
lab::SolutionFiles committed_files(const lab::Project& project, const fs::path& folder) {
  const Git git(project.root());
  const std::string name = folder.lexically_relative(project.root());
  if (git({"ls-tree", "HEAD", "--", name}).empty()) return {};

  const TemporaryFolder tree;
  git.extract("HEAD", {name}, tree.path());
  return lab::read_sources(tree.path());
}

SolutionLines unreleased_lines(const lab::Project& project, const Git& git,
                               const std::string& commit) {
  SolutionLines secret;
  SolutionLines given;

  const std::vector<std::string> released = git.lines({"ls-tree", "-r", "--name-only", commit});
  const auto add = [&](const fs::path& folder, SolutionLines& unless_released) {
    for (const auto& [name, contents] : committed_files(project, folder)) {
      const fs::path file = project.root() / name;
      if (file.extension() == ".md") continue;  // walkthroughs only quote the sources
      if (*file.lexically_relative(folder).begin() == "tests") continue;

      SolutionLines& lines = std::ranges::contains(released, name) ? given : unless_released;
      for (const std::string& text : lab::lines_of(contents)) {
        const std::string line = normalized(text, file);
        if (line.size() < min_distinctive_length || line.starts_with("#include")) continue;
        lines.emplace(line, name);
      }
    }
  };

  for (const lab::StageFolder& stage : project.stages()) {
    add(stage.folder / "reference", secret);
    add(stage.folder / "starter", given);
    add(stage.folder / "api", given);
  }

  for (const auto& [line, file] : given) secret.erase(line);
  return secret;
}

/// Returns the prefixes, such as "stage2-x/reference/rpc/", of the solutions that `given` doesn't
/// list.
std::vector<std::string> unnamed_solutions(const lab::Project& project, const Contents& given) {
  std::vector<std::string> folders;
  for (const lab::StageFolder& stage : project.stages()) {
    for (const lab::Part& part : stage.parts) {
      if (std::ranges::contains(given.solved_parts, part.id)) continue;
      const auto add = [&](const fs::path& ours) {
        folders.push_back(ours.lexically_relative(project.root()) / part.folder / "");
      };
      add(stage.folder / "reference");
      const fs::path checkpoints = compare::released_step_diff(part, /*step=*/1).parent_path();
      folders.push_back(stage.folder.filename() / checkpoints / (part.id + "-"));

      // The plain reference has only placeholders for the electives, which it needs to compile.
      if (has_plain_reference(stage, part)) add(plain_reference(stage));
    }
  }
  return folders;
}

/// Scans the lines added by commits for runs that match an unreleased solution.
class LeakScanner {
 public:
  explicit LeakScanner(const SolutionLines& unreleased) : unreleased_(unreleased) {}

  /// Consumes one line of a patch without context, in which ">" marks the added lines.
  void read(const std::string& line) {
    if (line.starts_with('>')) {
      scan_line(line.substr(1));
    } else if (line.starts_with("+++ b/")) {
      end_run();
      file_ = line.substr(6);
    } else if (line.starts_with("@@ ")) {
      end_run();
      number_ = std::stoi(line.substr(line.find('+')));  // as in "@@ -3,2 +4 @@"
    }
  }

  std::vector<std::string> leaks() {
    end_run();
    return leaks_;
  }

 private:
  void scan_line(const std::string& text) {
    const std::string line = normalized(text, file_);
    const auto solution = unreleased_.find(line);
    if (solution != unreleased_.end() && run_++ == 0) {
      begin_ = number_;
      solution_ = solution->second;
    }
    if (solution == unreleased_.end() && line.size() >= min_distinctive_length) end_run();
    ++number_;
  }

  void end_run() {
    if (run_ > 0 && run_ >= distinctive_lines(file_)) {
      leaks_.push_back(fmt::format("{}:{} has {} of {}", file_, begin_,
                                   run_ == 1 ? "a line" : fmt::format("{} lines", run_),
                                   solution_));
    }
    run_ = 0;
  }

  const SolutionLines& unreleased_;
  std::string file_;
  int number_ = 0;       // next line number in file_
  std::size_t run_ = 0;  // consecutive matching lines
  int begin_ = 0;
  std::string solution_;
  std::vector<std::string> leaks_;
};

/// Part of a course's history, given as arguments for git log.
using Range = lab::Command;

std::vector<std::string> commits_in(const Git& git, const Range& range,
                                    const lab::Command& filters = {}) {
  lab::Command command = {"rev-list"};
  lab::add_words(command, filters);
  lab::add_words(command, range);
  command.emplace_back("--");
  return git.lines(command);
}

/// Returns a git log command that shows only these commits, and of a merge only the manual edits.
lab::Command log_of(const std::vector<std::string>& commits, const lab::Command& options) {
  // Pass explicit options so that the user's git configuration can't change the output format.
  lab::Command command = {"log",        "--no-walk",     "--format=",   "--diff-merges=remerge",
                          "--no-color", "--no-ext-diff", "--no-renames"};
  lab::add_words(command, options);
  lab::add_words(command, commits);
  command.emplace_back("--");
  return command;
}

class HistoryCheck {
 public:
  HistoryCheck(const lab::Project& project, const fs::path& course, const std::string& tip,
               const Range& range)
      : project_(project), course_(course), tip_(tip), range_(range) {}

  std::vector<std::string> leaks() {
    std::vector<std::string> commits = commits_in(git_, range_);
    const std::vector<std::string> current =
        commits_in(git_, range_, {fmt::format("--grep=^{}$", version_line())});
    std::erase_if(commits, [&](const std::string& commit) {
      return std::ranges::contains(releases_, commit) && !std::ranges::contains(current, commit);
    });

    check_released_starters();
    check_edited_starters();
    if (!commits.empty()) check_names(commits);

    std::vector<std::string> all(findings_.begin(), findings_.end());
    if (!commits.empty()) lab::add_words(all, matching_lines(commits));
    return all;
  }

 private:
  void check_released_starters() {
    for (const std::string& release : releases_) {
      for (const ChangedStarter& each : changed_starters(git_, release, project_.stages())) {
        if (each.has_digest)
          findings_.insert(each.folder.string() + "/ was released with edits that nobody named");
      }
    }
  }

  /// The instructor may have tried the labs in the course repository itself. If she pushes such a
  /// commit herself, we take it that she means to.
  void check_edited_starters() {
    lab::Command command = {"log", "--no-merges", "--format=%h", "--invert-grep",
                            fmt::format("--grep={}", release_pattern)};
    lab::add_words(command, {tip_, "--not", "--remotes"});
    lab::add_words(command, {"--", ":(glob)stage*/starter/**", ":(glob)stage*/my-tests/**"});

    for (const std::string& commit : git_.lines(command)) {
      findings_.insert(fmt::format(
          "commit {} edits starter/ or my-tests/; drop it, or push it if students should get it",
          commit));
    }
  }

  void check_names(const std::vector<std::string>& commits) {
    const lab::ReleaseList list(project_);
    const std::vector<std::string> unnamed =
        unnamed_solutions(project_, last_contents(project_, course_, tip_));

    for (const std::string& file :
         git_.lines(log_of(commits, {"--name-only", "--diff-filter=d"}))) {
      if (list.first_stage_of(file) == lab::ReleaseList::secret)
        findings_.insert(file + " is only for the staff");
      for (const std::string& folder : unnamed) {
        if (file.starts_with(folder))
          findings_.insert(folder + " is a solution that no release has named");
      }
    }
  }

  std::vector<std::string> matching_lines(const std::vector<std::string>& commits) const {
    const SolutionLines unreleased = unreleased_lines(project_, git_, tip_);
    LeakScanner search(unreleased);
    const lab::Command log = log_of(commits, {"--patch", "--unified=0", "--output-indicator-new=>",
                                              "--src-prefix=a/", "--dst-prefix=b/"});

    const auto scan = [&](std::string_view line) { search.read(std::string(line)); };
    if (lab::run_lines(git_.command(log), scan) != 0)
      throw lab::Failure(fmt::format("cannot read the history of {}", course_.string()));
    return search.leaks();
  }

  const lab::Project& project_;
  const fs::path course_;
  const std::string tip_;
  const Range range_;
  const Git git_{course_};
  const std::vector<std::string> releases_ =
      commits_in(git_, range_, {fmt::format("--grep={}", release_pattern)});
  std::set<std::string> findings_;
};

}  // namespace

std::vector<std::string> find_leaks(const lab::Project& project, const fs::path& course,
                                    const std::string& commit, const std::string& known) {
  const Range range = known.empty() ? Range{commit} : Range{commit, "^" + known};
  return HistoryCheck(project, course, commit, range).leaks();
}

std::vector<std::string> find_unpushed_leaks(const lab::Project& project, const fs::path& course) {
  // We include the releases, although each was checked when it was made, because an amend or a
  // rebase can change their files.
  return HistoryCheck(project, course, "HEAD", {"HEAD", "--not", "--remotes"}).leaks();
}

}  // namespace octet::release
