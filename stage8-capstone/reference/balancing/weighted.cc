#include "weighted.h"

#include <algorithm>
#include <cmath>

#include "loads.h"
#include "runtime/check.h"

namespace octet::service {

Weighted::Weighted(const BalancerConfig&) {}

/// We preserve the credit of hosts that remain in the list, because otherwise frequent updates
/// would starve a host with a low weight.
void Weighted::set_hosts(const std::vector<Host>& hosts) {
  std::vector<Peer> peers;
  for (const Host& host : with_weight(hosts)) {
    const auto known =
        std::ranges::find(peers_, host.id, [](const Peer& peer) { return peer.host.id; });
    peers.push_back({host, known == peers_.end() ? 0 : known->current_weight});
  }

  // Since a turn costs the sum of the weights, we need to rescale the credits when that sum
  // changes.
  const double scale = peers_.empty() ? 1 : sum_of_weights(peers) / sum_of_weights(peers_);
  for (Peer& peer : peers) {
    peer.current_weight = std::llround(static_cast<double>(peer.current_weight) * scale);
  }

  peers_ = std::move(peers);
}

/// Uses nginx's smooth weighted round robin: we add each host's weight to its credit, select the
/// host with the most credit, and charge that host the sum of all weights.
std::optional<NodeId> Weighted::pick(const Client&) {
  if (peers_.empty()) return std::nullopt;

  std::int64_t total = 0;
  for (Peer& peer : peers_) {
    OCTET_CHECK(peer.host.weight > 0, "a drained host can't spend leftover credit");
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
