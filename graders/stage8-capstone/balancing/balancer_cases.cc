#include "graders/stage8-capstone/balancing/balancer_cases.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "graders/stage8-capstone/require.h"
#include "runtime/text/count_of.h"
#include "testing/random.h"

namespace octet::service::grader {
namespace {

/// Gives the balancer a random list, sometimes after an empty one. Between two and five hosts have
/// a weight of roughly 1 to 3 times `unit`, and any others are drained. Returns the hosts that have
/// a weight.
std::vector<Host> change_hosts(AnyBalancer& balancer, std::uint32_t unit, Random& random) {
  constexpr std::size_t max_hosts = 5;
  std::vector<Host> hosts = equal_hosts(max_hosts);
  grading::shuffle(hosts, random);
  if (random.below(10) == 0) balancer.set_hosts({});

  const std::size_t working = 2 + random.below(max_hosts - 1);
  const std::size_t drained = random.below(max_hosts - working + 1);
  hosts.resize(working + drained);
  for (std::size_t i = 0; i < hosts.size(); ++i) {
    const std::uint64_t units = 1 + random.below(3);
    const std::uint64_t weight = unit * units + random.below(1 + unit / 10);
    hosts[i].weight = i < working ? static_cast<std::uint32_t>(weight) : 0;
  }

  grading::shuffle(hosts, random);
  balancer.set_hosts(hosts);
  std::erase_if(hosts, [](const Host& host) { return host.weight == 0; });
  return hosts;
}

std::string describe_list(const std::vector<Host>& hosts) {
  std::vector<std::string> entries;
  for (const Host& host : hosts)
    entries.push_back(fmt::format("{}:{}", host.id.value, host.weight));
  return fmt::format("[{}] (host:weight)", fmt::join(entries, ", "));
}

void pick_from_changing_lists(Algorithm algorithm) {
  const auto balancer = make_balancer(algorithm, {});
  require(!balancer->pick(client(0)), cite("8a.1"),
          "pick() returned a host, although the host list is empty");

  std::vector<Host> hosts = equal_hosts(5);
  list_hosts(*balancer, hosts);
  pick_many(*balancer, hosts, /*count=*/20);

  const Host gone = hosts[1];
  hosts.erase(hosts.begin() + 1);  // the removed host can still have requests in progress
  hosts[2].weight = 0;
  list_hosts(*balancer, hosts);
  pick_many(*balancer, hosts, /*count=*/20);
  grading::log_step(fmt::format("a request to host {} finishes", gone.id.value));
  balancer->finished(gone.id);
  pick_many(*balancer, hosts, /*count=*/20);

  hosts.push_back(gone);
  list_hosts(*balancer, hosts);
  require(pick_many(*balancer, hosts, /*count=*/200).contains(gone.id), cite("8a.1"),
          "host {} is back in the list, but gets none of 200 requests", gone.id.value);

  list_hosts(*balancer, {});
  require(!balancer->pick(client(0)), cite("8a.1"),
          "pick() returned a host, although all hosts were removed");

  for (Host& host : hosts) host.weight = 0;
  list_hosts(*balancer, hosts);
  require(!balancer->pick(client(0)), cite("8a.1"),
          "pick() returned a host, although every host's weight is 0");
}

}  // namespace

std::vector<Host> hosts_of(const std::vector<std::uint32_t>& weights) {
  std::vector<Host> hosts;
  for (std::size_t i = 0; i < weights.size(); ++i) {
    const auto id = static_cast<std::uint32_t>((i * 61 + 40) % 97);  // distinct for up to 97 hosts
    hosts.push_back({.id = id, .weight = weights[i]});
  }
  return hosts;
}

std::vector<Host> equal_hosts(std::size_t count) {
  return hosts_of(std::vector<std::uint32_t>(count, 1));
}

std::vector<Host> renumbered(std::vector<Host> hosts) {
  for (Host& host : hosts) host.id.value += static_cast<std::uint32_t>((grading::seed() - 1) % 900);
  return hosts;
}

Client client(std::size_t number) {
  return {
      .address = fmt::format("10.{}.{}.{}", number >> 16 & 255, number >> 8 & 255, number & 255),
      .port = 50'000};
}

std::vector<Host> with_a_drained_host(std::vector<Host> hosts) {
  hosts.insert(hosts.begin() + 1, {.id = 1'000, .weight = 0});
  return hosts;
}

NodeId pick_one(AnyBalancer& balancer, const std::vector<Host>& hosts, const Client& client) {
  static const Citation rule = cite("8a.1");  // built only once, as this is a hot path

  const auto host = balancer.pick(client);
  require(host.has_value(), rule, "pick() returned no host, although hosts are available");
  const auto known = std::ranges::find(hosts, *host, &Host::id);
  require(known != hosts.end(), rule, "a request went to host {}, which is not in the list",
          host->value);
  require(known->weight != 0, rule, "a request went to host {}, whose weight is 0", host->value);
  return *host;
}

Picks pick_many(AnyBalancer& balancer, const std::vector<Host>& hosts, std::size_t count) {
  Picks picks;
  for (std::size_t i = 0; i < count; ++i) ++picks[pick_one(balancer, hosts, client(i))];
  return picks;
}

Picks pick_sequentially(AnyBalancer& balancer, const std::vector<Host>& hosts, std::size_t count) {
  Picks picks;
  for (std::size_t i = 0; i < count; ++i) {
    if (i >= count / 2) balancer.set_hosts(with_a_drained_host(hosts));
    const NodeId host = pick_one(balancer, hosts, client(i));
    balancer.finished(host);
    ++picks[host];
  }
  return picks;
}

std::vector<NodeId> hosts_of_clients(AnyBalancer& balancer, const std::vector<Host>& hosts) {
  std::vector<NodeId> chosen;
  for (std::size_t i = 0; i < 2'000; ++i) {
    chosen.push_back(pick_one(balancer, hosts, client(i)));
    balancer.finished(chosen.back());
  }
  return chosen;
}

std::string to_string(const Picks& picks) {
  std::string text;
  for (const auto& [host, count] : picks) {
    text += fmt::format("{}host {}: {}", text.empty() ? "" : ", ", host.value, count);
  }
  return text.empty() ? "no host" : text;
}

std::unique_ptr<AnyBalancer> new_balancer(Algorithm algorithm, std::uint64_t seed) {
  grading::log_step(fmt::format("a new balancer has the seed {}", seed));
  return make_balancer(algorithm, {.seed = seed});
}

void list_hosts(AnyBalancer& balancer, const std::vector<Host>& hosts) {
  grading::log_step("set_hosts() lists " + describe_list(hosts));
  balancer.set_hosts(hosts);
}

void expect_only_listed_hosts(Algorithm algorithm) {
  // If this scenario passes, its steps would only distract from a later failure of the same test.
  std::vector<std::string> steps;
  try {
    const grading::LogRedirect redirect([&](const std::string& step) { steps.push_back(step); });
    pick_from_changing_lists(algorithm);
  } catch (...) {
    for (const std::string& step : steps) grading::log_step(step);
    throw;
  }
}

void Choice::fail(const Violation& violation, std::source_location site) const {
  grading::log_step(fmt::format("a new balancer starts and finishes requests, with {} to the list",
                                count_of(list_changes, "change")));
  for (const Host& host : hosts) {
    if (!once_absent.contains(host.id)) continue;
    grading::log_step(fmt::format(
        "host {} leaves or is drained with requests in progress, and returns", host.id.value));
  }
  grading::log_step("the hosts with a weight are now " + describe_list(hosts));
  grading::fail(violation, site);
}

std::vector<Host> Choice::less_loaded_hosts() {
  std::vector<Host> better = hosts;
  for (const std::size_t more : {0, 1}) {  // without and with the new request
    std::erase_if(better, [&](const Host& host) {
      return (in_progress[host.id] + more) * chosen.weight >=
             (in_progress[chosen.id] + more) * host.weight;
    });
  }
  return better;
}

std::vector<Choice> choices_under_churn(Algorithm algorithm, std::uint32_t unit) {
  const auto balancer = make_balancer(algorithm, {.seed = grading::seed()});
  Random random(grading::seed(), "requests");
  std::vector<Host> hosts = equal_hosts(5);
  balancer->set_hosts(hosts);

  Picks in_progress;
  std::vector<NodeId> requests;
  std::vector<Choice> choices;
  std::size_t list_changes = 0;
  std::set<NodeId> once_absent;

  // The list stays fixed at first. Requests start slightly more often than they finish, so the load
  // grows over time.
  constexpr std::size_t steps = 6'000;
  constexpr std::size_t first_change = 2'000;
  constexpr std::size_t steps_per_change = 30;
  constexpr std::uint64_t finish_percent = 48;
  for (std::size_t step = 0; step < steps; ++step) {
    if (step >= first_change && step % steps_per_change == 0) {
      hosts = change_hosts(*balancer, unit, random);
      ++list_changes;
      for (const auto& [host, count] : in_progress) {
        if (count > 0 && std::ranges::find(hosts, host, &Host::id) == hosts.end())
          once_absent.insert(host);
      }
    }

    if (!requests.empty() && random.below(100) < finish_percent) {
      std::swap(requests[random.below(requests.size())], requests.back());
      balancer->finished(requests.back());
      --in_progress[requests.back()];
      requests.pop_back();
      continue;
    }

    requests.push_back(pick_one(*balancer, hosts, client(step % 2)));
    const Host chosen = *std::ranges::find(hosts, requests.back(), &Host::id);
    choices.push_back({.chosen = chosen,
                       .hosts = hosts,
                       .in_progress = in_progress,
                       .list_changes = list_changes,
                       .once_absent = once_absent});
    ++in_progress[requests.back()];
  }
  return choices;
}

}  // namespace octet::service::grader
