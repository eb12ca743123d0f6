#include "tools/instructor/class/gradebook/free_days.h"

namespace octet::classroom {

std::vector<std::size_t> best_spending(const std::vector<std::vector<Spending>>& options,
                                       int budget) {
  constexpr double rounding_error = 1e-9;
  struct Plan {
    double worth = 0;
    std::size_t option = 0;
  };

  // best[i][days] is the best plan for assignment i and all later ones, given that many days.
  std::vector best(options.size() + 1, std::vector<Plan>(budget + 1));
  for (std::size_t i = options.size(); i-- > 0;) {
    for (int days = 0; days <= budget; ++days) {
      for (std::size_t option = 0; option < options[i].size(); ++option) {
        const Spending& spending = options[i][option];
        if (spending.days > days) break;
        const double worth = spending.worth + best[i + 1][days - spending.days].worth;
        if (worth > best[i][days].worth - rounding_error) best[i][days] = {worth, option};
      }
    }
  }

  std::vector<std::size_t> chosen;
  for (std::size_t i = 0; i < options.size(); ++i) {
    chosen.push_back(best[i][budget].option);
    budget -= options[i][chosen.back()].days;
  }
  return chosen;
}

}  // namespace octet::classroom
