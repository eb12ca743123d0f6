#pragma once

#include <string>

#include "graders/stage5-membership/shards/layout.h"

namespace octet::shards::grader {

/// Says why this change cannot make `after` out of `before`, or nothing (5h.3).
std::string check_map_change(const Change& change, const Map& before, const Map& after);

}  // namespace octet::shards::grader
