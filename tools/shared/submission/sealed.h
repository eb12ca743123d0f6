#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"
#include "tools/shared/system/subprocess.h"

namespace octet::lab {

/// The command of a grader whose solution runs in a process of its own, in a jail. It takes the
/// same options as any other grader. A worker's name may end with ".PART", for the id of the test's
/// part. The solution sees only these environment variables, "NAME=value".
Command sealed_grader(const StageFolder& stage, const std::filesystem::path& judge,
                      const std::filesystem::path& worker,
                      const std::vector<std::string>& environment = {});

/// Says in a line on stderr what this machine cannot protect. Throws NoResult if no jail starts, or
/// if a solution could change its grade.
void check_jail();

/// Throws NoResult if a submission of this stage or its compiler could read the tree, its build, or
/// one of the `others`. Of a folder it tries a few files.
void check_hidden(const Project& project, const StageFolder& stage,
                  std::vector<std::filesystem::path> others = {});

}  // namespace octet::lab
