#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/instructor/class/submissions/ungraded_files.h"
#include "tools/shared/console/errors.h"
#include "tools/student/plan/timestamp.h"

namespace octet::classroom {

/// One commit or upload of a student's work.
struct Attempt {
  lab::SolutionFiles files = {};             // the starter, overlaid with the student's files
  std::set<std::string> own = {};            // names in `files` that the student submitted
  std::set<std::string> replaced = {};       // see lab::perhaps_replaced()
  std::string remarks = {};                  // notes on the commit and on missing or rejected files
  std::string signs = {};                    // suspicious code found in the source
  std::string problem = {};                  // why the attempt can't be graded
  bool is_readable = true;                   // false if `problem` is a fault of our machine
  std::string commit = {};                   // empty for uploads
  std::optional<plan::Timestamp> time = {};  // upload time, if the platform provides it
  bool is_marked_late = false;               // whether Canvas flagged the upload as late
  std::vector<std::string> ungraded = {};    // see RawScore
};

/// Thrown when we can't read a submission and therefore don't know what the student submitted.
class ReadError : public lab::Failure {
 public:
  using Failure::Failure;
};

struct Unpacked {
  std::filesystem::path folder;      // where to look for the solution
  std::vector<SubmittedFile> files;  // everything that was handed in, even if it isn't there
};

/// Calls `unpack` with a scratch directory and reads the submission that it returns. Exceptions are
/// reported via Attempt::problem, except that a full disk is rethrown.
Attempt read_attempt(const lab::StageFolder& stage,
                     const std::function<Unpacked(const std::filesystem::path&)>& unpack);

Attempt read_folder(const lab::StageFolder& stage, const std::filesystem::path& folder);

/// Reads a folder or an archive, either of which may only wrap further archives.
Attempt read_upload(const lab::StageFolder& stage, const std::filesystem::path& upload);

}  // namespace octet::classroom
