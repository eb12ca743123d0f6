#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {

using Picks = std::map<NodeId, std::size_t>;

/// Returns hosts with the given weights and deliberately unsorted ids.
std::vector<Host> hosts_of(const std::vector<std::uint32_t>& weights);
std::vector<Host> equal_hosts(std::size_t count);
/// Shifts the ids by a seed-dependent offset. Tests of the hash ring don't use this, so that their
/// verdicts don't depend on luck.
std::vector<Host> renumbered(std::vector<Host> hosts);

/// Returns a client with a distinct address for each `number`.
Client client(std::size_t number);

/// Inserts a host of weight 0 in second place.
std::vector<Host> with_a_drained_host(std::vector<Host> hosts);

/// Picks a host, failing the test unless it appears in `hosts` with a nonzero weight.
NodeId pick_one(AnyBalancer& balancer, const std::vector<Host>& hosts, const Client& client = {});

/// Picks hosts for `count` requests that all remain in progress.
Picks pick_many(AnyBalancer& balancer, const std::vector<Host>& hosts, std::size_t count);

/// Picks hosts for `count` requests, finishing each before starting the next. During the second
/// half, we also call set_hosts() with an extra host of weight 0 before each request, which must
/// not disturb the balancer.
Picks pick_sequentially(AnyBalancer& balancer, const std::vector<Host>& hosts, std::size_t count);

/// Returns the host chosen for each of 2,000 clients, with only one request in progress at a time.
std::vector<NodeId> hosts_of_clients(AnyBalancer& balancer, const std::vector<Host>& hosts);

/// Formats `picks` as "host 7: 3, host 12: 1".
std::string to_string(const Picks& picks);

/// Like make_balancer(), but marks in the log where the steps of this balancer begin.
std::unique_ptr<AnyBalancer> new_balancer(Algorithm algorithm,
                                          std::uint64_t seed = grading::seed());

/// Calls set_hosts() and logs the list.
void list_hosts(AnyBalancer& balancer, const std::vector<Host>& hosts);

/// Checks that requests never go to unlisted, removed or zero-weight hosts (8a.1).
void expect_only_listed_hosts(Algorithm algorithm);

/// Records one pick together with the balancer's state just before it.
struct Choice {
  Host chosen;
  std::vector<Host> hosts;  // excludes hosts of weight 0
  Picks in_progress;        // includes hosts that have left the list
  std::size_t list_changes = 0;
  std::set<NodeId> once_absent;  // hosts that were unlisted or drained with requests in progress

  /// Fails the test, and logs what has happened to the list.
  [[noreturn]] void fail(const Violation& violation,
                         std::source_location site = std::source_location::current()) const;

  /// Returns the hosts that are less loaded than `chosen`, both with and without counting the new
  /// request.
  std::vector<Host> less_loaded_hosts();
};

/// Starts and finishes requests at random while hosts leave, return and change their weights, which
/// are roughly 1 to 3 times `unit`.
std::vector<Choice> choices_under_churn(Algorithm algorithm, std::uint32_t unit = 1);

}  // namespace octet::service::grader
