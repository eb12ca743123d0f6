#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "stage8-capstone/api/solution.h"

namespace octet::service::app {

/// Decides where the stand-in proxy sends a request. The student's Health (8b) reports which hosts
/// are usable, and her balancer (8a) picks one of them. Until she has written these classes, no
/// host is ever ejected and the hosts take turns.
class Routing {
 public:
  /// A request in progress, to be passed to finished().
  struct Route {
    NodeId host;
    std::shared_ptr<AnyBalancer> picked_by = {};  // outlives a change of algorithm
  };

  explicit Routing(const ProxyConfig& config);

  void set_hosts(const std::vector<Host>& hosts, Algorithm algorithm);
  std::vector<Host> usable(Clock::time_point now) const;

  /// Chooses a usable host that the request hasn't `tried` yet, if there is one.
  std::optional<Route> pick(const Client& client, const std::vector<NodeId>& tried,
                            Clock::time_point now);
  void finished(const Route& route, Outcome outcome, Clock::time_point now);
  void checked(NodeId host, bool passed, Clock::time_point now);

 private:
  BalancerConfig balancer_config_;
  std::vector<Host> hosts_;
  std::optional<Algorithm> algorithm_;
  std::shared_ptr<AnyBalancer> balancer_;  // null if the algorithm isn't written
  std::vector<Host> listed_;               // the hosts that the balancer knows
  std::unique_ptr<AnyHealth> health_;      // null without part 8b
  std::uint64_t checks_ = 0;
  std::size_t turn_ = 0;
};

}  // namespace octet::service::app
