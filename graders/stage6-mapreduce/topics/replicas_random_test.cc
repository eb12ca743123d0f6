#include <algorithm>
#include <deque>
#include <optional>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/dsl/world/simulate.h"
#include "graders/stage6-mapreduce/topics/partition.h"

namespace octet::topics::trial {
namespace {

using namespace std::chrono_literals;
using grading::fail;
using grading::simulate;
using sim::World;

/// A producer that numbers its records, and repeats each batch until it is acknowledged.
class Producer {
 public:
  Producer(Partition& partition, std::uint64_t id) : partition_(partition), id_(id) {}

  void act() {
    retry();
    if (open_.size() == 5) return;
    const std::uint32_t count = 1 + next_ % 3;
    open_.push_back({numbered(id_, next_, count), {}});
    next_ += count;
    send(open_.back());
  }

  /// Sends each batch again that has no acknowledgement yet. Returns whether there was one.
  bool retry() {
    std::erase_if(open_, [this](const Sent& sent) {
      return std::ranges::any_of(
          sent.calls, [this](std::uint64_t call) { return partition_.is_acknowledged(call); });
    });
    for (Sent& sent : open_) send(sent);
    return !open_.empty();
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
  std::deque<Sent> open_;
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

/// What a controller does: when a replica has crashed or restarted, it appoints a leader among
/// those in-sync replicas that are up.
class Supervisor {
 public:
  Supervisor(World& world, Partition& partition) : world_(world), partition_(partition) {}

  void act() {
    std::vector<std::uint64_t> lives;
    for (const NodeId id : partition_.replicas()) {
      lives.push_back(2 * world_.lives(id) + (world_.is_up(id) ? 1 : 0));
    }
    std::set<NodeId> up = partition_.decision().in_sync;
    std::erase_if(up, [this](NodeId id) { return !world_.is_up(id); });
    if (lives == lives_ || up.empty()) return;
    lives_ = lives;
    const NodeId leader = partition_.decision().leader;
    partition_.appoint(up.contains(leader) ? leader : *up.begin(), up);
  }

 private:
  World& world_;
  Partition& partition_;
  std::vector<std::uint64_t> lives_;
};

GRADED_TEST(Replicas, RandomFaults, 1,
            "clients can rely on the log despite crashes, partitions and message loss (6d.2 to "
            "6d.8)") {
  const sim::Storm storm{.nodes = {first, second, third},
                         .end = 15s,
                         .crashes = 8,
                         .torn_handlers = 8,
                         .pauses = 3,
                         .cuts = 6,
                         .partitions = 3,
                         .slow_disks = 3};
  const sim::WorldOptions rough{.network = {.loss = 10'000,
                                            .duplication = 100'000,
                                            .long_delay = 10'000,
                                            .longest_delay = 3s},
                                .max_events = 500'000};
  std::uint64_t sent = 0;
  simulate({.options = rough, .storm = storm, .runs = 5}, [&](World& world) {
    Partition partition(world, 3);
    partition.appoint(first);
    Supervisor supervisor(world, partition);
    Producer one(partition, 9);
    Producer other(partition, 4);
    Consumer consumer(partition);
    const auto act = [&] {
      supervisor.act();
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
  EXPECT_GT(sent, 500U) << "too few records were safe for this test to prove much";
}

}  // namespace
}  // namespace octet::topics::trial
