#include "weighted.h"

#include <algorithm>
#include <cmath>

#include "loads.h"

namespace octet::service {

Weighted::Weighted(const BalancerConfig&) {}

/// A host that stays keeps its credit. Otherwise a light host would never have its turn while the
/// list is renewed often.
void Weighted::set_hosts(const std::vector<Host>& hosts) {
  std::vector<Turn> turns;
  for (const Host& host : with_weight(hosts)) {
    const auto known =
        std::ranges::find(turns_, host.id, [](const Turn& turn) { return turn.host.id; });
    turns.push_back({host, known == turns_.end() ? 0 : known->credit});
  }
  // The sum of the weights is the price of a turn, and credits follow that price.
  const double scale = turns_.empty() ? 1 : sum_of_weights(turns) / sum_of_weights(turns_);
  for (Turn& turn : turns) turn.credit = std::llround(static_cast<double>(turn.credit) * scale);
  turns_ = std::move(turns);
}

/// The method of nginx: every host earns its weight, the richest one has its turn and pays for all.
std::optional<NodeId> Weighted::pick(const Client&) {
  if (turns_.empty()) return std::nullopt;
  std::int64_t total = 0;
  for (Turn& turn : turns_) {
    turn.credit += turn.host.weight;
    total += turn.host.weight;
  }
  Turn& richest = *std::ranges::max_element(turns_, {}, &Turn::credit);
  richest.credit -= total;
  return richest.host.id;
}

void Weighted::finished(NodeId) {}

double Weighted::sum_of_weights(const std::vector<Turn>& turns) {
  double sum = 0;
  for (const Turn& turn : turns) sum += turn.host.weight;
  return sum;
}

}  // namespace octet::service
