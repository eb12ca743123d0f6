#pragma once

#include <cstdint>

#include "runtime/model_checker/explore.h"
#include "runtime/violation.h"

namespace octet::partitioning::grader {

/// Model-checks up to `max_states` states. An unreached goal fails the test, citing `rule`, only if
/// the search was exhaustive, since a correct design might simply have more states.
void check_model(const model_checker::Model& model, std::uint64_t max_states, const Citation& rule);

}  // namespace octet::partitioning::grader
