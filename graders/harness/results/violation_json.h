#pragma once

#include <nlohmann/json.hpp>

#include "graders/harness/results/violation.h"

namespace octet::grading {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Violation, rule, property, nodes, values)

}  // namespace octet::grading
