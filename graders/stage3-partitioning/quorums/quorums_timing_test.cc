#include <algorithm>

#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage3-partitioning/quorums/store_load.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

/// Random runs in which all faults affect a single coordinator that has no replicas. Since we
/// always know whether it can reach a quorum, we can check when it retries and when it responds.
namespace octet::store::grader {
namespace {

using codec::duration_text;
using grading::log_uniform;

Setup draw_timeouts(const World& world, Random& random) {
  Setup setup = random_setup(world, false);
  ++setup.nodes;  // for the coordinator
  setup.reads = setup.replicas + 1 - setup.writes;
  setup.retry_interval = one_of<Duration>(random, {100ms, 300ms, 10s});
  setup.request_timeout = setup.retry_interval * one_of<int>(random, {12, 20, 40, 100}) + 30ms;
  return setup;
}

class Outages {
 public:
  explicit Outages(World& world) : world_(world) {}

  /// Plays a series of phases, each with its own network conditions and a few new requests.
  void run() {
    const std::vector phases = {&Outages::connect, &Outages::delay_replies, &Outages::lose_replies,
                                &Outages::lose_requests};
    const std::uint64_t phases_per_reboot = log_uniform(random_, 31);

    for (int left = 16; left > 0 && world_.failure().empty(); --left) {
      world_.heal();
      if (one_in(random_, 8)) move_slots();
      if (one_in(random_, phases_per_reboot)) reboot();
      std::erase_if(open_, [&](std::size_t request) { return !is_open(request); });

      const auto phase = one_of(random_, phases);
      (this->*phase)(draw_time());
      expect_no_overdue_request();
    }

    store_.wait_for_all();
  }

 private:
  bool is_open(std::size_t request) const { return !store_.call_record(request).end; }
  Duration draw_time() { return timeout_ * (1 + random_.below(22)) / 20; }

  void request_and_run(Duration time) {
    for (auto left = random_.below(3); left > 0; --left) {
      const std::string key = one_of(random_, workload_keys);
      open_.push_back(one_in(random_, 2) ? store_.get(node_, key)
                                         : store_.random_write(node_, key));
    }
    world_.run_for(time);
  }

  void expect_no_overdue_request() const {
    for (const std::size_t request : open_) {
      const ClientCall& call = store_.call_record(request);
      const Duration took = (call.end ? call.ended_at : world_.now()) - call.at;
      if (took <= timeout_ + 20ms) continue;  // 20 ms for the disk
      fail(describe("node {} keeps request {} open for {}, although request_timeout is {} (3e.6)",
                    node_, call.number, duration_text(took), duration_text(timeout_)));
    }
  }

  void connect(Duration time) {
    // If retry_interval is long, we can tell whether a new request waits for a retry.
    Duration limit = open_.empty() ? std::min<Duration>(10 * retry_, 5s) : 10 * retry_;
    if (store_.view(node_).epoch != map_.epoch) limit = timeout_;
    const Duration deadline = world_.now() + limit;

    request_and_run(time);
    for (const std::size_t request : open_) {
      const ClientCall& call = store_.call_record(request);
      if (time <= limit || call.at + timeout_ < deadline) continue;
      if (call.end && is_success(*call.end) && call.ended_at <= deadline) continue;
      fail(describe(
          "node {} could reach all replicas for {}, but its request {} did not succeed in that "
          "time ({})",
          node_, duration_text(limit), call.number, limit == timeout_ ? "3e.6, 3e.8" : "3e.6"));
    }
  }

  void delay_replies(Duration time) {
    world_.delay(sent_to(node_), draw_time());
    request_and_run(time);
  }

  void lose_replies(Duration time) {
    for (const NodeId peer : peers_) world_.cut_one_way(peer, node_);
    std::set<Duration> attempts;
    const sim::Observation observation = world_.observe([&](const Envelope& sent) {
      if (sent.from == node_) attempts.insert(world_.now());
    });
    request_and_run(time);

    const bool is_waiting = !open_.empty() && is_open(open_.back());
    const auto intervals = static_cast<std::size_t>(time / retry_);
    // Until the timeout, a coordinator may keep sending a completed write to the other replicas.
    std::size_t recent = 0;
    for (std::size_t request = 0; request < store_.requests(); ++request) {
      if (store_.call_record(request).at + timeout_ + time >= world_.now()) ++recent;
    }
    const bool is_eager = attempts.size() > (intervals + 1) * (10 * recent + store_.requests() + 1);
    const bool is_slow = is_waiting && attempts.size() + 1 < intervals / 3;
    if (!is_eager && !is_slow) return;
    fail(
        describe("node {} must retransmit about once per retry_interval, but it makes {} attempts "
                 "in {} intervals (3e.6)",
                 node_, attempts.size(), intervals));
  }

  void lose_requests(Duration time) {
    for (const NodeId peer : peers_) world_.cut_one_way(node_, peer);
    const std::size_t first_new = store_.requests();
    request_and_run(time);

    for (std::size_t request = first_new; request < store_.requests(); ++request) {
      const ClientCall& call = store_.call_record(request);
      if (!call.end || !is_success(*call.end)) continue;
      fail(describe("request {} of node {} succeeds although no replica has received it (3e.1)",
                    call.number, node_));
    }
  }

  /// Restarts the node and resets its wall clock, so that IDs derived from the time will repeat.
  void reboot() {
    world_.crash(node_).jump_clock(node_, booted_at_ - world_.now()).restart(node_);
    booted_at_ = world_.now();
    open_.clear();
  }

  /// Gives a new map to just the nodes that lose a slot, leaving the others one map behind.
  void move_slots() {
    store_.announce(map_, store_.nodes());

    grading::shuffle(peers_, random_);
    const SlotMap old = std::exchange(map_, next_map(map_, first_of(peers_, map_.replicas)));
    std::set<NodeId> givers;
    for (std::size_t slot = 0; slot < old.owners.size(); ++slot) {
      if (old.owners[slot] != map_.owners[slot]) givers.insert(old.owners[slot]);
    }

    store_.announce(map_, {givers.begin(), givers.end()});
    world_.run_for(100 * retry_);

    for (const NodeId peer : peers_) {
      const View view = store_.view(peer);
      if (givers.contains(peer) && view.epoch != map_.epoch)
        fail(describe("node {} must show the epoch of its newest map (3e.8)", peer));

      const auto owned = std::ranges::count(map_.owners, peer);
      if (std::ssize(view.slots) == owned) continue;
      fail(
          describe("100 retry intervals after the old owners were given a new map, node {} serves "
                   "{} instead of {} (3e.8)",
                   peer, count_of(view.slots.size(), "slot"), owned));
    }
  }

  World& world_;
  Random random_{world_.seed(), "outages"};
  RandomStore store_{world_, draw_timeouts(world_, random_)};
  const Duration retry_ = store_.config().retry_interval;
  const Duration timeout_ = store_.config().request_timeout;
  const NodeId node_ = store_.nodes().back();
  std::vector<NodeId> peers_ = without(store_.nodes(), {node_});
  SlotMap map_ = store_.map();
  Duration booted_at_{};
  std::vector<std::size_t> open_;  // requests that were open at some point in this phase
};

GRADED_TEST(Quorums, RandomOutages, 3,
            "overlapping requests are retried, succeed and time out on schedule, despite outages, "
            "restarts and outdated maps (3e.1, 3e.6, 3e.8)") {
  simulate({.runs = 80}, [](World& world) { Outages(world).run(); });
}

}  // namespace
}  // namespace octet::store::grader
