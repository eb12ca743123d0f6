// Part 8a: five load-balancing algorithms, each tested in a separate file. Start with this one,
// then read weighted_test.cc, least_connections_test.cc, two_choices_test.cc and
// bounded_hash_test.cc.

#include <algorithm>
#include <cstdint>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/balancing/balancer_cases.h"
#include "graders/stage8-capstone/require.h"

namespace octet::service::grader {
namespace {

/// Checks that any n consecutive requests reach all n hosts.
void expect_round_robin(AnyBalancer& balancer, const std::vector<Host>& hosts,
                        std::size_t requests) {
  std::vector<NodeId> rotation;
  while (rotation.size() < hosts.size()) {
    const NodeId host = pick_one(balancer, hosts);
    require(!std::ranges::contains(rotation, host), cite("8a.2"),
            "{0} consecutive requests must reach {0} hosts, but host {1} got two", hosts.size(),
            host.value);
    rotation.push_back(host);
  }

  for (std::size_t i = rotation.size(); i < requests; ++i) {
    const NodeId next = rotation[i % rotation.size()];
    const NodeId host = pick_one(balancer, hosts);
    require(host == next, cite("8a.2"),
            "hosts must take turns, so request {} must go to host {}, but it goes to host {}",
            i + 1, next.value, host.value);
  }
}

GRADED_TEST(RoundRobin, HostsTakeTurns, 2,
            "any n consecutive requests reach each of n hosts once" + cite("8a.1", "8a.2")) {
  expect_only_listed_hosts(Algorithm::round_robin);
  for (const std::size_t size : {1, 2, 3, 7}) {
    const auto balancer = new_balancer(Algorithm::round_robin);
    const std::vector<Host> hosts = renumbered(equal_hosts(size));
    list_hosts(*balancer, hosts);
    // This many requests overflow a 16-bit counter.
    expect_round_robin(*balancer, hosts, /*requests=*/70'000);
  }

  const auto balancer = new_balancer(Algorithm::round_robin);
  std::vector<Host> hosts = hosts_of({5, 0, 0, 1, 300});  // nonzero weights are all equivalent
  list_hosts(*balancer, hosts);
  std::erase_if(hosts, [](const Host& host) { return host.weight == 0; });
  expect_round_robin(*balancer, hosts, /*requests=*/30);
}

GRADED_TEST(RoundRobin, AnySeedAndAnyChange, 2,
            "hosts take turns with any seed and after any change to the list" + cite("8a.2")) {
  // A cursor that starts at one of these seeds soon overflows its type.
  for (const std::uint64_t seed : {std::uint64_t{INT32_MAX} - 5, std::uint64_t{UINT32_MAX} - 5,
                                   std::uint64_t{INT64_MAX} - 5, UINT64_MAX - 5, UINT64_MAX}) {
    const auto balancer = new_balancer(Algorithm::round_robin, seed);
    std::vector<Host> hosts = renumbered(equal_hosts(7));
    list_hosts(*balancer, hosts);
    expect_round_robin(*balancer, hosts, /*requests=*/20);
    for (const std::size_t size : {3, 5, 1, 2}) {  // shrinking can leave a cursor past the end
      hosts = renumbered(equal_hosts(size));
      list_hosts(*balancer, hosts);
      expect_round_robin(*balancer, hosts, /*requests=*/12);
    }
  }
}

GRADED_TEST(RoundRobin, AnEqualListChangesNothing, 2,
            "the rotation continues when the same list is set again" + cite("8a.2")) {
  const auto balancer = new_balancer(Algorithm::round_robin);
  std::vector<Host> hosts = renumbered(equal_hosts(4));
  for (const std::uint32_t growth : {0, 1}) {
    Picks picks;
    for (int i = 0; i < 40; ++i) {
      hosts[2].weight += growth;  // must not affect the rotation
      balancer->set_hosts(with_a_drained_host(hosts));
      ++picks[pick_one(*balancer, hosts)];
    }
    for (const Host& host : hosts) {
      require(picks[host.id] == 10, cite("8a.2"),
              "set_hosts() is called with the same 4 hosts before each request{}; each host must "
              "get 10 of 40 requests, but the counts were {}",
              growth > 0 ? ", one with a growing weight" : "", to_string(picks));
    }
  }
}

}  // namespace
}  // namespace octet::service::grader
