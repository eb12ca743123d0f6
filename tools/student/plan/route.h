#pragma once

#include <string>
#include <vector>

#include "tools/shared/lessons/steps.h"
#include "tools/shared/project/project.h"

/// A route is the sequence of parts that a student intends to complete.
namespace octet::plan {

/// Returns the parts that the student's course assigns, in the order of their deadlines, or the
/// main path if she has no course.
std::vector<std::string> default_route(const lab::Project& project);

/// Returns the parts of the student's saved plan, falling back to default_route(). A plan can't
/// drop what her course assigns, which includes stages released after she made it.
std::vector<std::string> route_of(const lab::Project& project);

/// Whether the part's latest grade has all the points that the tests in this tree can earn.
bool is_done(const lab::Project& project, const lab::Part& part);

/// Returns the time of the latest change to the stage's starter/.
std::filesystem::file_time_type last_edit(const lab::StageFolder& stage);

/// Describes what to read and run next: the part that the student is working on or, once that is
/// done, the next one on her route. Returns nullopt at the end of the route.
std::optional<lab::NextStep> what_next(const lab::Project& project);

/// Returns the step of the part that she has to do next, or nullopt if all of them pass.
std::optional<int> first_unfinished_step(const lab::Project& project, const lab::StageFolder& stage,
                                         const lab::Part& part);

/// Explains why what_next() returns to an earlier stage after the route's last part. Returns "" in
/// any other situation.
std::string why_go_back(const lab::Project& project);

/// Whether the commands that we suggest for this part need --on-reference, because the student has
/// used it for the stage's latest grade or has skipped an earlier stage that the part builds on.
bool is_borrowing(const lab::Project& project, const lab::StageFolder& stage,
                  const lab::Part& part);

}  // namespace octet::plan
