#include <fmt/format.h>

#include <functional>

#include "graders/stage3-partitioning/consistency/causal_sessions.h"
#include "graders/stage3-partitioning/consistency/strong_history.h"
#include "graders/stage3-partitioning/quorums/store_load.h"
#include "graders/stage3-partitioning/repair/repairs.h"

/// All levels during random faults (3g.1 to 3g.3).
namespace octet::store::grader {
namespace {

/// Random requests of all levels. Each level writes keys of its own; eventual reads use all keys.
class MixedLevelWorkload {
 public:
  MixedLevelWorkload(StoreCluster& store, CausalSessions& sessions)
      : store_(store), sessions_(sessions), random_(store.world().seed(), "levels") {
    for (std::size_t i = 0; i < applications; ++i) sessions_.open();
  }

  /// Sends a request of each level.
  void issue_requests() {
    strong();
    causal();
    eventual();
  }

 private:
  static constexpr std::size_t applications = 6;

  void strong() {
    const NodeId at = node();
    const std::string of = key('s');
    const std::uint64_t kind = random_.below(8);
    if (kind < 4) store_.get(at, of, Level::strong);
    if (kind >= 4 && kind < 7) store_.put(at, of, value(), {}, Level::strong);
    if (kind == 7) store_.del(at, of, {}, Level::strong);
  }

  /// Sometimes an application starts a new session, or continues from a copy of another one's.
  void causal() {
    const NodeId at = node();
    const std::string of = key('c');
    const std::uint64_t kind = random_.below(16);
    const std::size_t first = sessions_.sessions() - applications;
    CausalSessions::Id session = first + random_.below(applications);
    if (!sessions_.is_idle(session)) return;
    if (kind == 14) session = sessions_.open();
    if (kind == 15) session = sessions_.copy_of(session);
    if (kind < 8 || kind >= 14) sessions_.get(session, at, of);
    if (kind >= 8 && kind < 13) sessions_.put(session, at, of, value());
    if (kind == 13) sessions_.del(session, at, of);
  }

  void eventual() {
    const NodeId at = node();
    const std::uint64_t kind = random_.below(4);
    if (kind == 0) store_.put(at, key('e'), value());
    if (kind == 1) store_.get(at, key('e'));
    if (kind == 2) store_.get(at, key('s'));
    if (kind == 3) store_.get(at, key('c'));
  }

  NodeId node() { return store_.nodes()[random_.below(store_.nodes().size())]; }
  std::string key(char level) { return {level, static_cast<char>('0' + random_.below(3))}; }
  std::string value() { return std::to_string(++values_); }

  StoreCluster& store_;
  CausalSessions& sessions_;
  grading::Random random_;
  std::uint64_t values_ = 0;
};

/// What all copies hold after all repairs.
View::Keys equal_copies(const StoreCluster& store) {
  const Description differ = difference(store);
  EXPECT_EQ(differ, "") << "all copies must be equal after all repairs (3g.3)";
  View::Keys all;
  for (const NodeId node : store.nodes()) {
    for (const auto& [slot, keys] : store.view(node).slots) all.insert(keys.begin(), keys.end());
  }
  return all;
}

/// Messages are still lost here, so the only answer may come from a fallback that has nothing. A
/// read of one copy is therefore repeated.
void expect_shown(StoreCluster& store, const std::function<std::size_t()>& read,
                  const Values& values, const std::string& where) {
  Values shown;
  for (int attempt = 0; attempt < 10; ++attempt) {
    shown = store.expect_got(read()).values;
    if (shown == values) return;
  }
  EXPECT_EQ(shown, values) << where;
}

/// All reads of a key, at every node and in every session, show what the copies hold.
void expect_equal_reads(StoreCluster& store, CausalSessions& sessions) {
  View::Keys copies = equal_copies(store);

  for (const std::string key : {"e0", "e1", "e2", "s0", "s1", "s2", "c0", "c1", "c2"}) {
    const Values values = copies[key];
    for (const NodeId node : store.nodes()) {
      expect_shown(store, [&] { return store.get(node, key); }, values, "at " + name(node));
      if (key.front() == 's') store.read(node, key, Level::strong);
    }
    if (key.front() != 'c') continue;
    for (CausalSessions::Id id = 0; id < sessions.sessions(); ++id) {
      const NodeId node = store.nodes()[id % store.nodes().size()];
      expect_shown(
          store, [&] { return sessions.get(id, node, key); }, values,
          fmt::format("in session {}", id));
    }
  }
}

/// Concurrent values stay siblings at the weaker levels. A strong read shows one of them.
void write_siblings(StoreCluster& store) {
  store.write(store.nodes().front(), "e3", "one");
  store.write(store.nodes().back(), "e3", "other");
}

void expect_siblings(StoreCluster& store) {
  for (const NodeId node : store.nodes()) {
    for (const Level level : {Level::eventual, Level::causal}) {
      expect_shown(
          store, [&] { return store.get(node, "e3", level); }, {"one", "other"},
          "at " + name(node));
    }
    EXPECT_EQ(store.read(node, "e3", Level::strong).values.size(), 1U);
  }
}

const sim::WorldOptions faulty_world{.network = {.loss = 3_percent,
                                                 .duplication = 3_percent,
                                                 .long_delay = 0.5_percent,
                                                 .max_delay = 2s},
                                     .max_events = 1'000'000};

/// If there are fewer members than nodes, slots move during the faults.
void run_under_random_faults(const Setup& setup) {
  const sim::RandomFaults schedule{.nodes = nodes_of_size(setup.nodes),
                                   .end = 6s,
                                   .longest = 1500ms,
                                   .crashes = 4,
                                   .handler_crashes = 4,
                                   .pauses = 2,
                                   .cuts = 4,
                                   .partitions = 3,
                                   .drifts = 2,
                                   .jumps = 2,
                                   .slow_disks = 2};
  std::size_t done = 0;
  simulate({.options = faulty_world, .faults = schedule}, [&](World& world) {
    StoreCluster store(world, setup);
    const StrongHistory history(store);
    CausalSessions sessions(store);
    MixedLevelWorkload load(store, sessions);
    for (Duration at = 0ms; at < 6s; at += 40ms) world.at(at, [&] { load.issue_requests(); });
    if (setup.members > 0) {
      const SlotMap last = schedule_map_changes(store, 1500ms, 6s);
      world.at(8s, [=, &store] { store.announce(last, store.nodes()); });
    }
    world.run_for(8s);
    write_siblings(store);
    world.run_for(store.repair_bound());
    done = store.success_count();
    expect_equal_reads(store, sessions);
    expect_siblings(store);
  });
  EXPECT_GT(done, 100U) << "too few requests succeeded for the test to mean anything (3e.6)";
}

GRADED_TEST(
    Levels, RandomFaults, 1,
    "under random faults strong requests stay linearizable and sessions causal, and afterwards all "
    "copies become equal (3g.1 to 3g.3)") {
  run_under_random_faults({.nodes = 5, .partitions = 3, .reads = 1, .writes = 1, .sloppy = true});
  run_under_random_faults({.nodes = 7, .copies = 5, .reads = 1, .writes = 1, .sloppy = true});
  run_under_random_faults(
      {.nodes = 6, .members = 3, .partitions = 2, .reads = 1, .writes = 1, .sloppy = true});
}

}  // namespace
}  // namespace octet::store::grader
