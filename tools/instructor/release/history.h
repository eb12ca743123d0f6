#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/instructor/release/contents.h"
#include "tools/shared/project/project.h"

/// Maintains the course repository, to which we add exactly one commit per release. This allows
/// students to `git pull` a release without conflicts as long as they only edit starter/.
namespace octet::release {

/// Turns a tree into a new repository with one commit.
void begin_history(const lab::Project& project, const std::filesystem::path& tree,
                   const Contents& contents);

/// True if `course` is a repository created by ./lab release.
bool has_release(const std::filesystem::path& course);

/// Returns the itemized() contents of the latest release in the history of `commit`. Throws Failure
/// if there is none or if this version of Octet cannot update it.
Contents last_contents(const lab::Project& project, const std::filesystem::path& course,
                       const std::string& commit = "HEAD");

/// Release that has been committed to the course repository but not yet merged into a branch.
struct Draft {
  std::string commit;
  std::vector<std::string> changes = {};  // since the last release, such as "M README.md"
  std::vector<std::string> kept = {};     // changed starter files that we left as released
  std::vector<std::string> removed;       // released files since deleted from the course
};

/// Returns a clause like ", except for 3 files ..." describing `draft.removed`, or "" if that is
/// empty.
std::string removed_files(const Draft& draft);

/// Commits `tree` as the next release, leaving previously released starter files unchanged unless
/// `correct_starters` is set. Throws Failure if there are no changes.
Draft draft_release(const lab::Project& project, const std::filesystem::path& course,
                    const std::filesystem::path& tree, const Contents& contents,
                    bool correct_starters);

/// Merges the draft into the current branch and work tree of `course`. On a conflict, throws
/// Failure without changing anything.
void merge(const std::filesystem::path& course, const Draft& draft);

}  // namespace octet::release
