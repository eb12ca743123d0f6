#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/shared/grading/grades.h"

namespace octet::hints {

/// A grade to give hints about.
struct Graded {
  lab::Grade grade;
  bool is_of_starter = false;
  std::string drill = {};  // "2c-1", if the grade is that of a drill
};

/// Returns the student's most recent grade in any of `stages`, whether it is for the starter, a
/// --program or an open drill. If she names a `part`, drills of other parts don't count.
std::optional<Graded> latest_grade(const lab::Project& project,
                                   const std::vector<lab::StageFolder>& stages,
                                   const std::string& part = "");

/// Returns the lesson's hints about the failure that the scorecard shows. If that test reveals a
/// mistake rather than unwritten code, known mistakes and the relevant rules follow. If `part` is
/// empty, we use the first part that failed in the latest run. Failures from before an edit don't
/// count unless their tests have run again.
std::vector<std::string> hints_for(const lab::Grade& grade, const std::filesystem::path& stage,
                                   const std::string& part = "");

/// Returns the part that hints_for() is about when no part is named, or "" if nothing has failed.
std::string part_to_explain(const lab::Grade& grade);

/// Returns the part that hints_for() is about if one of its tests reveals a mistake, or else "".
std::string part_with_mistake(const lab::Grade& grade, const std::string& part = "");

/// Returns a line that identifies the failure that hints_for() is about, or "" if there is none. It
/// stays the same for as long as the same check fails, even if the message changes.
std::string failure_key(const lab::Grade& grade, const std::filesystem::path& stage,
                        const std::string& part = "");

/// Returns the next unseen hint about the failure with this `key`, using the file `shown` to track
/// progress. Another failure starts over. Once every hint has been seen, returns them all.
std::string next_hint(const std::string& key, const std::vector<std::string>& hints,
                      const std::filesystem::path& shown);

}  // namespace octet::hints
