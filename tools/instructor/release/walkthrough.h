#pragma once

#include <set>
#include <string>

#include "tools/shared/lessons/page.h"
#include "tools/shared/project/project.h"

namespace octet::release {

/// Assembles the students' walkthrough from a fixed introduction and those sections of `ours` that
/// belong to a `solved` part. Such a section starts with a heading like "## 2a Logical clocks", and
/// ends at the next heading that is no deeper or names an unsolved part. All other text stays
/// behind, since we can't tell what it gives away.
std::string public_walkthrough(const lab::Page& ours, const lab::StageFolder& stage,
                               const std::set<std::string>& solved);

}  // namespace octet::release
