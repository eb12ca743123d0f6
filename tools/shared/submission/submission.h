#pragma once

#include <expected>
#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"
#include "tools/shared/project/sources.h"

namespace octet::lab {

/// A student's submitted files for a stage, mapped to their destinations in starter/.
///
/// We accept nested folders, loose files or an entire repository. Each file is placed based on the
/// part folder in its path or, failing that, on a starter file with the same name. New files that
/// the student created are also included.
struct Submission {
  struct File {
    std::filesystem::path from;     // relative to the submission: "homework/frame_codec.cc"
    std::filesystem::path to = {};  // relative to starter/: "echo/frame_codec.cc"
    std::string text = {};
  };
  struct Refused {
    std::filesystem::path file;  // relative to the submission
    std::string why;             // "is a link"
  };

  std::vector<File> taken = {};
  std::vector<std::filesystem::path> missing = {};  // starter files absent from the submission
  std::vector<Refused> refused = {};                // excludes tool artifacts such as .DS_Store
  /// If not empty, explains that we can't tell which of several solutions to grade (places.h).
  std::string ambiguity = {};
};

/// Throws DoesNotCompile if a submission's folders are nested too deeply.
void check_depth(int depth);

/// Takes a snapshot of `folder`, which the student might still be modifying, without following
/// symlinks. Throws DoesNotCompile if the files that parts could use are too many or too large.
Submission read_submission(const std::filesystem::path& folder, const StageFolder& stage);

/// Overlays the submission on the starter. All resulting file names are safe to pass to a shell,
/// the build or a terminal.
SolutionFiles with_starter_files(const Submission& submission, const StageFolder& stage);

/// Returns the missing starter sources that the student might have renamed or merged into other
/// files. If a submission doesn't compile with these, it is worth retrying without them.
std::set<std::string> perhaps_replaced(const Submission& submission);

/// Returns the parts' folders that differ from the starter in more than comments and whitespace.
/// Comments say little, because students keep their starters when an update rewords ours.
std::set<std::string> folders_with_own_code(const SolutionFiles& files, const StageFolder& stage);

/// Checks that the submission contains some work on this stage.
std::expected<void, std::string> check_has_work(const Submission& submission,
                                                const StageFolder& stage);

/// Lists the missing and rejected files, one per line.
std::string remarks(const Submission& submission);

}  // namespace octet::lab
