#pragma once

#include "stage3-partitioning/apps/store/operator.h"

namespace octet::store::demo {

/// The main() of an operator's process (runtime/tcp/operator.h). Nodes of --clients have no slots
/// in the first map.
int run_operator(int argc, char** argv, decltype(OperatorOptions::plan) plan);

}  // namespace octet::store::demo
