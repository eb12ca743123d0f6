#include "two_choices.h"

#include "runtime/check.h"

namespace octet::service {

TwoChoices::TwoChoices(const BalancerConfig& config) : random_(config.seed, "two choices") {}

void TwoChoices::set_hosts(const std::vector<Host>& hosts) {
  hosts_ = with_weight(hosts);
}

std::optional<NodeId> TwoChoices::pick(const Client&) {
  if (hosts_.empty()) return std::nullopt;

  const std::size_t one = random_.below(hosts_.size());
  std::size_t other = one;
  if (hosts_.size() > 1) other = (one + 1 + random_.below(hosts_.size() - 1)) % hosts_.size();
  OCTET_CHECK(one != other || hosts_.size() == 1, "the busiest host never competes with itself");

  const Host& chosen = hosts_[loads_.is_less(hosts_[other], hosts_[one]) ? other : one];
  loads_.begin(chosen.id);
  return chosen.id;
}

void TwoChoices::finished(NodeId host) {
  loads_.end(host);
}

}  // namespace octet::service
