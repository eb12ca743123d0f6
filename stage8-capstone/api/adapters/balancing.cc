#include "balancing/bounded_hash.h"
#include "balancing/least_connections.h"
#include "balancing/round_robin.h"
#include "balancing/two_choices.h"
#include "balancing/weighted.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

template <class Balancer>
class ErasedBalancer final : public AnyBalancer {
 public:
  explicit ErasedBalancer(const BalancerConfig& config) : balancer_(config) {}
  void set_hosts(const std::vector<Host>& hosts) override { balancer_.set_hosts(hosts); }
  std::optional<NodeId> pick(const Client& client) override { return balancer_.pick(client); }
  void finished(NodeId host) override { balancer_.finished(host); }

 private:
  Balancer balancer_;
};

}  // namespace

std::unique_ptr<AnyBalancer> make_balancer(Algorithm algorithm, const BalancerConfig& config) {
  switch (algorithm) {
    case Algorithm::round_robin:
      return std::make_unique<ErasedBalancer<RoundRobin>>(config);
    case Algorithm::weighted:
      return std::make_unique<ErasedBalancer<Weighted>>(config);
    case Algorithm::least_connections:
      return std::make_unique<ErasedBalancer<LeastConnections>>(config);
    case Algorithm::two_choices:
      return std::make_unique<ErasedBalancer<TwoChoices>>(config);
    case Algorithm::bounded_hash:
      return std::make_unique<ErasedBalancer<BoundedHash>>(config);
  }
  return nullptr;
}

}  // namespace octet::service
