#pragma once

#include <cstdint>
#include <string>

#include "checker/linearizability/history.h"
#include "runtime/search/search.h"

/// Verdicts on histories and searches, which several parts need.
namespace octet::partitioning::trial {

/// Explains why the operations on this key are not linearizable. Returns "" if they are.
std::string why_not_linearizable(const std::string& key, const checker::Operations& operations);

/// A goal that was not reached fails the test only if the search has seen all states. A design with
/// more states may need longer.
void search_to_all_goals(const search::Model& model, std::uint64_t max_states);

}  // namespace octet::partitioning::trial
