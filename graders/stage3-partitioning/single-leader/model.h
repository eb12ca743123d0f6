#pragma once

#include <vector>

#include "runtime/model_checker/model.h"
#include "stage3-partitioning/api/single_leader.h"

namespace octet::single_leader::grader {

/// Returns an input that the model checker may deliver to replica `id`.
model_checker::GivenInput given(NodeId id, const Input& input);

/// Three replicas with `min_replicas` 2, and the invariants of rule 3c.4.
model_checker::Model three_replicas(const std::vector<model_checker::GivenInput>& inputs);

}  // namespace octet::single_leader::grader
