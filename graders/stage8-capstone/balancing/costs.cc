#include "graders/stage8-capstone/balancing/costs.h"

#include <algorithm>

#include "graders/harness/cost.h"
#include "graders/stage8-capstone/balancing/balancer_cases.h"

namespace octet::service::grader {

void log_missed_turns() {
  // The two light hosts have 200 of the total weight of about 700.
  constexpr std::uint32_t requests = 350;
  constexpr int due_turns = 100;

  const auto balancer = make_balancer(Algorithm::weighted, {});
  int turns = 0;
  for (std::uint32_t i = 0; i < requests; ++i) {
    const std::vector<Host> hosts = hosts_of({500 + i % 2, 100, 100});
    balancer->set_hosts(hosts);
    turns += pick_one(*balancer, hosts) != hosts[0].id;
  }
  grading::log_cost("missed_turns", std::max(0, due_turns - turns));
}

void log_quiet_latency() {
  const std::vector<Host> hosts = hosts_of({4, 1, 1});
  const auto balancer = make_balancer(Algorithm::least_connections, {});
  balancer->set_hosts(hosts);
  constexpr std::size_t requests = 300;
  Picks picks = pick_sequentially(*balancer, hosts, requests);

  constexpr std::size_t work_ms = 40;  // on a host of weight 1
  std::size_t total_ms = 0;
  for (const Host& host : hosts) total_ms += picks[host.id] * work_ms / host.weight;
  grading::log_cost("quiet_ms", total_ms / requests);
}

void log_affinity_losses() {
  const std::vector<Host> equal = equal_hosts(4);
  const std::vector<Host> unequal = hosts_of({5, 1, 1, 1});
  const auto balancer = make_balancer(Algorithm::bounded_hash, {});
  balancer->set_hosts(equal);
  const std::vector<NodeId> before = hosts_of_clients(*balancer, equal);
  balancer->set_hosts(unequal);
  const std::vector<NodeId> after = hosts_of_clients(*balancer, unequal);

  std::size_t moved = 0;
  std::size_t overflowed = 0;
  for (std::size_t i = 0; i < after.size(); ++i) {
    moved += before[i] != after[i];
    overflowed += pick_one(*balancer, unequal, client(i)) != after[i];
  }

  grading::log_cost("moved", moved);
  grading::log_cost("overflowed", overflowed);
}

}  // namespace octet::service::grader
