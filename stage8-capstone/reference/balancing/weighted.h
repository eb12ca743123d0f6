#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "stage8-capstone/api/balancing.h"

namespace octet::service {

/// Weighted round robin: each host gets requests in proportion to its weight (8a.3), and its turns
/// are spread evenly (8a.4).
class Weighted {
 public:
  explicit Weighted(const BalancerConfig& config);

  void set_hosts(const std::vector<Host>& hosts);
  std::optional<NodeId> pick(const Client& client);
  void finished(NodeId host);

 private:
  struct Peer {
    Host host;
    std::int64_t current_weight = 0;  // what the host is owed, in shares of one request
  };

  static double sum_of_weights(const std::vector<Peer>& peers);

  std::vector<Peer> peers_;
};

}  // namespace octet::service
