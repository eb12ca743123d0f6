#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "stage7-crdt-bft/api/solution.h"

namespace octet::generals::grader {

/// What a traitor tells `to`, with this path. It sends no message if this is nothing.
using TraitorStrategy =
    std::function<std::optional<Order>(const std::vector<GeneralId>& path, GeneralId to)>;

struct Scenario {
  std::vector<GeneralId> generals;  // the commander first
  std::size_t max_traitors = 0;
  std::set<GeneralId> traitors = {};
  Order order = Order::attack;  // of a loyal commander
  TraitorStrategy strategy = {};
};

/// The commander and its lieutenants: up to 10 generals, whose ids have gaps.
std::vector<GeneralId> generals(std::size_t count);

/// Plays all rounds, and ends the test if the loyal lieutenants decide wrongly. Drops messages of
/// loyal generals that rule 7e.4 does not allow, and returns what is wrong with the first of them,
/// or which message is missing.
std::string run_scenario(const Scenario& scenario);

}  // namespace octet::generals::grader
