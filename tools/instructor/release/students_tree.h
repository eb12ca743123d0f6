#pragma once

#include <filesystem>

#include "tools/instructor/release/contents.h"
#include "tools/instructor/release/hidden_tests.h"
#include "tools/shared/project/project.h"

namespace octet::release {

/// Writes the student tree to a new folder using the listed files from HEAD, and returns the
/// committed files and folders that the ReleaseList doesn't mention. Throws Failure if there are
/// uncommitted changes outside starter/ and my-tests/, where an instructor might have solved a
/// stage, or committed changes inside them that no digest vouches for (starters.h).
std::set<std::string> write_students_tree(const lab::Project& project, const Contents& contents,
                                          const std::filesystem::path& tree);

struct AutograderOptions {
  int minutes = 10;  // the assignment's timeout on Gradescope, whose default this is
  bool accepts_weak_jail = false;
};

/// Writes the zip file from which Gradescope builds a sealed autograder for `stage.parts`. It
/// contains the scripts in tools/instructor/release/gradescope/ and a tree with all graded tests
/// and our solutions to earlier stages. `contents` provides the course's parts and policies.
/// Students won't see hidden tests until grades are published.
void write_autograder(const lab::Project& project, const lab::StageFolder& stage, Contents contents,
                      const plan::TestSplit& tests, const AutograderOptions& options,
                      const std::filesystem::path& zip);

}  // namespace octet::release
