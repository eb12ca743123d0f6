#include "testing/nemesis/nemesis.h"

#include <algorithm>
#include <optional>

#include "runtime/setup_error.h"
#include "testing/nemesis/active_faults.h"
#include "testing/nemesis/observer.h"
#include "testing/nemesis/swarm.h"
#include "testing/node_lists.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;

constexpr int max_turns_between_liveness_checks = 20;

/// Executes the nemesis in turns, each of which waits for a trigger, revokes expired faults and
/// injects a new one. Seeding every turn separately allows shrinking to remove a fault without
/// changing the later ones.
class NemesisRun {
 public:
  NemesisRun(sim::World& world, const Nemesis& nemesis, Swarm swarm)
      : world_(world), nemesis_(nemesis), swarm_(std::move(swarm)) {}

  void run() {
    if (swarm_.echoes) observer_.on_rare_message = [this](const auto& old) { faults_.echo(old); };

    const int liveness_interval = std::min(nemesis_.turns, max_turns_between_liveness_checks);
    Random extremes(world_.seed(), "silence");
    const bool has_silence = nemesis_.has_silences && one_in(extremes, 4);
    const int silent_turn = has_silence ? 1 + static_cast<int>(extremes.below(nemesis_.turns)) : 0;

    for (int turn = 1; turn <= nemesis_.turns && !world_.has_failed(); ++turn) {
      begin_turn(turn);
      if (turn == silent_turn) fall_silent();
      if (turn % liveness_interval == 1) replace_noise(liveness_interval);

      const NodeId target = choose_target(wait_for(one_of(random_, swarm_.triggers)));
      if (turn % liveness_interval == 0 && nemesis_.is_quorum && nemesis_.expect_progress) {
        expect_progress_without(draw_minority(nemesis_, target, random_));
      } else if (swarm_.rotates_quorums) {
        rotate_quorum(target);
      } else {
        change_faults(target);
      }
    }

    expect_progress_without({});
  }

 private:
  using Nodes = Nemesis::Nodes;
  using Entry = ActiveFaults::Entry;

  void begin_turn(int turn) {
    turn_ = static_cast<std::uint64_t>(turn);
    faults_.begin_turn(turn_);
    random_ = random_for_turn("turn");
    workload_random_ = random_for_turn("workload");
  }

  Random random_for_turn(std::string_view purpose) const {
    return {mix(world_.seed()) + turn_, purpose};
  }

  void replace_noise(int turns) {
    faults_.end_if([](const Entry& each) { return !each.target; });
    for (const auto& noise : draw_noise(nemesis_, random_)) faults_.inject(noise, {}, turns);
  }

  /// Pauses all nodes for a long time and then replays old messages. We treat this as a single
  /// fault, or shrinking could leave one node firing timers for days.
  void fall_silent() {
    Random random = random_for_turn("silence");
    faults_.end_if([](const Entry& each) { return each.fault.is<sim::faults::Pause>(); });

    const NodeId first = nemesis_.nodes.front();
    if (!faults_.inject(sim::faults::Pause{first}, first, /*turns=*/1)) return;

    for (const NodeId id : world_.ids()) world_.pause(id);
    world_.run_for(one_of<Duration>(random, {2min, 20min, 3h, 50h, 1000h}));

    faults_.end_if([](const Entry& each) { return each.fault.is<sim::faults::Pause>(); });
    for (const NodeId id : world_.ids()) world_.resume(id);

    if (!nemesis_.faults.contains(FaultKind::duplication)) return;
    for (const NodeId id : nemesis_.nodes) replay(id, Random(random.next(), "replay"));
  }

  /// Runs the workload until the condition holds. Returns false if that takes longer than
  /// `timeouts` times the protocol's base timeout.
  bool run_workload(const std::function<bool()>& until, int timeouts) {
    for (int quarter = 0; quarter < 4 * timeouts; ++quarter) {
      if (world_.run_until(until, nemesis_.timeout / 4)) return true;
      if (workload_random_.below(4) < swarm_.load) operate_somewhere();
    }
    return false;
  }

  /// Runs the workload until shortly after the trigger fires, and returns the triggering node, if
  /// any.
  std::optional<NodeId> wait_for(Trigger trigger) {
    const auto take = [&]() -> std::optional<NodeId> {
      if (trigger == Trigger::phase_change) return observer_.take_phase_change();
      return trigger == Trigger::rare_message ? observer_.take_rare_message() : std::nullopt;
    };
    // Discard whatever has happened before this wait.
    take();

    std::optional<NodeId> node;
    int count = one_of<int>(random_, {1, 1, 2, 3});
    const auto has_fired = [&] {
      const std::optional<NodeId> next = take();
      if (next) node = next;
      return next && --count == 0;
    };

    if (trigger == Trigger::election) {
      node = wait_for_election();
    } else if (trigger == Trigger::leader) {
      if (wait_for_leader_other_than({})) operate_somewhere();
      world_.run_for(one_of<Duration>(random_, {0ms, 25ms, 50ms}));
    } else if (trigger != Trigger::round_trip) {
      const int timeouts = trigger == Trigger::timeouts ? one_of<int>(random_, {1, 2, 4}) : 2;
      run_workload(has_fired, timeouts);
    }

    if (swarm_.replays)
      replay(node.value_or(leader_or(nemesis_.nodes.front(), random_)), random_for_turn("replay"));

    // Wait briefly, so that the fault hits before the node's write is durable, before its messages
    // arrive, or before it receives the replies.
    world_.run_for(node ? one_of<Duration>(random_, {0ms, 1ms, 1ms, 6ms, 12ms, 25ms})
                        : one_of<Duration>(random_, {3ms, 6ms, 12ms, 25ms}));
    return node;
  }

  /// Picks a leader, or returns `other` if there is none. We usually skip leaders that are already
  /// the target of a fault, because they have often been deposed.
  NodeId leader_or(NodeId other, Random& random) const {
    Random draws(random.next(), "leader");
    Nodes leaders = nemesis_.leaders ? nemesis_.leaders() : Nodes();
    if (!one_in(draws, 6))
      std::erase_if(leaders, [this](NodeId id) { return faults_.is_target(id); });
    return leaders.empty() ? other : one_of(draws, leaders);
  }

  NodeId choose_target(std::optional<NodeId> trigger) {
    const NodeId any = one_of(random_, nemesis_.nodes);
    if (swarm_.rotates_quorums && trigger) return *trigger;
    const NodeId leader = leader_or(trigger.value_or(any), random_);
    if (swarm_.hunts_leaders) return leader;
    return one_of<NodeId>(random_, {trigger.value_or(any), trigger.value_or(leader), leader, any});
  }

  /// Issues one operation, or occasionally a short burst.
  void operate(NodeId at) {
    if (swarm_.workload.empty() || world_.has_failed()) return;
    for (int left = one_of<int>(workload_random_, {1, 1, 1, 1, 2, 4}); left > 0; --left) {
      const Nemesis::Operation operation = one_of(workload_random_, swarm_.workload);
      if (world_.is_up(at)) operation(at, workload_random_);
    }
  }

  void operate_somewhere() {
    const NodeId any = one_of(workload_random_, nemesis_.nodes);
    operate(one_in(workload_random_, 4) ? any : leader_or(any, workload_random_));
  }

  void change_faults(NodeId target) {
    if (swarm_.faults.empty()) return;
    const FaultKind kind = one_of(random_, swarm_.faults);

    const bool replaces = kind == FaultKind::partition && !swarm_.nests_partitions;
    const Nodes returned = faults_.end_if([&](const Entry& each) {
      return each.last_turn <= turn_ || (replaces && each.fault.is<sim::faults::Partition>());
    });

    if (faults_.count_without_noise() < swarm_.max_faults) {
      for (const NodeId id : with_companions(target, kind)) inject_at(id, kind);
    }

    if (!one_in(workload_random_, 4)) operate(target);
    if (!returned.empty() && !swarm_.relapses.empty() && one_in(random_, 2))
      interrupt_recovery(returned.back());
  }

  /// Injects a second fault while node `id` is recovering from the first, when its state can be
  /// stale or have diverged from its peers'.
  void interrupt_recovery(NodeId id) {
    if (faults_.is_target(id) || (nemesis_.leaders && !wait_for_leader_other_than(id))) return;

    const std::uint64_t last_old = faults_.last_number();
    inject_at(id, one_of(random_, swarm_.relapses));
    run_workload([] { return false; }, one_of<int>(random_, {2, 4, 6}));
    faults_.end_if([&](const Entry& each) { return each.fault.number > last_old; });

    world_.run_for(25ms);
  }

  /// Partitions off a maximal minority, usually including the target, and sometimes adds another
  /// fault.
  void rotate_quorum(NodeId target) {
    faults_.end_if([&](const Entry& each) { return each.last_turn <= turn_; });

    const NodeId any = one_of(random_, nemesis_.nodes);
    const Nodes minority = draw_minority(nemesis_, one_in(random_, 5) ? any : target, random_);
    if (!minority.empty())
      faults_.inject(sim::faults::Partition{minority, without(nemesis_.nodes, minority)},
                     minority[0], /*turns=*/1);

    if (one_in(workload_random_, 2)) operate(target);
    if (!swarm_.faults.empty() && one_in(random_, 3))
      inject_at(any, one_of(random_, swarm_.faults));
  }

  /// Returns the next newly elected leader, or nullopt after five timeouts.
  std::optional<NodeId> wait_for_election() {
    Nodes known = nemesis_.leaders();
    Nodes elected;
    const auto has_ended = [&] {
      const Nodes before = std::exchange(known, nemesis_.leaders());
      elected = without(known, before);
      return !elected.empty();
    };

    if (!run_workload(has_ended, /*timeouts=*/5)) return std::nullopt;
    if (one_in(workload_random_, 3)) operate(elected.front());
    return elected.front();
  }

  bool wait_for_leader_other_than(std::optional<NodeId> other) {
    const auto is_new = [&](NodeId id) { return id != other && !faults_.is_target(id); };
    return run_workload([&] { return std::ranges::any_of(nemesis_.leaders(), is_new); },
                        /*timeouts=*/4);
  }

  /// Sometimes extends a fault to several nodes, to model a power failure or simultaneous timeouts
  /// after a pause.
  Nodes with_companions(NodeId target, FaultKind kind) {
    // If there is a may_crash(), we apply crash_in_handler to just one node, because may_crash()
    // cannot account for crashes that are scheduled but haven't happened yet.
    const bool is_shared = kind == FaultKind::crash || kind == FaultKind::pause ||
                           (kind == FaultKind::crash_in_handler && !nemesis_.may_crash);
    if (!is_shared || !one_in(random_, 3)) return {target};

    Nodes others = without(nemesis_.nodes, {target});
    shuffle(others, random_);
    if (!others.empty() && one_in(random_, 2)) others.resize(1);
    return joined({target}, others);
  }

  void inject_at(NodeId target, FaultKind kind) {
    // Same seed, so each target this turn gets the same fault.
    Random random = random_for_turn("fault");
    const std::uint64_t turns = 1 + random.below(swarm_.max_turns);
    if (kind == FaultKind::duplication && one_in(random, 2)) {
      replay(target, random);
      return;
    }

    const bool is_crash = kind == FaultKind::crash || kind == FaultKind::crash_in_handler;
    if ((is_crash || kind == FaultKind::pause) && !world_.is_up(target)) return;
    if (is_crash && nemesis_.may_crash && !nemesis_.may_crash(target)) return;

    // Half of the crashes restart immediately, so that the node receives replies meant for its
    // previous incarnation.
    const bool is_quick = kind == FaultKind::crash && one_in(random, 2);
    faults_.inject(draw_fault(nemesis_, kind, target, random), target, is_quick ? 0 : turns);
  }

  void replay(NodeId to, Random random) {
    if (!nemesis_.clients.empty() && one_in(random, 4)) to = one_of(random, nemesis_.clients);
    const sim::faults::Replay fault{to, observer_.old_messages(to, random)};
    if (!fault.messages.empty()) faults_.inject(fault, to, /*turns=*/0);
  }

  /// Checks liveness while `minority` remains faulty, as in the liveness mode of TigerBeetle's
  /// simulator. If we healed everything, a stuck node could go unnoticed or be rescued by a peer.
  void expect_progress_without(const Nodes& minority) {
    faults_.stop_echoes();
    const std::uint64_t last_old = faults_.last_number();
    Nodes healthy = nemesis_.nodes;
    for (const NodeId id : minority) {
      if (disable(id)) std::erase(healthy, id);
    }

    faults_.end_if([&](const Entry& each) { return each.fault.number <= last_old; });
    world_.run_for(std::max(faults_.calm_at() - world_.now(), Duration()));

    if (nemesis_.expect_progress && !world_.has_failed()) nemesis_.expect_progress(healthy);
  }

  /// Makes node `id` an outsider, or returns false if shrinking has removed that fault.
  bool disable(NodeId id) {
    const Nodes others = without(joined(nemesis_.nodes, nemesis_.clients), {id});
    if (nemesis_.outsiders == Outsiders::partly_connected) {
      for (const auto& cut : draw_one_way_cuts(id, others, random_))
        faults_.inject(cut, id, /*turns=*/1);
      return true;  // even without cuts of its own, the node can be affected by another outsider's
    }

    sim::faults::Partition fault{{id}, others, one_in(random_, 2)};
    if (nemesis_.outsiders == Outsiders::silent_or_send_only && one_in(random_, 2))
      fault = {others, {{id}}, /*is_one_way=*/true};
    return faults_.inject(fault, id, /*turns=*/1);
  }

  sim::World& world_;
  const Nemesis& nemesis_;
  Random random_{world_.seed(), "swarm"};
  Random workload_random_ = random_;
  const Swarm swarm_;
  Observer observer_{world_, nemesis_};
  ActiveFaults faults_{world_};
  std::uint64_t turn_ = 0;
};

}  // namespace

std::set<FaultKind> all_faults_except(const std::set<FaultKind>& these) {
  using enum FaultKind;
  std::set<FaultKind> all = {crash, crash_in_handler, pause,       partition,  loss,
                             delay, duplication,      clock_drift, clock_jump, slow_disk};
  for (const FaultKind kind : these) all.erase(kind);
  return all;
}

std::function<bool(const Nemesis::Nodes&)> at_least(std::size_t count) {
  return [count](const Nemesis::Nodes& nodes) { return nodes.size() >= count; };
}

void run_nemesis(sim::World& world, Nemesis nemesis, std::source_location site) {
  if (nemesis.nodes.empty()) nemesis.nodes = without(world.ids(), nemesis.clients);
  if (nemesis.nodes.empty()) throw SetupError("add the nodes before you run the nemesis", site);
  if (nemesis.timeout <= Duration() || nemesis.turns <= 0)
    throw SetupError("the nemesis needs a positive .timeout and .turns", site);
  for (const NodeId id : joined(nemesis.nodes, nemesis.clients)) world.require_node({id, site});

  Random random(world.seed(), "swarm");
  run_nemesis(world, nemesis, draw_swarm(nemesis, random));
}

void run_nemesis(sim::World& world, const Nemesis& nemesis, const Swarm& swarm) {
  NemesisRun(world, nemesis, swarm).run();
}

}  // namespace octet::grading
