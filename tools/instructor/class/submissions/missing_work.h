#pragma once

#include <filesystem>
#include <string>

#include "tools/instructor/class/submissions/handed_in.h"

/// Where a student's files are missing or untouched, we grade the starter. That is fair only if she
/// hasn't done the work, so any sign that she has becomes a doubt for the staff to settle.
namespace octet::classroom {

/// Adds `reason` as a doubt about each part in which the attempt has no code of its own.
void doubt_untouched_parts(const std::string& reason, const lab::StageFolder& stage,
                           Attempt& attempt);

/// Adds doubts for the archives in `submission`, and for edited or unreadable copies of the files
/// that the attempt has left untouched.
void look_for_misplaced_work(const std::filesystem::path& submission, const lab::StageFolder& stage,
                             Attempt& attempt);

/// Returns a doubt about the assignment's parts or those that they extend, or "" if there is none.
std::string doubt_about(const Attempt& attempt, const lab::StageFolder& assigned);

}  // namespace octet::classroom
