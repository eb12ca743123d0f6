#include <fmt/format.h>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/balancing/balancer_cases.h"
#include "graders/stage8-capstone/balancing/costs.h"
#include "graders/stage8-capstone/require.h"

namespace octet::service::grader {
namespace {

void expect_the_least_loaded(std::uint32_t unit) {
  for (Choice& choice : choices_under_churn(Algorithm::least_connections, unit)) {
    const Host& chosen = choice.chosen;
    const std::vector<Host> better = choice.less_loaded_hosts();
    if (better.empty()) continue;
    choice.fail(fmt::format("host {} of weight {} is less loaded than host {} of weight {}, "
                            "which gets the next request; the requests in progress are {}",
                            better[0].id.value, better[0].weight, chosen.id.value, chosen.weight,
                            to_string(choice.in_progress)) +
                cite("8a.5"));
  }
}

GRADED_TEST(LeastConnections, TheLeastLoadedHostIsNext, 4,
            "a request goes to a host with the fewest requests in progress" +
                cite("8a.1", "8a.5")) {
  expect_only_listed_hosts(Algorithm::least_connections);
  expect_the_least_loaded(/*unit=*/1);
}

GRADED_TEST(LeastConnections, EqualHostsShareTheWork, 2,
            "requests are spread over all the hosts that are tied for the lowest load" +
                cite("8a.5")) {
  const std::vector<Host> hosts = renumbered(equal_hosts(4));
  const auto balancer = make_balancer(Algorithm::least_connections, {.seed = grading::seed()});
  balancer->set_hosts(hosts);

  // With random tie-breaking, the probability that a host receives fewer than 800 of its expected
  // 1,000 requests is below exp(-1000 * 0.2^2 / 2) = 2e-9 (Chernoff).
  constexpr std::size_t min_requests = 800;
  const Picks picks = pick_sequentially(*balancer, hosts, /*count=*/4'000);
  for (const Host& host : hosts) {
    require(picks.contains(host.id) && picks.at(host.id) >= min_requests, cite("8a.5"),
            "each of 4 idle hosts must get about 1,000 of 4,000 requests, but they got {}",
            to_string(picks));
  }

  const Picks loads = pick_many(*balancer, hosts, /*count=*/10);
  const Picks busy = pick_sequentially(*balancer, hosts, /*count=*/200);
  require(busy.size() == 2, cite("8a.5"),
          "10 requests in progress must leave two hosts with only 2, which must share the next 200 "
          "short ones; the 10 went to {}, and the 200 to {}",
          to_string(loads), to_string(busy));
}

GRADED_TEST(LeastConnections, WeightsAndRejoiningHosts, 2,
            "loads are relative to weights, and are remembered when the host list changes" +
                cite("8a.5")) {
  for (const std::uint32_t unit : {100, 1'000, 1'000'000'000}) expect_the_least_loaded(unit);
  log_quiet_latency();
}

}  // namespace
}  // namespace octet::service::grader
