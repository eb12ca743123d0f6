#include "graders/stage4-raft/store/kv_nemesis.h"

#include <fmt/format.h>

#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage4-raft/any-log/nemesis.h"

namespace octet::kv::grader {
namespace {

using grading::FaultKind;
using grading::one_in;

constexpr Duration longer_than_a_run = 10'000h;  // even if the nemesis stalls the run
constexpr std::size_t max_operation_bytes = 100;

// Checking linearizability takes exponential time in the number of concurrent calls.
constexpr std::ptrdiff_t max_open_per_client = 4;
constexpr std::ptrdiff_t max_undecided_per_key = 6;

/// Generates random calls on a sliding window of two keys, which keeps each key's history short
/// enough to check even if most outcomes are Unknown.
class RandomCalls {
 public:
  explicit RandomCalls(KvCluster& cluster) : cluster_(cluster) {}

  void get(Random& random) { call(Get{draw_key(random)}, random); }
  void append(Random& random) { call(Append{draw_key(random), new_value()}, random); }

  void overwrite(NodeId server, Random& random) {
    const std::string key = draw_key(random);
    const std::string too_long(max_operation_bytes + 1, 'l');
    const auto odd = one_of<std::string>(random, {"", "", "", {'\0'}, too_long});
    const std::string value = one_in(random, 2) ? odd : new_value();

    const std::string expected = one_in(random, 2) ? "" : cluster_.view(server).values[key];
    call(one_of<Operation>(random, {Put{key, value}, Cas{key, expected, value}}), random);
  }

  /// Expects every open call to complete, and to succeed unless it is oversized or can time out.
  void expect_progress() {
    for (const std::size_t call : cluster_.open_calls()) {
      const CallRecord& record = cluster_.record(call);
      const bool waits = cluster_.client_config(record.node).request_timeout == longer_than_a_run;
      if (waits && encode(record.what).size() < max_operation_bytes) cluster_.wait_until_done(call);
      cluster_.wait_for_end(call);
    }

    for (std::uint64_t key = 0; key < first_key() + keys_in_window; ++key) {
      cluster_.get(cluster_.clients().front(), std::to_string(key));
    }
  }

 private:
  static constexpr std::uint64_t keys_in_window = 2;
  static constexpr std::uint64_t calls_per_slide = 12;

  std::uint64_t first_key() const { return calls_ / calls_per_slide; }
  std::string draw_key(Random& random) const {
    return std::to_string(first_key() + random.below(keys_in_window));
  }
  std::string new_value() const { return fmt::format("{},", calls_); }

  void call(const Operation& operation, Random& random) {
    const NodeId client = one_of(random, cluster_.clients());
    const auto is_its = [&](std::size_t call) { return cluster_.record(call).node == client; };
    if (std::ranges::count_if(cluster_.open_calls(), is_its) == max_open_per_client) return;
    ++calls_;
    cluster_.call(client, operation);
  }

  KvCluster& cluster_;
  std::uint64_t calls_ = 0;
};

grading::Nemesis nemesis_of(World& world, KvCluster& cluster, const std::set<FaultKind>& faults) {
  grading::Nemesis nemesis{.nodes = cluster.servers(),
                           .timeout = cluster.raft().election_timeout,
                           .turns = 20,
                           .faults = faults,
                           .clients = cluster.clients(),
                           .max_drift_ppm = cluster.raft().max_drift_ppm};

  if (!ScopedAlgorithm::has_disks()) {
    nemesis.faults.erase(FaultKind::crash_in_handler);
    nemesis.may_crash = [&](NodeId id) {
      const auto status = [&](NodeId each) { return cluster.view(each).log; };
      return may_lose_state(world, id, cluster.servers(), status);
    };
  }

  nemesis.phase = [&](NodeId id) { return hash_of(encode(cluster.status(id).role)); };
  nemesis.leaders = [&] {
    std::vector<NodeId> leaders = cluster.servers();
    std::erase_if(leaders,
                  [&](NodeId id) { return cluster.status(id).role != raft::Role::leader; });
    return leaders;
  };

  if (!faults.contains(FaultKind::partition)) return nemesis;
  nemesis.is_quorum = [&](std::vector<NodeId> servers) {
    std::erase_if(servers, [&](NodeId id) {
      return !ScopedAlgorithm::has_disks() &&
             (!world.is_up(id) || cluster.view(id).log.is_recovering);
    });
    return servers.size() > cluster.servers().size() / 2;
  };
  return nemesis;
}

void restart_a_client(World& world, KvCluster& cluster, Random& random) {
  const NodeId client = one_of(random, cluster.clients());
  world.jump_clock(client, one_of<Duration>(random, {-1h, 1h}));
  if (one_in(random, 3)) cluster.restart(client);
}

KvCluster draw_store(World& world, raft::Reads reads, Random& draws) {
  raft::Config config = randomized(with_reads(reads, /*max_drift_ppm=*/100'000), draws);
  // Undo the random limit, since tiny messages could let client retries outpace replication.
  config.max_bytes = raft::Config().max_bytes;
  const auto servers = one_of<std::size_t>(draws, {1, 2, 3, 3, 3, 3, 3, 4, 5, 5});
  return {world, servers, /*clients=*/0, config};
}

/// Adds two to four clients, of which the first never gives up.
void add_clients(KvCluster& cluster, std::size_t max_bytes, Random& draws) {
  const Duration timeout = cluster.raft().election_timeout;
  for (auto left = 2 + draws.below(3); left > 0; --left) {
    // Dividing by 7 and by 5 keeps the client's timers out of step with the servers'.
    const Duration soon = timeout * one_of<int>(draws, {5, 9, 17, 40}) / 7;
    const bool gives_up = !cluster.clients().empty() && !one_in(draws, 3);
    cluster.add_client({.servers = {},
                        .retry_interval = timeout * one_of<int>(draws, {2, 3, 5}) / 5,
                        .request_timeout = gives_up ? soon : longer_than_a_run,
                        .max_bytes = max_bytes});
  }
}

void run_store(World& world, const StoreRuns& options) {
  Random draws(world.seed(), "configuration");
  KvCluster cluster = draw_store(world, options.reads, draws);
  add_clients(cluster, max_operation_bytes, draws);

  RandomCalls calls(cluster);
  grading::Nemesis nemesis = nemesis_of(world, cluster, options.faults);
  const auto get_or_append = [&](NodeId, Random& random) {
    if (one_in(random, 2)) {
      calls.get(random);
    } else {
      calls.append(random);
    }
  };
  nemesis.workload = {get_or_append, [&](NodeId, Random& random) { calls.get(random); },
                      [&](NodeId at, Random& random) { calls.overwrite(at, random); }};
  if (options.faults.contains(FaultKind::crash)) {
    nemesis.workload.emplace_back(
        [&](NodeId, Random& random) { restart_a_client(world, cluster, random); });
  }

  nemesis.expect_progress = [&](const auto&) { calls.expect_progress(); };
  run_nemesis(world, nemesis);
  cluster.expect_agreement();
}

/// Part 4e skips the limits of 4d, where a mistake has already cost points.
bool checks_limits(const KvCluster& cluster) {
  return cluster.raft().reads == raft::Reads::log;
}

/// Makes calls with the keys and values of a drawn workload, and checks how each one ends.
class DrawnCalls {
 public:
  DrawnCalls(const World& world, KvCluster& cluster, grading::DrawnWorkload& workload)
      : world_(world), cluster_(cluster), workload_(workload) {}

  void get(Random& random) { call(Get{workload_.key(random)}, random); }

  template <class Write>
  void write(Random& random) {
    const std::string key = workload_.key(random);
    call(Write{key, draw_value(key.size(), random)}, random);
  }

  /// Writes the value that this server already has, which is no reason to skip the log.
  void put_again(NodeId server, Random& random) {
    const std::string key = workload_.key(random);
    call(Put{key, cluster_.view(server).values[key]}, random);
  }

  void compare_and_swap(NodeId server, Random& random) {
    const std::string key = workload_.key(random);
    const std::string expected =
        one_in(random, 2) ? workload_.value(random) : cluster_.view(server).values[key];
    call(Cas{key, expected, draw_value(key.size() + expected.size(), random)}, random);
  }

  void expect_progress() {
    for (const std::size_t call : cluster_.open_calls()) {
      const CallRecord& record = cluster_.record(call);
      const bool waits = cluster_.client_config(record.node).request_timeout == longer_than_a_run;
      if (waits && !is_oversized(record.what)) cluster_.wait_until_done(call);
      cluster_.wait_for_end(call);
    }

    for (const auto& [key, calls] : calls_) {
      for (const std::size_t call : calls) check_outcome(cluster_.record(call));
      cluster_.get(cluster_.clients().front(), key);
    }
  }

 private:
  std::size_t max_bytes() const {
    return cluster_.client_config(cluster_.clients().front()).max_bytes;
  }

  bool is_oversized(const Operation& operation) const {
    const checker::Invocation parts = invocation_of(operation);
    return parts.key.size() + parts.argument.size() + parts.expected.size() > max_bytes();
  }

  /// Sometimes fills an operation that has `used` bytes up to the limit, or one byte beyond it.
  std::string draw_value(std::size_t used, Random& random) {
    std::string value = workload_.value(random);
    if (checks_limits(cluster_) && used <= max_bytes() && one_in(random, 16))
      value.resize(max_bytes() - used + random.below(2), workload_.padding);
    return value;
  }

  /// Skips the call if its client is busy, or if the key's history would become too hard to check.
  void call(const Operation& operation, Random& random) {
    const NodeId client = one_of(random, cluster_.clients());
    const auto is_its = [&](std::size_t call) { return cluster_.record(call).node == client; };
    const auto is_undecided = [&](std::size_t call) {
      return !cluster_.is_done(call) && !is_oversized(cluster_.record(call).what);
    };

    std::vector<std::size_t>& calls = calls_[invocation_of(operation).key];
    if (std::ranges::count_if(cluster_.open_calls(), is_its) < max_open_per_client &&
        std::ranges::count_if(calls, is_undecided) < max_undecided_per_key)
      calls.push_back(cluster_.call(client, operation));
  }

  void check_outcome(const CallRecord& record) const {
    if (!record.end || !checks_limits(cluster_)) return;
    const ClientConfig& config = cluster_.client_config(record.node);
    const Duration took = record.ended_at - record.at;
    if (is_oversized(record.what)) {
      const bool has_failed = std::holds_alternative<Failed>(*record.end);
      // A call that took a minute was interrupted by one of the nemesis's silences.
      EXPECT_TRUE(has_failed && (took < config.retry_interval || took > 1min))
          << about_call(world_, record) << "client " << record.node.value
          << " must report Failed immediately for call " << record.number
          << ", which exceeds max_bytes, but "
          << (has_failed ? fmt::format("it took {} ms", took / 1ms) : "it reported another outcome")
          << cite("4d.7");
    } else if (!std::holds_alternative<Done>(*record.end)) {
      EXPECT_TRUE(took >= config.request_timeout - config.retry_interval)
          << about_call(world_, record) << "client " << record.node.value << " gave up call "
          << record.number << " after " << took / 1ms
          << " ms, although it fits into max_bytes and request_timeout had not expired"
          << cite("4d.6", "4d.7");
    }
  }

  const World& world_;
  KvCluster& cluster_;
  grading::DrawnWorkload& workload_;
  std::map<std::string, std::vector<std::size_t>> calls_;  // by key
};

void run_drawn_store(World& world, const StoreRuns& options, const grading::Magnitudes& limits,
                     int turns) {
  Random draws(world.seed(), "configuration");
  grading::DrawnWorkload workload(world.seed(), limits);
  KvCluster cluster = draw_store(world, options.reads, draws);

  // The tight limit is near the size of a Cas with two long values, and no call reaches the other.
  const std::size_t tight_limit = 20 + 2 * workload.magnitudes().bytes;
  constexpr std::size_t loose_limit = 1'000'000;
  add_clients(cluster, checks_limits(cluster) ? tight_limit : loose_limit, draws);

  DrawnCalls calls(world, cluster, workload);
  grading::Nemesis nemesis = nemesis_of(world, cluster, options.faults);
  const auto get_or_put = [&](NodeId, Random& random) {
    if (one_in(random, 2)) {
      calls.get(random);
    } else {
      calls.write<Put>(random);
    }
  };
  const auto restart_or_get = [&](NodeId, Random& random) {
    if (one_in(random, 4)) {
      restart_a_client(world, cluster, random);
    } else {
      calls.get(random);
    }
  };
  nemesis.workload = {get_or_put, [&](NodeId, Random& random) { calls.write<Append>(random); },
                      [&](NodeId at, Random& random) { calls.compare_and_swap(at, random); },
                      restart_or_get};
  if (limits.keys == 1) {
    nemesis.workload = {[&](NodeId at, Random& random) {
      if (one_in(random, 3)) {
        calls.put_again(at, random);
      } else {
        get_or_put(at, random);
      }
    }};
  }

  nemesis.turns = turns;
  nemesis.expect_progress = [&](const auto&) { calls.expect_progress(); };
  run_nemesis(world, nemesis, workload);
  cluster.expect_agreement();

  if (checks_limits(cluster)) cluster.expect_no_empty_values();
}

}  // namespace

void simulate_random_calls(const StoreRuns& options) {
  // The challenges retest the same store code and can make do with fewer runs.
  const bool is_raft = ScopedAlgorithm::algorithm() == consensus::Algorithm::raft;
  const std::uint64_t runs = is_raft ? options.runs : 1 + options.runs / 6;
  simulate({.options = {.max_events = 500'000}, .runs = runs}, run_store, options);
}

void simulate_drawn_calls(const StoreRuns& options) {
  constexpr grading::Magnitudes many_calls = {.age = 200, .burst = 8, .keys = 15, .bytes = 500};
  simulate({.runs = options.runs}, run_drawn_store, options, many_calls, /*turns=*/20);
  if (options.reads != raft::Reads::log) return;

  constexpr grading::Magnitudes large_values = {.age = 7, .burst = 1, .keys = 3, .bytes = 100'000};
  simulate({.runs = options.runs / 6}, run_drawn_store, options, large_values, /*turns=*/2);

  // With a single key, writes conflict most, and we also repeat the values that servers have.
  constexpr grading::Magnitudes one_key = {.age = 3, .burst = 1, .keys = 1, .bytes = 1};
  simulate({.runs = options.runs / 3}, run_drawn_store, options, one_key, /*turns=*/20);
}

}  // namespace octet::kv::grader
