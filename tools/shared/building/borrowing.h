#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"

/// Decides what --on-reference borrows. Besides our solutions to earlier stages, it links ours for
/// the parts of the same stage that a program needs and the student hasn't begun.
namespace octet::lab {

/// Returns the untouched parts of the stage that `part` links, provided that our solution is in the
/// tree. Parts that complete the same class, such as 4a and 4b, are borrowed together or not at
/// all, and the result never contains our solution to `part` itself.
std::vector<Part> borrowable_for_tests(const StageFolder& stage, const Part& part);

/// Returns the groups of inseparable parts that `part` could borrow if the student hadn't edited
/// them.
std::vector<std::vector<Part>> groups_kept_by_edits(const StageFolder& stage, const Part& part);

/// Like grader_target(), for the student's solution with everything that `part` can borrow.
std::string borrowing_grader(const StageFolder& stage, const Part& part);

/// Like build_demo(), but honors --on-reference, or suggests it if the program lacks a part.
std::filesystem::path build_borrowing_demo(const Project& project, const StageFolder& stage,
                                           SolutionKind kind, bool on_reference,
                                           const std::string& name,
                                           const std::string& preset = "dev");

}  // namespace octet::lab
