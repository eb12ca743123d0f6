#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "runtime/violation.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::generals::grader {

/// Returns the order that a traitor sends to `to` along `path`, or nullopt to remain silent.
using TraitorStrategy =
    std::function<std::optional<Order>(const std::vector<GeneralId>& path, GeneralId to)>;

struct Scenario {
  std::vector<GeneralId> generals;  // the commander first
  std::size_t max_traitors = 0;
  std::set<GeneralId> traitors = {};
  Order order = Order::attack;  // used if the commander is loyal
  TraitorStrategy strategy = {};
};

/// Returns up to 10 nonconsecutive ids, starting with the commander's.
std::vector<GeneralId> generals(std::size_t count);

/// Runs all rounds and fails the test if the loyal lieutenants decide incorrectly. Returns the
/// first violation of rule 7e.4 by a loyal general (an omitted message, or an invalid one, which we
/// drop), or "".
Violation run_scenario(const Scenario& scenario);

}  // namespace octet::generals::grader
