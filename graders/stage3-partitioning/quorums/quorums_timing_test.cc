#include <algorithm>

#include "graders/harness/further_seeds.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/harness/world/about.h"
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

// A coordinator retransmits about once per retry_interval (3e.6). We accept anything from a third
// of that rate to ten times as much, which leaves room for both backoff and a quick first retry.
constexpr std::size_t max_retry_slowdown = 3;
constexpr std::size_t max_retry_speedup = 10;

/// Retry intervals within which a request must succeed once it can reach all replicas (3e.6). Even
/// at the slowest accepted rate, that is time for three attempts.
constexpr int max_intervals_to_succeed = 10;

Setup draw_timeouts(const World& world, Random& random) {
  Setup setup = random_setup(world, /*sloppy=*/false);
  ++setup.nodes;  // for the coordinator
  setup.reads = setup.replicas + 1 - setup.writes;
  setup.retry_interval = one_of<Duration>(random, {100ms, 300ms, 10s});
  setup.request_timeout = setup.retry_interval * one_of<int>(random, {12, 20, 40, 100}) + 30ms;
  return setup;
}

/// Subjects one coordinator to a series of outages, and checks the timing of its requests.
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
  /// Returns 5% to 110% of request_timeout.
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
      if (took <= timeout_ + StoreCluster::disk_allowance) continue;
      fail(describe("node {} keeps request {} open for {}, although request_timeout is {}", node_,
                    call.number, duration_text(took), duration_text(timeout_)) +
           store_.about_request(request) + cite("3e.6"));
    }
  }

  /// Returns how long requests may take from now on, given that all replicas are reachable.
  Duration time_to_succeed() const {
    // A coordinator may need until the timeout to learn of a new map (3e.8).
    if (store_.view(node_).epoch != map_.epoch) return timeout_;

    const Duration with_retries = max_intervals_to_succeed * retry_;
    if (!open_.empty()) return with_retries;

    // If retry_interval is long, we can tell whether a new request waits for a retry.
    constexpr Duration half_the_longest_interval = 5s;
    return std::min(with_retries, half_the_longest_interval);
  }

  void connect(Duration time) {
    const Duration limit = time_to_succeed();
    const Duration deadline = world_.now() + limit;

    request_and_run(time);
    for (const std::size_t request : open_) {
      const ClientCall& call = store_.call_record(request);
      if (time <= limit || call.at + timeout_ < deadline) continue;
      if (call.end && is_success(*call.end) && call.ended_at <= deadline) continue;
      fail(
          describe(
              "node {} could reach all replicas for {}, but its request {} did not succeed in that "
              "time",
              node_, duration_text(limit), call.number) +
          store_.about_request(request) +
          (limit == timeout_ ? cite("3e.6", "3e.8") : cite("3e.6")));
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

    expect_retry_rate(attempts.size(), time);
  }

  /// Checks the number of `attempts` that the coordinator made during the last `time`, in which it
  /// received no replies. An attempt is an instant at which it sent at least one message.
  void expect_retry_rate(std::size_t attempts, Duration time) const {
    const auto intervals = static_cast<std::size_t>(time / retry_);

    // The phase doesn't line up with the retry timer, so either bound may be off by one interval.
    const bool is_eager = attempts > (intervals + 1) * max_attempts_per_interval(time);
    const bool is_waiting = !open_.empty() && is_open(open_.back());
    const bool is_slow = is_waiting && attempts + 1 < intervals / max_retry_slowdown;
    if (!is_eager && !is_slow) return;

    fail(describe("node {} retransmits too {}: it sends at {} in {}", node_,
                  is_eager ? "often" : "rarely", count_of(attempts, "instant"),
                  count_of(intervals, "retry interval")) +
         grading::about_messages({.from = node_, .since = world_.now() - time}) + cite("3e.6"));
  }

  /// Returns how many attempts per retry interval we accept during the last `time`.
  std::size_t max_attempts_per_interval(Duration time) const {
    // Each request may have its own timer. Until the timeout, a coordinator may even keep sending a
    // completed write to the other replicas.
    std::size_t unexpired = 0;
    for (std::size_t request = 0; request < store_.requests(); ++request) {
      const Duration expires_at = store_.call_record(request).at + timeout_;
      if (expires_at + time >= world_.now()) ++unexpired;
    }
    const std::size_t for_retries = max_retry_speedup * unexpired;

    // We don't count it against a node if a request leaves work behind, such as a repair, or if the
    // node has a periodic timer of its own.
    const std::size_t for_leftover_work = store_.requests();
    const std::size_t for_periodic_work = 1;
    return for_retries + for_leftover_work + for_periodic_work;
  }

  void lose_requests(Duration time) {
    for (const NodeId peer : peers_) world_.cut_one_way(node_, peer);
    const std::size_t first_new = store_.requests();
    request_and_run(time);

    for (std::size_t request = first_new; request < store_.requests(); ++request) {
      const ClientCall& call = store_.call_record(request);
      if (!call.end || !is_success(*call.end)) continue;
      fail(describe("request {} of node {} succeeds although no replica has received it",
                    call.number, node_) +
           cite("3e.1") + store_.about_response(request));
    }
  }

  /// Restarts the node and resets its wall clock, so that IDs derived from the time will repeat.
  void reboot() {
    world_.crash(node_);
    world_.jump_clock(node_, booted_at_ - world_.now());
    world_.restart(node_);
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
    world_.run_for(store_.move_bound());

    for (const NodeId peer : peers_) {
      const View view = store_.view(peer);
      if (givers.contains(peer) && view.epoch != map_.epoch)
        fail(describe("node {} must show epoch {}, that of its newest map, but shows {}", peer,
                      static_cast<std::uint64_t>(map_.epoch),
                      static_cast<std::uint64_t>(view.epoch)) +
             grading::about_field(peer, "epoch") + cite("3e.8"));

      const auto owned = std::ranges::count(map_.owners, peer);
      if (std::ssize(view.slots) == owned) continue;
      fail(describe("100 retry intervals after the old owners were given a new map, node {} serves "
                    "{} instead of {}",
                    peer, count_of(view.slots.size(), "slot"), owned) +
           store_.about_slots(peer, map_) + cite("3e.8"));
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
            "restarts and outdated maps" +
                cite("3e.1", "3e.6", "3e.8")) {
  grading::require_further_seeds(2);
  simulate({.runs = 80}, [](World& world) { Outages(world).run(); });
}

}  // namespace
}  // namespace octet::store::grader
