#pragma once

#include <filesystem>

#include "tools/instructor/release/syllabus.h"

namespace octet::release {

/// Removes the lessons and graded tests of left-out parts and records them (withheld.h). We have to
/// keep their other code because the stage's adapters and demos include it. Stages with no
/// remaining parts are removed entirely, unless a later stage depends on them.
void leave_out(const std::filesystem::path& tree, const Stages& stages);

}  // namespace octet::release
