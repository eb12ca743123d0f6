#include "bench/stage3/staleness.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <stdexcept>
#include <variant>

#include "bench/samples.h"
#include "runtime/sim/world.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr std::array<Duration, 9> read_after = {0ms, 1ms, 2ms, 5ms, 10ms, 20ms, 30ms, 40ms, 50ms};

constexpr sim::NetworkOptions long_tail_network = {
    .min_latency = 1ms, .max_latency = 3ms, .long_delay = 10_percent, .max_delay = 40ms};

store::Config config_of(const Quorums& quorums) {
  return {.initial_map = {.epoch = store::Epoch{1}, .replicas = copies, .owners = {1, 2, 3}},
          .reads = quorums.reads,
          .writes = quorums.writes,
          .repair_interval = 1h};
}

/// Simulates the store with a client that issues one request at a time.
class Trials {
 public:
  Trials(const Quorums& quorums, std::uint64_t seed)
      : config_(config_of(quorums)),
        world_(seed, {.network = long_tail_network, .allows = sim::Leniency::everything()}) {
    for (const NodeId node : config_.initial_map.owners) {
      world_.add(node, [config = config_] { return store::make_store_node(config); });
      world_.listen<store::Output>(node, [this](const store::Output& end) { reply_ = end; });
    }
  }

  /// Writes a key, waits for `after` and returns whether a read misses the write, recording both
  /// latencies.
  bool is_read_stale(Duration after, std::vector<double>& writes_ms,
                     std::vector<double>& reads_ms) {
    const std::string key = fmt::format("key {}", ++number_);
    const auto [writer, reader] = two_nodes();
    call<store::Stored>(writer, store::Put{.number = number_, .key = key, .value = "new"},
                        writes_ms);

    world_.run_for(after);
    const auto got =
        call<store::GetResult>(reader, store::Get{.number = number_, .key = key}, reads_ms);

    world_.run_for(config_.request_timeout);  // late messages must not disturb the next trial
    return got.values.empty();
  }

 private:
  /// Cycles through all (writer, reader) pairs.
  std::pair<NodeId, NodeId> two_nodes() const {
    const std::vector<NodeId>& all = config_.initial_map.owners;
    const std::size_t writer = number_ % copies;
    const std::size_t step = 1 + number_ / copies % (copies - 1);
    return {all[writer], all[(writer + step) % copies]};
  }

  template <class Reply, class Request>
  Reply call(NodeId node, const Request& request, std::vector<double>& latencies_ms) {
    const Duration begin = world_.now();
    reply_.reset();
    world_.input(node, store::Input(request));
    world_.run_until([&] { return reply_.has_value(); }, 2 * config_.request_timeout);

    if (!world_.failure().empty()) throw std::runtime_error(world_.failure());
    if (!reply_ || !std::holds_alternative<Reply>(*reply_)) {
      throw std::runtime_error(
          "a request to the simulated store failed, although all nodes are up");
    }

    latencies_ms.push_back(in_ms(world_.now() - begin));
    return std::get<Reply>(*reply_);
  }

  const store::Config config_;
  sim::World world_;
  std::uint64_t number_ = 0;
  std::optional<store::Output> reply_;  // reply to the current request
};

Latency summary_of(std::vector<double> latencies_ms) {
  std::ranges::sort(latencies_ms);
  return {percentile(latencies_ms, 0.5), percentile(latencies_ms, 0.99)};
}

}  // namespace

Staleness simulate_staleness(const Quorums& quorums, std::size_t trials, std::uint64_t seed) {
  Staleness result{.quorums = quorums, .points = {}, .writes = {}, .reads = {}};
  std::vector<double> writes_ms;
  std::vector<double> reads_ms;

  for (const Duration after : read_after) {
    Trials all(quorums, mix(seed, std::to_string(after.count())));
    std::size_t missed = 0;
    for (std::size_t i = 0; i < trials; ++i) {
      if (all.is_read_stale(after, writes_ms, reads_ms)) ++missed;
    }
    result.points.push_back({after, static_cast<double>(missed) / static_cast<double>(trials)});
  }

  result.writes = summary_of(std::move(writes_ms));
  result.reads = summary_of(std::move(reads_ms));
  return result;
}

}  // namespace octet::bench
