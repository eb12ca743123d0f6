#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/project.h"

namespace octet::lab {

/// Returns a grader command that runs the solution in a separate, jailed process and accepts the
/// usual grader options. A ".PART" suffix in `worker` is replaced by each test's part id. The
/// solution inherits no variables, but receives `environment` ("NAME=value").
Command sealed_grader(const StageFolder& stage, const std::filesystem::path& judge,
                      const std::filesystem::path& worker,
                      const std::vector<std::string>& environment = {});

/// Decides whether untrusted code may run on this machine. Throws NoResult unless the jail is
/// complete. With `accepts_weak_jail` (the option --weak-jail), it only warns about an incomplete
/// one, provided that a solution still can't alter its grade.
void check_jail(bool accepts_weak_jail);

/// Throws NoResult if a submission or its compiler could read the graders, the reference, their
/// build output or any of `others`. Folders are checked by sampling a few files.
void check_hidden(const Project& project, const StageFolder& stage,
                  std::vector<std::filesystem::path> others = {});

}  // namespace octet::lab
