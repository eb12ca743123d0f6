#pragma once

#include <string>

#include "tools/shared/grading/grades.h"

/// Helpers for amending Gradescope's results file, all of which are no-ops if `file` is an empty
/// string.
namespace octet::lab::gradescope {

/// Writes the results file directly, for example when the grader could not produce one.
void write(const std::string& file, nlohmann::ordered_json results);

/// Appends remarks that the student will see next to the score.
void add_remarks(const std::string& file, const std::string& remarks);

/// Gradescope shows these values only if the instructor enables its leaderboard.
void add_leaderboard(const std::string& file, const StageFolder& stage, const Grade& grade);

}  // namespace octet::lab::gradescope
