#include "weighted.h"

#include <algorithm>
#include <cmath>

#include "loads.h"

namespace octet::service {

Weighted::Weighted(const BalancerConfig&) {}

/// A host that stays keeps its credit. Otherwise a light host would never have its turn while the
/// list is renewed often.
void Weighted::set_hosts(const std::vector<Host>& hosts) {
  std::vector<Peer> peers;
  for (const Host& host : with_weight(hosts)) {
    const auto known =
        std::ranges::find(peers_, host.id, [](const Peer& peer) { return peer.host.id; });
    peers.push_back({host, known == peers_.end() ? 0 : known->current_weight});
  }
  // The sum of the weights is the price of a turn, and credits follow that price.
  const double scale = peers_.empty() ? 1 : sum_of_weights(peers) / sum_of_weights(peers_);
  for (Peer& peer : peers) {
    peer.current_weight = std::llround(static_cast<double>(peer.current_weight) * scale);
  }
  peers_ = std::move(peers);
}

/// The method of nginx: every host earns its weight, the richest one has its turn and pays for all.
std::optional<NodeId> Weighted::pick(const Client&) {
  if (peers_.empty()) return std::nullopt;
  std::int64_t total = 0;
  for (Peer& peer : peers_) {
    peer.current_weight += peer.host.weight;
    total += peer.host.weight;
  }
  Peer& selected = *std::ranges::max_element(peers_, {}, &Peer::current_weight);
  selected.current_weight -= total;
  return selected.host.id;
}

void Weighted::finished(NodeId) {}

double Weighted::sum_of_weights(const std::vector<Peer>& peers) {
  double sum = 0;
  for (const Peer& peer : peers) sum += peer.host.weight;
  return sum;
}

}  // namespace octet::service
