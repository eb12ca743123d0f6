#pragma once

#include <cstddef>
#include <vector>

namespace octet::classroom {

/// One way to use free late days on an assignment.
struct Spending {
  int days = 0;
  double worth = 0;  // what the assignment then contributes to the total
};

/// Picks one option per assignment so as to maximize their total worth within `budget` days, which
/// is a multiple-choice knapsack problem. Each assignment's options must be sorted by their days
/// and begin with one that costs none. In a tie, earlier assignments get more days. Returns the
/// positions of the chosen options.
std::vector<std::size_t> best_spending(const std::vector<std::vector<Spending>>& options,
                                       int budget);

}  // namespace octet::classroom
