
#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/balancing/balancer_cases.h"
#include "graders/stage8-capstone/require.h"

namespace octet::service::trial {
namespace {

GRADED_TEST(TwoChoices, TheBusierOneIsNeverChosen, 2,
            "the two candidates are different, so the busiest host gets nothing (8a.1, 8a.6)") {
  expect_only_listed_hosts(Algorithm::two_choices);
  for (const std::size_t size : {2, 3, 10}) {
    const std::vector<Host> hosts = equal_hosts(size);
    const auto balancer = make_balancer(Algorithm::two_choices, {.seed = grading::seed()});
    balancer->set_hosts({hosts[0]});
    pick_many(*balancer, hosts, 10);
    balancer->set_hosts(hosts);
    Picks picks = pick_in_turn(*balancer, hosts, 1'000);
    require(picks[hosts[0].id] == 0,
            "host {} has 10 requests in progress and the other {} have none, but of 1,000 requests "
            "it got {} (8a.6)",
            hosts[0].id.value, size - 1, picks[hosts[0].id]);
  }
  const std::vector<Host> unequal = hosts_of({100, 300});  // both are candidates for every request
  const auto balancer = make_balancer(Algorithm::two_choices, {.seed = grading::seed()});
  balancer->set_hosts(unequal);
  Picks picks = pick_many(*balancer, unequal, 200);
  require(picks[unequal[0].id] >= 49 && picks[unequal[0].id] <= 51,
          "hosts with the weights 100 and 300 must have about 50 and 150 of 200 requests in "
          "progress, but they have {} (8a.6)",
          text_of(picks));
  for (Choice& choice : choices_in_a_busy_tier(Algorithm::two_choices)) {
    require(choice.better_hosts().size() + 1 < choice.hosts.size(),
            "host {} is the busiest one in the list for its weight, but it gets the next request; "
            "the requests in progress are {} (8a.6)",
            choice.chosen.id.value, text_of(choice.in_progress));
  }
}

GRADED_TEST(TwoChoices, ThereAreOnlyTwo, 1,
            "the candidates are random, so others than the idlest host get requests, too (8a.6)") {
  const std::vector<Host> hosts = equal_hosts(10);
  const auto balancer = make_balancer(Algorithm::two_choices, {.seed = grading::seed()});
  for (std::size_t i = 1; i < hosts.size(); ++i) {
    balancer->set_hosts({hosts[i]});
    pick_many(*balancer, hosts, i);  // so host number i has i requests
  }
  balancer->set_hosts(hosts);
  Picks picks = pick_in_turn(*balancer, hosts, 10'000);
  // Host number i wins against the hosts behind it: with 9 - i of the 45 pairs.
  for (std::size_t i = 0; i < hosts.size(); ++i) {
    const double expected = 10'000.0 * static_cast<double>(9 - i) / 45;
    const auto got = static_cast<double>(picks[hosts[i].id]);
    // Six standard deviations at most: a correct solution fails with a probability below 1e-7.
    require(std::abs(got - expected) <= 250,
            "with two random candidates, the host with {} requests in progress must get about "
            "{:.0f} of 10,000 requests, but it got {:.0f}: {} (8a.6)",
            i, expected, got, text_of(picks));
  }
}

}  // namespace
}  // namespace octet::service::trial
