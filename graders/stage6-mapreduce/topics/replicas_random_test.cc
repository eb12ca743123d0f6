#include <algorithm>
#include <functional>
#include <map>
#include <vector>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage6-mapreduce/topics/partition.h"
#include "testing/node_lists.h"

namespace octet::topics::grader {
namespace {

using grading::mark;
using grading::one_in;
using grading::one_of;
using Nodes = std::vector<NodeId>;

Nodes draw_replicas(Random& random) {
  Nodes ids = {first, second, 1, ~0U};
  grading::shuffle(ids, random);
  ids.resize(one_of<std::size_t>(random, {2, 3, 3, 4}));
  return ids;
}

/// Runs a partition with a random configuration, random clients and a controller that can make any
/// legal decision.
class Swarm {
 public:
  explicit Swarm(World& world, std::optional<grading::DrawnWorkload> drawn = {})
      : world_(world), drawn_(std::move(drawn)) {}

  void run() {
    partition_.elect(partition_.replicas().front());
    grading::Nemesis nemesis{.nodes = partition_.replicas(),
                             .timeout = config_.max_lag / one_of<int>(random_, {1, 4, 16, 16}),
                             .turns = one_of<int>(random_, {6, 12, 12, 24}),
                             .phase = [this](NodeId id) { return partition_.known_to(id).epoch; },
                             .leaders = [this] { return Nodes{leader()}; },
                             .outsiders = grading::Outsiders::silent_or_send_only,
                             .expect_progress = [this](const Nodes& ids) { expect_progress(ids); }};
    nemesis.is_quorum = [this](const Nodes& ids) {
      return ids.size() >= config_.min_in_sync && !in_sync_among(ids).empty();
    };

    for (const auto operation :
         {&Swarm::produce, &Swarm::append, &Swarm::read, &Swarm::trim, &Swarm::fail_over,
          &Swarm::fail_over, &Swarm::delay_controller, &Swarm::restart})
      nemesis.workload.emplace_back(std::bind_front(operation, this));

    if (drawn_) {
      run_nemesis(world_, nemesis, *drawn_);
    } else {
      run_nemesis(world_, nemesis);
    }
  }

 private:
  static constexpr std::size_t window = 5;  // batches per producer that a leader remembers (6d.8)

  struct Sent {
    Batch batch;
    std::uint64_t call = 0;  // the latest attempt
    Offset min_offset = 0;
  };
  struct Producer {
    std::vector<Sent> sent;
    std::size_t acknowledged = 0;
    std::uint64_t next_sequence = 0;
  };

  NodeId leader() const { return partition_.leader_and_isr().leader; }
  std::set<NodeId> in_sync() const { return partition_.leader_and_isr().in_sync; }
  bool is_informed(NodeId id) {
    return world_.is_up(id) && partition_.known_to(id) == partition_.leader_and_isr();
  }
  Nodes in_sync_among(Nodes ids) const {
    std::erase_if(ids, [this](NodeId id) { return !in_sync().contains(id); });
    return ids;
  }

  /// Elects a leader from the current in-sync set or any requested one, and lets some replicas miss
  /// the decision.
  void fail_over(NodeId, Random& random) {
    std::set<NodeId> members = one_of(random, partition_.requested_sets());
    const NodeId next = one_of(random, Nodes(members.begin(), members.end()));
    if (!in_sync().contains(next)) {
      mark("a new member leads before the old leader knows that it was added");
      partition_.elect(leader(), members, {});
    }

    std::erase_if(members, [&](NodeId id) { return id != next && one_in(random, 10); });
    Nodes recipients = partition_.replicas();
    std::erase_if(recipients, [&](NodeId) { return one_in(random, 8); });
    partition_.elect(next, members, recipients);
  }

  /// Restarts a replica, often while a write is in flight.
  void restart(NodeId at, Random& random) {
    if (one_in(random, 2)) append(at, random);
    const NodeId id = one_in(random, 2) ? at : one_of(random, partition_.replicas());
    world_.run_for(one_of<Duration>(random, {0ms, 1ms}));
    if (!world_.is_up(id)) return;

    world_.crash(id);
    world_.restart(id);
    world_.run_for(one_of<Duration>(random, {0ms, 12ms, 12ms}));
    partition_.elect(leader(), in_sync());
  }

  void delay_controller(NodeId, Random& random) {
    if (one_in(random, 4)) {
      partition_.resume_controller();
    } else {
      partition_.pause_controller();
    }
  }

  /// Resends all batches from the first unacknowledged one, and returns how many there were.
  std::size_t retry(Producer& producer, NodeId at) {
    auto& [sent, done, next_sequence] = producer;
    while (done < sent.size() && partition_.is_acknowledged(sent[done].call)) ++done;
    for (std::size_t i = done; i < sent.size(); ++i) {
      sent[i].call = partition_.append(sent[i].batch, Acks::all, at);
    }
    return sent.size() - done;
  }

  void produce(NodeId at, Random& random) {
    const auto has_restarted = [this](NodeId id) { return partition_.known_to(id).epoch == 0; };
    if (std::ranges::any_of(partition_.replicas(), has_restarted))
      partition_.elect(leader(), in_sync());

    // Producer ids share their lower 32 bits, to catch truncation.
    const std::uint64_t id = 7 + (random.below(drawn_ ? drawn_->magnitudes().keys : 2) << 32);
    Producer& producer = producers_[id];
    if (retry(producer, at) == window) return;

    Batch batch =
        sequenced_batch(id, producer.next_sequence, one_of<std::uint32_t>(random, {1, 2, 5}));
    if (drawn_) batch.records += "|" + drawn_->value(random);
    ++batch_count_;
    producer.next_sequence += batch.count;
    producer.sent.push_back(
        {batch, partition_.append(batch, Acks::all, at), partition_.high_watermark(leader())});
  }

  void append(NodeId at, Random& random) {
    if (at != leader() && partition_.known_to(at).leader == at) mark("a deposed leader appends");
    ++batch_count_;
    Batch batch = partition_.batch(one_of<std::uint32_t>(random, {1, 4, 9}));
    if (drawn_) batch.records += drawn_->value(random);
    partition_.append(batch, one_of<Acks>(random, {Acks::leader, Acks::all}), at);
  }

  void read(NodeId at, Random& random) {
    const Offset end = partition_.high_watermark(at) + 1;
    const Offset offset = end - std::min(end, random.below(12));
    partition_.read(offset, one_of<std::size_t>(random, {0, 50, 1'000}), at);
  }

  /// We never trim a batch that might be retried, since replicas are allowed to forget deleted
  /// batches.
  void trim(NodeId, Random& random) {
    Offset end = is_informed(leader()) ? partition_.high_watermark(leader()) : 0;
    for (const auto& [id, producer] : producers_) {
      for (const Sent& sent : producer.sent) {
        if (!partition_.is_acknowledged(sent.call)) end = std::min(end, sent.min_offset);
      }
    }

    end -= std::min(end, retention_);
    for (const NodeId id : partition_.replicas()) {
      if (!is_informed(id) || one_in(random, 3)) continue;
      const Offset offset = end - std::min(end, one_of<Offset>(random, {0, 1, 1, 3, 8, 99}));
      if (in_sync().contains(id)) trimmed_[{id, world_.incarnation(id)}] = offset;
      world_.input(id, Input(Trim{offset}));
      deleted_ = std::max(deleted_, offset);
    }
  }

  /// Waits for the healthy replicas to get in sync, and then elects each in turn to check the log.
  void expect_progress(const Nodes& healthy) {
    const std::set<NodeId> members(healthy.begin(), healthy.end());
    const Nodes candidates = in_sync_among(healthy);
    if (candidates.empty()) return;  // a late AlterIsr removed every healthy replica

    if (one_in(random_, 2)) trim(leader(), random_);  // sometimes trim before followers catch up
    const auto is_ready = [this](NodeId id) { return is_informed(id); };
    if (!members.contains(leader()) || !std::ranges::all_of(healthy, is_ready)) {
      partition_.elect(one_of(random_, candidates), in_sync());
    }

    partition_.resume_controller();
    if (members != partition_.all()) partition_.append(partition_.batch(), Acks::leader);
    world_.run_for(partition_.liveness_timeout());  // let an AlterIsr from the fault period settle
    // Allow for a follower that copies only one batch per retry interval.
    world_.run_until([&] { return in_sync() == members; }, batch_count_ * config_.retry_interval);

    if (members != partition_.all()) mark("the log grows without some replicas");
    for (auto& [id, producer] : producers_) {
      if (retry(producer, leader()) > 0) partition_.append(producer.sent.back().batch, Acks::all);
    }

    for (const NodeId next : grading::joined({leader()}, grading::without(healthy, {leader()}))) {
      partition_.wait_for_in_sync(members);
      if (next != leader()) partition_.elect(next, members);
      for (const auto& [id, producer] : producers_) expect_remembered(id, producer);
      partition_.expect_log(deleted_);
    }
  }

  void expect_remembered(std::uint64_t id, const Producer& producer) {
    const std::vector<Sent>& sent = producer.sent;
    bool has_records = false;
    for (std::size_t i = sent.size() - std::min(sent.size(), window); i < sent.size(); ++i) {
      const auto& [batch, call, min_offset] = sent[i];
      const Offset offset = partition_.wait_for_acknowledgement(call);
      if (offset + batch.count <= trimmed_[{leader(), world_.incarnation(leader())}]) {
        partition_.expect_refusal(partition_.read(offset), Reason::out_of_range,
                                  "this record is deleted" + cite("6d.9"));
      }

      if (offset + batch.count <= deleted_) continue;
      has_records = true;
      partition_.append_committed(batch);
      partition_.read_now(offset, random_.below(200));
    }

    if (!has_records) {
      mark("all records of a producer are deleted");
      return;
    }
    partition_.expect_refusal(
        partition_.append(sequenced_batch(id, producer.next_sequence + 1), Acks::all),
        Reason::out_of_order, "a record of this producer is missing" + cite("6d.8"));
  }

  World& world_;
  std::optional<grading::DrawnWorkload> drawn_;  // its keys stand for producers
  /// Lets followers copy a burst within max_lag.
  const std::size_t extra_bytes_ = drawn_ ? 10 * (drawn_->magnitudes().bytes + 50) : 0;
  Random random_{world_.seed(), "partition"};
  const ReplicaConfig config_{
      .min_in_sync = one_of<std::size_t>(random_, {1, 1, 2}),
      .max_lag = one_of<Duration>(random_, {1s, 2s}),
      .max_bytes = extra_bytes_ + one_of<std::size_t>(random_, {1, 100, 10'000})};
  Partition partition_{world_, draw_replicas(random_), config_};
  /// Number of records that every Trim leaves, without which logs would stay short.
  const Offset retention_ = drawn_ ? grading::log_uniform(random_, 1023) - 1 : 0;
  std::map<std::uint64_t, Producer> producers_;
  std::map<std::pair<NodeId, std::uint64_t>, Offset> trimmed_;  // by replica and incarnation
  int batch_count_ = 0;
  Offset deleted_ = 0;  // highest offset passed to any Trim
};

GRADED_TEST(Replicas, RandomFaults, 2,
            "the log keeps its guarantees despite crashes, network partitions and message loss" +
                cite("6d.2", "6d.3", "6d.4", "6d.5", "6d.6", "6d.7", "6d.8", "6d.9")) {
  grading::expect_marks({"a new member leads before the old leader knows that it was added",
                         "a deposed leader appends", "the log grows without some replicas",
                         "all records of a producer are deleted"});
  simulate({.options = limited, .runs = 600}, [](World& world) { Swarm(world).run(); });
  simulate({.runs = 55}, [](World& world) {
    const grading::Magnitudes limits{.age = 511, .burst = 15, .keys = 15, .bytes = 32'000};
    Swarm(world, grading::DrawnWorkload(world.seed(), limits)).run();
  });
}

}  // namespace
}  // namespace octet::topics::grader
