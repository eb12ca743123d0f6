#include "tools/student/subcommands/giving_up.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>

#include "runtime/temporary_folder.h"
#include "runtime/text/shell_quote.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/building/borrowing.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/parts.h"
#include "tools/shared/project/sources.h"
#include "tools/student/plan/route.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

/// A commit in which the student hadn't touched some parts yet.
struct Untouched {
  std::string commit;
  SolutionFiles files;
};

/// We change a starter and its digest together, so the last commit that changed a digest should
/// have the original files. Returns nullopt if it doesn't, as in a tree without our history.
std::optional<Untouched> find_untouched(const StageFolder& stage, const std::vector<Part>& parts) {
  if (!is_installed("git")) return std::nullopt;
  const Captured log = capture(
      {"git", "-C", stage.folder, "log", "-1", "--format=%h", "--", "api/*starter.digests"});
  if (log.status != 0 || log.output.empty()) return std::nullopt;
  const std::string commit = last_line(log.output);

  const TemporaryFolder folder;
  const fs::path archive = folder.path() / "stage.tar";
  capture({"git", "-C", stage.folder, "archive", "--output", archive, commit, "starter", "api"});
  if (capture({"tar", "-x", "-f", archive, "-C", folder.path()}).status != 0) return std::nullopt;

  StageFolder then = stage;
  then.folder = folder.path();
  for (const Part& edited : edited_parts(then)) {
    if (std::ranges::contains(parts, edited.id, &Part::id)) return std::nullopt;
  }
  return Untouched{commit, read_sources(then.folder / "starter")};
}

/// Returns a file of `part` that differs from the `original`, relative to starter/.
std::string changed_file(const StageFolder& stage, const Part& part,
                         const SolutionFiles& original) {
  SolutionFiles changed;
  std::ranges::set_symmetric_difference(read_sources(stage.folder / "starter"), original,
                                        std::inserter(changed, changed.end()));
  for (const auto& [name, text] : changed) {
    if (name.starts_with(part.folder + '/')) return printable_line(name);
  }
  return part.folder + '/';
}

std::string advice_about(const StageFolder& stage, const std::vector<Part>& edited) {
  const Part& first = edited.front();
  const std::optional<Untouched> untouched = find_untouched(stage, edited);
  const std::string reason = fmt::format(
      "Not borrowing {}, because you have changed {}.\n", fmt::join(ids_of(edited), ", "),
      untouched ? changed_file(stage, first, untouched->files) : first.folder + '/');
  if (!untouched) return reason + "docs/learn/borrowing.md explains how to give up on a part.\n";

  std::vector<std::string> folders;
  folders.reserve(edited.size());
  for (const Part& part : edited) {
    folders.push_back(shell_quote(fs::proximate(stage.folder / "starter" / part.folder)));
  }

  // Since mkdir fails if the folder exists, these commands can't overwrite an earlier attempt.
  return fmt::format(
      "{0}To use ours instead, set your attempt aside and restore the starter:\n"
      "  mkdir attempt-{1} &&\n"
      "  mv {2} attempt-{1} &&\n"
      "  git restore --source={3} {2}\n",
      reason, first.id, fmt::join(folders, " "), untouched->commit);
}

}  // namespace

std::string how_to_give_up(const Project& project, const StageFolder& stage, const Part& part) {
  const std::vector<Part> all_edited = edited_parts(stage);
  std::string text;
  for (const std::vector<Part>& group : groups_kept_by_edits(stage, part)) {
    const auto is_unfinished = [&](const Part& each) {
      const bool is_required = each.on_main_path || each.id == group.front().id;
      return is_required && !plan::is_done(project, each);
    };

    std::vector<Part> edited = group;
    std::erase_if(edited, [&](const Part& each) {
      return !std::ranges::contains(all_edited, each.id, &Part::id);
    });
    text += std::ranges::any_of(group, is_unfinished)
                ? advice_about(stage, edited)
                : fmt::format("Not borrowing {}, which you have written.\n",
                              fmt::join(ids_of(edited), ", "));
  }
  return text;
}

}  // namespace octet::lab
