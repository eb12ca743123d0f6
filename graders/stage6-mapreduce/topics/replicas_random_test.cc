#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/random.h"
#include "graders/stage6-mapreduce/topics/partition.h"

namespace octet::topics::grader {
namespace {

/// A producer that numbers its records, and repeats each batch until it is acknowledged.
class Producer {
 public:
  Producer(Partition& partition, std::uint64_t id) : partition_(partition), id_(id) {}

  void act() {
    retry();
    if (pending_.size() == 5) return;
    const std::uint32_t count = 1 + next_ % 3;
    pending_.push_back({sequenced_batch(id_, next_, count), {}});
    next_ += count;
    send(pending_.back());
  }

  /// Sends each batch again that has no acknowledgement yet. Returns whether there was one.
  bool retry() {
    std::erase_if(pending_, [this](const Sent& sent) {
      return std::ranges::any_of(
          sent.calls, [this](std::uint64_t call) { return partition_.is_acknowledged(call); });
    });
    for (Sent& sent : pending_) send(sent);
    return !pending_.empty();
  }

  std::uint32_t sent() const { return next_; }

 private:
  struct Sent {
    Batch batch;
    std::vector<std::uint64_t> calls;
  };

  void send(Sent& sent) { sent.calls.push_back(partition_.append(sent.batch, Acks::all)); }

  Partition& partition_;
  std::uint64_t id_;
  std::uint32_t next_ = 0;
  std::deque<Sent> pending_;
};

/// A consumer that reads the log once, from the beginning.
class Consumer {
 public:
  explicit Consumer(Partition& partition) : partition_(partition) {}

  void act() {
    const auto answer = call_ ? partition_.answer(*call_) : std::nullopt;
    const auto* const records = answer ? std::get_if<Records>(&*answer) : nullptr;
    if (records != nullptr && !records->batches.empty()) {
      position_ = records->batches.back().offset + records->batches.back().count;
    }
    call_ = partition_.read(position_);
  }

 private:
  Partition& partition_;
  Offset position_ = 0;
  std::optional<std::uint64_t> call_;
};

/// What a controller does: when a replica has crashed or restarted, it elects a leader among
/// those in-sync replicas that are up.
class Controller {
 public:
  Controller(World& world, Partition& partition) : world_(world), partition_(partition) {}

  void act() {
    std::vector<std::uint64_t> incarnations;
    for (const NodeId id : partition_.replicas()) {
      incarnations.push_back(2 * world_.incarnation(id) + (world_.is_up(id) ? 1 : 0));
    }
    std::set<NodeId> up = partition_.leader_and_isr().in_sync;
    std::erase_if(up, [this](NodeId id) { return !world_.is_up(id); });
    if (incarnations == incarnations_ || up.empty()) return;
    incarnations_ = incarnations;
    const NodeId leader = partition_.leader_and_isr().leader;
    partition_.elect(up.contains(leader) ? leader : *up.begin(), up);
  }

 private:
  World& world_;
  Partition& partition_;
  std::vector<std::uint64_t> incarnations_;
};

/// Drives a partition, one random step after another. After each step, all replicas are up and
/// in sync, so the test knows what the leader must answer.
class RandomSteps {
 public:
  explicit RandomSteps(World& world) : world_(world) { partition_.elect(first); }

  void step() {
    partition_.expect_log(deleted_);
    const std::uint64_t what = random_.below(5);
    if (what == 0) write_at_isolated_leader();
    if (what == 1) leave_a_follower_behind();
    if (what == 2) crash_before_writing();
    if (what >= 3) write();
    if (what == 4) trim();
    partition_.wait_for_in_sync(partition_.all());
    if (random_.below(3) == 0) partition_.restart({random_replica(), random_replica()});
    check_recent_batches();
    for (std::uint64_t left = random_.below(3); left > 0; --left) {
      partition_.elect(random_follower());
      check_recent_batches();
    }
  }

 private:
  NodeId leader() const { return partition_.leader_and_isr().leader; }
  NodeId random_replica() { return partition_.replicas()[random_.below(3)]; }
  NodeId random_follower() {
    const NodeId id = random_replica();
    return id == leader() ? random_follower() : id;
  }
  std::uint64_t random_producer() { return 7 + (random_.below(3) << 32); }
  std::uint64_t next_sequence(std::uint64_t producer) {
    const std::vector<Batch>& batches = sent_[producer];
    return batches.empty() ? 0 : batches.back().sequence + batches.back().count;
  }

  /// A producer sends some batches at once.
  void write(Acks acks = Acks::all) {
    const std::uint64_t producer = random_producer();
    std::vector<Batch>& batches = sent_[producer];
    std::map<std::size_t, std::uint64_t> calls;
    for (std::uint64_t left = 1 + random_.below(5); left > 0; --left) {
      const auto count = static_cast<std::uint32_t>(1 + random_.below(3));
      batches.push_back(sequenced_batch(producer, next_sequence(producer), count));
      calls[batches.size() - 1] = partition_.append(batches.back(), acks);
    }
    partition_.wait_for_acknowledgement(partition_.append(batches.back(), acks));
    for (const auto& [i, call] : calls) {
      batches[i].offset = partition_.wait_for_acknowledgement(call);
    }
  }

  /// Each replica deletes something, up to all committed records. An isolated one may lack these
  /// records, and may copy them later.
  void trim(std::optional<NodeId> isolated = {}) {
    const Offset end = partition_.read_now(deleted_).high_watermark;
    for (int i = 0; i < 5; ++i) {
      const NodeId id = random_replica();
      const std::uint64_t factor = random_.below(3);
      const Offset offset = end - std::min(end, factor * random_.below(20));
      world_.input(id, Input(Trim{offset}));
      if (id != isolated) trimmed_[id] = std::max(trimmed_[id], offset);
      deleted_ = std::max(deleted_, offset);
    }
    world_.run_for(1s);
  }

  /// An isolated leader appends. Its records become committed later, or another replica replaces
  /// them.
  void write_at_isolated_leader() {
    const auto committed = sent_;
    const NodeId isolated = leader();
    partition_.pause_controller();
    world_.isolate(isolated);
    write(Acks::leader);
    if (random_.below(3) > 0) {
      partition_.elect(random_follower());
      sent_ = committed;
      write(Acks::leader);
    }
    if (random_.below(2) == 0) trim(isolated);
    world_.run_for(100ms).heal();
    partition_.resume_controller();
    if (random_.below(2) == 0) partition_.restart({isolated});
    partition_.append_committed(partition_.batch());
  }

  void leave_a_follower_behind() {
    const NodeId isolated = random_follower();
    world_.isolate(isolated);
    write();
    write();
    trim(isolated);
    world_.heal();
  }

  /// The followers may have a batch that the leader loses in its crash.
  void crash_before_writing() {
    world_.slow_disk(leader(), 100ms);
    partition_.append(partition_.batch(2), Acks::all);
    world_.run_for(50ms).slow_disk(leader(), 1ms);
    partition_.restart({leader()});
    write();
  }

  void check_recent_batches() {
    for (const auto& [producer, batches] : sent_) {
      for (std::size_t age = 1; age <= std::min<std::size_t>(batches.size(), 5); ++age) {
        check_batch(batches[batches.size() - age]);
      }
      if (batches.empty() || batches.back().offset < deleted_) continue;
      partition_.expect_refusal(
          partition_.append(sequenced_batch(producer, next_sequence(producer) + 1), Acks::all),
          Reason::out_of_order, "a record of this producer is missing (6d.8)");
    }
  }

  void check_batch(const Batch& batch) {
    const Offset last = batch.offset + batch.count - 1;
    if (last < trimmed_[leader()]) {
      partition_.expect_refusal(partition_.read(last), Reason::out_of_range,
                                "this record is deleted (6d.9)");
    }
    if (last < deleted_) return;
    EXPECT_EQ(
        partition_.append_committed(sequenced_batch(batch.producer, batch.sequence, batch.count)),
        batch.offset)
        << "a retry of " << name(batch) << " must get the offset of the first attempt (6d.8)";
    partition_.read_now(batch.offset, random_.below(200));
  }

  World& world_;
  grading::Random random_{world_.seed(), "steps"};
  Partition partition_{world_, 3, {.max_bytes = 40 + random_.below(200)}};
  std::map<std::uint64_t, std::vector<Batch>> sent_;  // by producer, with their offsets
  std::map<NodeId, Offset> trimmed_;                  // the highest Trim of each replica
  Offset deleted_ = 0;                                // the highest of all
};

GRADED_TEST(Replicas, RandomFaults, 1,
            "clients can rely on the log despite crashes, partitions and message loss (6d.2 to "
            "6d.9)") {
  simulate({.options = limited, .runs = 30}, [](World& world) {
    RandomSteps steps(world);
    for (int i = 0; i < 20; ++i) steps.step();
  });
  const sim::RandomFaults schedule{.nodes = {first, second, third},
                                   .end = 15s,
                                   .crashes = 8,
                                   .handler_crashes = 8,
                                   .pauses = 3,
                                   .cuts = 6,
                                   .partitions = 3,
                                   .slow_disks = 3};
  const sim::WorldOptions unreliable{.network = {.loss = 1_percent,
                                                 .duplication = 10_percent,
                                                 .long_delay = 1_percent,
                                                 .max_delay = 3s},
                                     .max_events = 500'000};
  std::uint64_t sent = 0;
  simulate({.options = unreliable, .faults = schedule, .runs = 5}, [&](World& world) {
    Partition partition(world, 3);
    partition.elect(first);
    Controller controller(world, partition);
    Producer one(partition, 9);
    Producer other(partition, 4);
    Consumer consumer(partition);
    const auto act = [&] {
      controller.act();
      one.act();
      other.act();
      consumer.act();
    };
    for (Duration at = 100ms; at < 20s; at += 100ms) world.at(at, act);
    world.run_for(20s);
    const auto retry = [&] {
      const bool waits = one.retry();
      return other.retry() || waits;
    };
    for (int tries = 0; retry(); ++tries) {
      if (tries == 60) fail("all replicas are up, but the leader does not append (6d.7)");
      world.run_for(100ms);
    }
    partition.expect_log();
    sent += one.sent() + other.sent();
  });
  EXPECT_GT(sent, 500U) << "too few records were committed for this test to prove much";
}

}  // namespace
}  // namespace octet::topics::grader
