#include "graders/stage3-partitioning/single-leader/replica_nemesis.h"

#include <algorithm>

#include "graders/harness/nemesis/drawn_workload.h"

namespace octet::single_leader::grader {
namespace {

Config random_config(std::size_t size, Random& random) {
  return {.min_replicas = one_in(random, 2) ? size / 2 + 1 : 1 + random.below(size),
          .retry_interval = one_of<Duration>(random, {100ms, 170ms}),
          .max_entries = one_of<std::size_t>(random, {1, 2, 3, 100}),
          .max_waiting_reads = one_of<std::size_t>(random, {0, 1, 3, 100})};
}

/// Returns how many replicas are needed for both a failover (3c.10) and a write (3c.1).
std::size_t enough_replicas(std::size_t size, std::size_t min_replicas) {
  return std::max({size / 2 + 1, min_replicas, min_replicas > 1 ? size - min_replicas + 1 : 1});
}

/// Plays the roles of the operator and the clients.
struct Users {
  World& world;
  Replicas& replicas;
  Epoch epoch;                           // latest epoch issued
  std::optional<NodeId> initiator = {};  // that epoch's coordinator, unless FailOver was repeated
  std::uint64_t starts_before = 0;       // starts() when the epoch was issued, to detect restarts
  std::vector<std::size_t> requests = {};
  grading::DrawnWorkload* drawn = nullptr;
  std::size_t max_log_size = 60;

  std::uint64_t starts() const {
    std::uint64_t sum = 0;
    for (const NodeId id : replicas.ids()) sum += world.incarnation(id);
    return sum;
  }

  void begin_epoch(NodeId at) {
    epoch = replicas.fail_over(at, Epoch{number(epoch) + 1});
    initiator = at;
    starts_before = starts();
  }

  void repeat_epoch(NodeId at) {
    replicas.fail_over(at, epoch);
    initiator.reset();
  }

  /// Caps the log so that even a follower that catches up entry by entry can meet the deadline of
  /// 3c.12.
  void write(NodeId at, Random& random) {
    if (replicas.view(at).log.size() >= max_log_size) return;
    if (drawn == nullptr) {
      requests.push_back(replicas.add(at));
      return;
    }

    const std::string key = drawn->key(random);
    const Write write = one_in(random, 3) ? Write(Add{key, one_of<int>(random, {-1, 0, 1})})
                                          : Put{key, drawn->value(random)};
    requests.push_back(replicas.submit(at, write));
  }

  /// Replicates `count` writes to all replicas, which is why they don't count toward the cap.
  void fill_log(std::size_t count, Random& random) {
    const NodeId leader = replicas.wait_for_leader(epoch, *initiator);
    max_log_size += count;
    for (std::size_t i = 1; i <= count; ++i) {
      write(leader, random);
      if (i % 50 == 0 || i == count) replicas.put_everywhere(leader);
    }
  }

  /// Reads using the token from a recent response.
  void read(NodeId at, Random& random) {
    Token seen;
    for (const std::size_t request : requests) {
      if (one_in(random, 2)) continue;
      if (const auto* value = replicas.answer<Value>(request)) seen = value->token;
      if (const auto* done = replicas.answer<Acknowledged>(request)) seen = done->token;
    }
    requests.push_back(replicas.read(at, drawn != nullptr ? drawn->key(random) : "counter", seen));
  }

  /// We start a new epoch only when necessary, because doing so could mask a stuck replica.
  void expect_progress(const std::vector<NodeId>& healthy) {
    std::optional<NodeId> leader = replicas.leader_of(epoch);
    if (healthy == replicas.ids() && initiator && starts() == starts_before) {
      mark("a failover must end without a new epoch");
      leader = replicas.wait_for_leader(epoch, *initiator);
    } else if (!std::ranges::contains(healthy, leader)) {
      if (healthy != replicas.ids()) mark("a bare quorum needs a new leader");
      begin_epoch(healthy.back());
      leader = replicas.wait_for_leader(epoch, healthy.back());
    }
    replicas.wait_until_applied(replicas.put_acknowledged(*leader), healthy);
  }
};

}  // namespace

void replicate_at_random(World& world, RandomRun run) {
  Random draws(world.seed(), "configuration");
  const auto size = one_of<std::size_t>(draws, {1, 2, 3, 3, 3, 3, 3, 3, 4, 4, 5, 5, 6, 7});
  Config config = random_config(size, draws);
  const std::size_t log_size = run.draws_workload ? grading::log_uniform(draws, 511) : 0;
  config.max_entries += log_size / 10;  // a failover may copy the whole log
  Replicas replicas(world, size, config);
  if (run.expects_prompt_reads) replicas.expect_prompt_reads();

  // Some runs begin just below 2^32, to catch epochs that are truncated to 32 bits.
  Users users{world, replicas, Epoch{one_of<std::uint64_t>(draws, {0, UINT32_MAX - 3})}};
  const auto any = [&](Random& random) { return one_of(random, replicas.ids()); };
  const auto odds = one_of<std::uint64_t>(draws, {2, 4, 12});
  const auto write_or_fail_over = [&](NodeId at, Random& random) {
    if (!one_in(random, odds)) {
      users.write(at, random);
      return;
    }
    users.begin_epoch(any(random));
  };

  // A replica enters a new phase whenever its epoch or its role changes.
  const auto phase = [&](NodeId id) {
    const View view = replicas.view(id);
    return 2 * number(view.epoch) + (view.role == Role::leader ? 1 : 0);
  };
  const auto leaders = [&] {
    std::vector<NodeId> ids = replicas.ids();
    std::erase_if(ids,
                  [&](NodeId id) { return !world.is_up(id) || !replicas.checker().leads(id); });
    return ids;
  };

  users.begin_epoch(any(draws));
  const Nemesis nemesis{
      .nodes = replicas.ids(),
      .timeout = replicas.config().retry_interval,
      .turns = one_of<int>(draws, {12, 35}),
      .workload = {write_or_fail_over,
                   [&](NodeId, Random& random) { users.repeat_epoch(any(random)); },
                   [&](NodeId, Random& random) { users.read(any(random), random); }},
      .phase = phase,
      .leaders = leaders,
      .is_quorum = grading::at_least(enough_replicas(size, replicas.config().min_replicas)),
      // Silence the replicas outside the healthy group, or else a failover could choose one
      // of them although it reaches too few followers (3c.12).
      .outsiders = grading::Outsiders::silent,
      .expect_progress = [&](const auto& healthy) { users.expect_progress(healthy); }};

  grading::DrawnWorkload drawn(world.seed(), {.age = 31, .burst = 15, .keys = 63, .bytes = 500});
  if (run.draws_workload) {
    users.drawn = &drawn;
    users.fill_log(log_size, draws);
    run_nemesis(world, nemesis, drawn);
  } else {
    run_nemesis(world, nemesis);
  }

  replicas.expect_agreement();
}

}  // namespace octet::single_leader::grader
