#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/records.h"
#include "tools/instructor/class/submissions/handed_in.h"
#include "tools/shared/system/errors.h"

namespace octet::classroom {

/// Thrown when we can't read a submission and therefore don't know what the student submitted.
class ReadError : public lab::Failure {
 public:
  using Failure::Failure;
};

struct Repository {
  std::string student;
  std::string remote;
};

/// Parses a file with one "NAME REMOTE" line per student, where NAME defaults to the last component
/// of the remote. Throws lab::Failure if a line is malformed.
std::vector<Repository> read_repositories(const std::filesystem::path& list);

/// Fetches all branches into the bare repository `mirror` while retaining the commits of `earlier`
/// snapshots. Throws ReadError if git fails.
Snapshot take_snapshot(const std::string& remote, const std::filesystem::path& mirror,
                       const std::vector<Snapshot>& earlier, plan::Timestamp now);

/// Lists the commits on any branch of any snapshot, including those that a force push has since
/// discarded. We omit only commits whose changes lie in other stages or in the code that we give.
/// Throws ReadError if git fails.
History read_history(const std::filesystem::path& mirror, const std::vector<Snapshot>& snapshots,
                     const lab::StageFolder& stage);

/// Reads a stage's files from a commit. If git fails, the attempt is marked unreadable.
Attempt read_commit(const std::filesystem::path& mirror, const std::string& hash,
                    const lab::StageFolder& stage);

}  // namespace octet::classroom
