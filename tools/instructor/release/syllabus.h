#pragma once

#include <set>
#include <string>
#include <vector>

#include "tools/instructor/release/contents.h"
#include "tools/shared/project/project.h"
#include "tools/student/plan/course.h"

/// Determines which parts a course includes. Below, a "word" selects either a stage ("3") or a part
/// ("1e").
namespace octet::release {

using Stages = std::vector<lab::StageFolder>;

/// Returns a release's stages as ./lab will see them in the student tree. Throws UsageError if a
/// word is unknown or if students couldn't complete the remaining parts.
Stages syllabus(const Stages& all, const Contents& contents);

/// Returns the parts whose solutions are released: `contents.solved_parts`, any part through stage
/// `contents.solutions` that the course includes or requires, and their dependencies.
std::set<std::string> solved_parts(const Stages& stages, const Contents& contents);

/// Returns the left_out words that exclude everything except `only`.
std::vector<std::string> all_but(const Stages& all, const std::vector<std::string>& only);

/// Updates `contents` with the course's settings and its hidden tests.
void follow_course(const plan::Course& course, Contents& contents);

/// Lists the parts and the solutions in `contents` one by one. A release records these lists rather
/// than whole stages, because a stage can later gain a part that nobody has asked to release.
Contents itemized(const Stages& all, Contents contents);

/// Returns the number of the last stage with any parts, which has to exist.
int last_stage(const Stages& stages);

}  // namespace octet::release
