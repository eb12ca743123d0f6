// Runs our solutions in the scenarios that the lessons plot, and compares the results with the .dat
// files beside the lessons. With --rewrite, it updates those files. Run it at the top of the tree.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <vector>

#include "runtime/read_file.h"
#include "runtime/sim/world.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage1-sockets/reference/client/backoff.h"
#include "stage2-clocks-rpc/reference/gossip/rumor.h"
#include "stage8-capstone/reference/balancing/least_connections.h"
#include "stage8-capstone/reference/balancing/round_robin.h"
#include "stage8-capstone/reference/retries/retry_policy.h"
#include "stage8-capstone/reference/scaling/autoscaler.h"
#include "tools/shared/files/files.h"

namespace octet {
namespace {

using namespace std::chrono_literals;
using Column = std::vector<double>;

/// Formats equally long columns, prepending an x column that starts at 0 and increases by `step`.
std::string table(const char* heading, double step, const std::vector<Column>& columns) {
  std::string text = fmt::format("# {}\n", heading);
  for (std::size_t row = 0; row < columns.front().size(); ++row) {
    text += fmt::format("{:g}", step * static_cast<double>(row));
    for (const Column& column : columns) text += fmt::format(" {:.5g}", column.at(row));
    text += '\n';
  }
  return text;
}

/// Returns connection attempts per 100 ms when a thousand clients lose their server for ten
/// seconds.
Column reconnections(bool has_jitter) {
  Column attempts(150);  // 15 seconds
  for (std::uint64_t client = 0; client < 1000; ++client) {
    sockets::Backoff backoff({}, client);
    Clock::duration now = 0s;
    for (std::uint64_t failures = 1; now < 10s; ++failures) {
      now += has_jitter ? backoff.next_delay() : backoff.range(failures).max;
      ++attempts.at(now / 100ms);
    }
  }
  return attempts;
}

/// Returns the percentage of nodes that know a rumor over time, averaged over several runs.
Column informed(std::uint32_t size) {
  namespace rumor = gossip::rumor;
  constexpr int runs = 5;
  rumor::Config config{.members = {}, .fanout = 2, .round_interval = 100ms};
  for (std::uint32_t id = 1; id <= size; ++id) config.members.emplace_back(id);

  Column percentages(41);  // ten rounds in quarters, including both ends
  for (int seed = 1; seed <= runs; ++seed) {
    int count = 0;
    sim::World world(seed, {.network = {.loss = 20_percent}});
    for (const NodeId id : config.members) {
      world.add(id, [&] { return make_node(rumor::Rumor(config)); });
      world.listen<rumor::Output>(id, [&](const rumor::Output&) { ++count; });
    }

    world.input(config.members.front(), rumor::Input(rumor::Broadcast{"news"}));
    for (double& percentage : percentages) {
      percentage += 100.0 * count / size / runs;
      world.run_for(config.round_interval / 4);
    }
  }
  return percentages;
}

/// Returns the worst latency in each second, when a request arrives every 10 ms and each of three
/// hosts serves one at a time.
template <class Balancer>
Column worst_latencies() {
  const std::map<NodeId, int> service_ms = {{1, 20}, {2, 20}, {3, 60}};
  Balancer balancer(service::BalancerConfig{});
  balancer.set_hosts({{.id = 1}, {.id = 2}, {.id = 3}});

  std::map<NodeId, int> free_at;
  std::multimap<int, NodeId> responses;
  Column worst(60);
  for (int now = 0; now < 60'000; now += 10) {
    while (const auto response = responses.extract(now)) balancer.finished(response.mapped());
    const NodeId host = balancer.pick({}).value();
    free_at[host] = std::max(free_at[host], now) + service_ms.at(host);
    responses.emplace(free_at[host], host);
    worst[now / 1000] = std::max<double>(worst[now / 1000], free_at[host] - now);
  }
  return worst;
}

/// Returns attempts and successes per second when the hosts stall from second 10 to 20. The rest of
/// the time, they serve 1,500 attempts per second in FIFO order, including attempts that have timed
/// out.
std::array<Column, 2> retry_storm(std::uint32_t budget_percent) {
  constexpr Clock::duration timeout = 1s;
  service::RetryPolicy policy({.budget_percent = budget_percent}, 1);

  struct Event {
    std::uint32_t attempt = 1;
    bool is_timeout = false;
  };
  std::multimap<Clock::duration, Event> events;
  for (auto now = 0ms; now < 90s; ++now) events.emplace(now, Event{});

  Column attempts(90);
  Column successes(90);
  Clock::duration free_at = 0s;
  for (const auto& [now, event] : events) {  // also visits events inserted below
    if (now >= 90s) break;
    if (event.is_timeout) {
      const auto delay = policy.retry(
          {.number = event.attempt, .is_idempotent = true, .deadline = Clock::time_point::max()},
          Clock::time_point(now));
      if (delay) events.emplace(now + *delay, Event{.attempt = event.attempt + 1});
      continue;
    }

    if (event.attempt == 1) policy.begin(Clock::time_point(now));
    ++attempts[now / 1s];
    free_at = std::max(free_at, now) + Clock::duration(1s) / 1500;
    if (free_at >= 10s && free_at < 20s) free_at = 20s;
    if (free_at <= now + timeout) {
      ++successes[now / 1s];
    } else {
      events.emplace(now + timeout, Event{.attempt = event.attempt, .is_timeout = true});
    }
  }
  return {attempts, successes};
}

/// Returns the autoscaler's server count after each load report in the scenario of lesson 8h.
Column servers(Clock::duration window) {
  service::Autoscaler autoscaler({.target_percent = 50, .stabilization_window = window});
  std::vector<Clock::duration> ready_at(4);
  Column results;
  for (auto now = 0s; now <= 14min; now += 15s) {
    service::LoadReport report;
    for (const auto time : ready_at) ++(time <= now ? report.running : report.starting);
    // The load, in percent of one server's capacity, drops after five minutes and again after
    // seven.
    const std::uint32_t load = now < 5min ? 490 : now < 7min ? 290 : 90;
    report.busy_percent.assign(report.running, std::min(load / std::max(report.running, 1U), 100U));
    ready_at.resize(autoscaler.servers(report, Clock::time_point(now)), now + 2min);
    results.push_back(static_cast<double>(ready_at.size()));
  }
  return results;
}

std::map<std::string, std::string> tables() {
  const auto unlimited = retry_storm(/*budget_percent=*/10'000);
  const auto limited = retry_storm(/*budget_percent=*/20);
  return {{"stage1-sockets/lessons/1d-client/jitter.dat",
           table("second; attempts without and with jitter", 0.1,
                 {reconnections(/*has_jitter=*/false), reconnections(/*has_jitter=*/true)})},
          {"stage2-clocks-rpc/lessons/2g-gossip/spread.dat",
           table("round; percent informed of 10, 100 and 1,000", 0.25,
                 {informed(10), informed(100), informed(1000)})},
          {"stage8-capstone/lessons/8a-balancing/slow-host.dat",
           table("second; worst latency in ms of round robin and least connections", 1,
                 {worst_latencies<service::RoundRobin>(),
                  worst_latencies<service::LeastConnections>()})},
          {"stage8-capstone/lessons/8c-retries/storm.dat",
           table("second; attempts and successes without a budget, and with one", 1,
                 {unlimited[0], unlimited[1], limited[0], limited[1]})},
          {"stage8-capstone/lessons/8h-scaling/evening.dat",
           table("second; servers without and with a stabilization window", 15,
                 {servers(0s), servers(5min)})}};
}

}  // namespace
}  // namespace octet

int main(int argc, char** argv) {
  const bool rewrite = argc == 2 && std::string(argv[1]) == "--rewrite";
  int status = 0;
  for (const auto& [file, text] : octet::tables()) {
    if (rewrite) octet::lab::write_file(file, text);
    if (octet::try_read_file(file) == text) continue;
    fmt::print("{} is out of date: run tools/maintainer/diagrams/draw --measure\n", file);
    status = 1;
  }
  return status;
}
