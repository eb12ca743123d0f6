#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/balancing/balancer_cases.h"
#include "graders/stage8-capstone/require.h"

namespace octet::service::grader {
namespace {

GRADED_TEST(TwoChoices, TheBusierOneIsNeverChosen, 4,
            "the two candidates are distinct, so the busiest host is never chosen" +
                cite("8a.1", "8a.6")) {
  expect_only_listed_hosts(Algorithm::two_choices);
  for (const std::uint32_t unit : {1, 1'000, 1'000'000'000}) {
    for (Choice& choice : choices_under_churn(Algorithm::two_choices, unit)) {
      if (choice.less_loaded_hosts().size() + 1 < choice.hosts.size()) continue;
      choice.fail(
          fmt::format("host {} is the busiest one in the list for its weight, but it gets the next "
                      "request; the requests in progress are {}",
                      choice.chosen.id.value, to_string(choice.in_progress)) +
          cite("8a.6"));
    }
  }
}

/// Checks that candidates are drawn uniformly, after loading host i with 2 * i requests per unit of
/// weight. If `swaps` is set, the second and third hosts trade loads so that the list is not sorted
/// by load.
void expect_all_pairs(const std::vector<Host>& list, bool swaps = false) {
  std::vector<Host> hosts = list;
  if (swaps) std::swap(hosts[1], hosts[2]);
  const auto balancer = make_balancer(Algorithm::two_choices, {.seed = grading::seed()});
  for (std::size_t i = 1; i < hosts.size(); ++i) {
    balancer->set_hosts({hosts[i]});
    pick_many(*balancer, hosts, 2 * i * hosts[i].weight);
  }

  balancer->set_hosts(list);
  constexpr std::size_t requests = 10'000;
  Picks picks = pick_sequentially(*balancer, list, requests);

  const auto pairs = static_cast<double>(hosts.size() * (hosts.size() - 1)) / 2;
  for (std::size_t i = 0; i < hosts.size(); ++i) {
    // Host i wins whenever it is paired with a later, and therefore busier, host.
    const double expected = requests * static_cast<double>(hosts.size() - 1 - i) / pairs;
    const auto got = static_cast<double>(picks[hosts[i].id]);

    // A tolerance of 250 is at least five standard deviations, so a correct solution fails this
    // check with a probability below 1e-6.
    constexpr double tolerance = 250;
    require(std::abs(got - expected) <= tolerance, cite("8a.6"),
            "with two random candidates, the host that is busier than {} others must get about "
            "{:.0f} of 10,000 requests, but it got {:.0f}: {}",
            i, expected, got, to_string(picks));
  }
}

GRADED_TEST(TwoChoices, OnlyTwoAreSampled, 2,
            "the candidates are drawn uniformly at random, so the least loaded host does not get "
            "every request" +
                cite("8a.6")) {
  expect_all_pairs(renumbered(equal_hosts(10)));
  expect_all_pairs({{.id = 3}, {.id = 8}, {.id = 20}, {.id = 41}}, /*swaps=*/true);
  expect_all_pairs(hosts_of({1, 9, 4}));
  expect_all_pairs(hosts_of({5, 1, 1, 2, 9, 3}));
}

}  // namespace
}  // namespace octet::service::grader
