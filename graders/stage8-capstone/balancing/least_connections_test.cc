
#include <fmt/format.h>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/balancing/balancer_cases.h"
#include "graders/stage8-capstone/require.h"

namespace octet::service::trial {
namespace {

GRADED_TEST(LeastConnections, TheLeastLoadedHostIsNext, 2,
            "a request goes to a host with the fewest requests in progress (8a.1, 8a.5)") {
  expect_only_listed_hosts(Algorithm::least_connections);
  for (Choice& choice : choices_in_a_busy_tier(Algorithm::least_connections)) {
    const Host& chosen = choice.chosen;
    const std::vector<Host> better = choice.better_hosts();
    if (better.empty()) continue;
    grading::fail(
        fmt::format("host {} of weight {} is less loaded than host {} of weight {}, which gets the "
                    "next request; the requests in progress are {} (8a.5)",
                    better[0].id.value, better[0].weight, chosen.id.value, chosen.weight,
                    text_of(choice.in_progress)));
  }
}

GRADED_TEST(LeastConnections, EqualHostsShareTheWork, 1,
            "when all hosts are idle, the requests are spread over them (8a.5)") {
  const std::vector<Host> hosts = equal_hosts(4);
  const auto balancer = make_balancer(Algorithm::least_connections, {.seed = grading::seed()});
  balancer->set_hosts(hosts);
  // A random choice gives a host less than 800 of an expected 1,000 requests with a probability
  // below exp(-1000 * 0.2^2 / 2) = 2e-9 (Chernoff).
  const Picks picks = pick_in_turn(*balancer, hosts, 4'000);
  for (const Host& host : hosts) {
    require(picks.contains(host.id) && picks.at(host.id) >= 800,
            "each of 4 idle hosts must get about 1,000 of 4,000 requests, but they got {} (8a.5)",
            text_of(picks));
  }
}

GRADED_TEST(LeastConnections, WeightsAndReturns, 1,
            "loads are compared with weights, and outlive a change of the list (8a.5)") {
  const std::vector<Host> hosts = hosts_of({100, 300});
  const auto balancer = make_balancer(Algorithm::least_connections, {.seed = grading::seed()});
  balancer->set_hosts(hosts);
  const Picks picks = pick_many(*balancer, hosts, 200);
  const std::size_t light = picks.contains(hosts[0].id) ? picks.at(hosts[0].id) : 0;
  require(light >= 49 && light <= 51,
          "hosts with the weights 100 and 300 must have about 50 and 150 of 200 requests in "
          "progress, but they have {} (8a.5)",
          text_of(picks));
  balancer->set_hosts({hosts[0]});
  balancer->set_hosts(hosts);  // host 1 was away for a moment, and its requests go on
  for (std::size_t i = 0; i < light; ++i) balancer->finished(hosts[0].id);
  const Picks more = pick_many(*balancer, hosts, 40);
  require(!more.contains(hosts[1].id),
          "host {} was away from the list while it had {} requests; the next 40 must go to the "
          "idle host {}, but they went to {} (8a.5)",
          hosts[1].id.value, picks.at(hosts[1].id), hosts[0].id.value, text_of(more));
}

}  // namespace
}  // namespace octet::service::trial
