#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/records.h"
#include "tools/instructor/class/submissions/attempt.h"

namespace octet::classroom {

/// Fetches all branches into the bare repository `mirror` while retaining the commits of `earlier`
/// snapshots. Throws ReadError if git fails.
Snapshot take_snapshot(const std::string& remote, const std::filesystem::path& mirror,
                       const std::vector<Snapshot>& earlier, plan::Timestamp now);

/// Lists the commits on any branch of any snapshot, including those that a force push has since
/// discarded. We omit only commits that change nothing but the starters of other stages.
/// Throws ReadError if git fails.
History read_history(const std::filesystem::path& mirror, const std::vector<Snapshot>& snapshots,
                     const lab::StageFolder& stage);

/// Reads a stage's files from a commit. If git fails, the attempt is marked unreadable.
Attempt read_commit(const std::filesystem::path& mirror, const std::string& hash,
                    const lab::StageFolder& stage);

}  // namespace octet::classroom
