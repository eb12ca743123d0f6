#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/shared/grading/grades.h"

namespace octet::hints {

/// Returns the student's most recent grade in any of `stages`, whether it is for the starter or for
/// a --program. `stages` must not be empty.
std::optional<lab::Grade> latest_grade(const lab::Project& project, const std::vector<int>& stages);

/// Returns the lesson's hints about the failure that the scorecard shows. If that test reveals a
/// mistake rather than unwritten code, known mistakes and the relevant rules follow. If `part` is
/// empty, we use the first part that failed in the latest run.
std::vector<std::string> hints_for(const lab::Grade& grade, const std::filesystem::path& stage,
                                   const std::string& part = "");

/// Returns the part that hints_for() is about if one of its tests reveals a mistake, or else "".
std::string part_with_mistake(const lab::Grade& grade, const std::string& part = "");

/// Returns the next unseen hint, using the file `shown` to track progress and starting over when
/// the hints change. Once every hint has been seen, returns them all.
std::string next_hint(const std::vector<std::string>& hints, const std::filesystem::path& shown);

}  // namespace octet::hints
