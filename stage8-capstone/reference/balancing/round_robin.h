#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "stage8-capstone/api/balancing.h"

namespace octet::service {

/// Round robin: the hosts take turns (8a.2). Weights do not count, but a host without weight gets
/// nothing.
class RoundRobin {
 public:
  explicit RoundRobin(const BalancerConfig& config);

  /// These hosts can get requests from now on. Requests in progress at other hosts go on.
  void set_hosts(const std::vector<Host>& hosts);
  /// Chooses a host for a request of this client. The request is in progress from now on. Returns
  /// nothing if no host can get requests.
  std::optional<NodeId> pick(const Client& client);
  /// A request at this host has ended: with a response, with an error, or because its client left.
  void finished(NodeId host);

 private:
  std::vector<NodeId> hosts_;
  std::size_t next_ = 0;  // may be behind the last host, after hosts have left
};

}  // namespace octet::service
