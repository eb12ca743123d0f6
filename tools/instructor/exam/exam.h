#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "tools/instructor/release/next_release.h"
#include "tools/shared/project/project.h"

/// Creates supervised exams with three drills per student (docs/teach/exams.md).
namespace octet::exam {

struct Options {
  std::vector<std::string> students = {};  // distinct folder names, in seating order
  std::uint64_t seed = 0;
  std::string bugs;  // a folder with the instructor's own bugs, which replace ours (pool.h)
};

/// Creates an exam in `out`, consisting of octet/ (a student tree without hints, solutions or
/// history), students/NAME/bug-1 to bug-3 for each name in the roster, and key.yaml for the staff.
/// The bugs depend on the seed and on the order of the roster (deck.h). Returns a summary of the
/// hands, and throws UsageError if one would reveal the solution to an assignment that is still
/// open.
std::string write_exam(const lab::Project& project, const release::Request& request,
                       const Options& options, const std::filesystem::path& out);

}  // namespace octet::exam
