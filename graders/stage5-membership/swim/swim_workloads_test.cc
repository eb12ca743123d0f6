#include <algorithm>

#include "graders/harness/further_seeds.h"
#include "graders/harness/large_count.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/harness/world/cut.h"
#include "graders/stage5-membership/swim/timing_checker.h"
#include "runtime/describe.h"
#include "testing/filters.h"
#include "testing/node_lists.h"

/// Random sequences of joins, departures and network faults. Because members never pause, we can
/// check the rules about timing and load, which don't hold under the nemesis.
namespace octet::membership::grader {
namespace {

using grading::log_uniform;
using grading::one_in;
using grading::one_of;

/// The result exceeds a round trip, and leaves the relays more than half of the period.
Duration draw_ping_timeout(const World& world, Duration period) {
  Random random(world.seed(), "ping timeout");
  return one_of<Duration>(random, {50ms, period / 5, period * 3 / 7});
}

SwimConfig draw_config(const World& world, Random& random) {
  SwimConfig config{.protocol_period = one_of<Duration>(random, {400ms, 1s, 11s})};
  config.ping_timeout = draw_ping_timeout(world, config.protocol_period);
  config.relays = log_uniform(random, 7) - 1;
  config.suspicion_periods = 4 + static_cast<std::uint32_t>(log_uniform(random, 63));
  return config;
}

/// A group whose membership keeps changing. Since updates spread at random and we make hundreds of
/// changes, each may take twice as long as the rules allow.
class Churn {
 public:
  Churn(World& world, std::size_t size) : world_(world), group_(world, size, config_) {
    group_.check_verdicts();
  }

  void run(std::size_t change_count) {
    std::vector changes = {&Churn::rest, &Churn::crash, &Churn::leave, &Churn::break_links};
    has_duplicates_ = one_in(random_, 4);

    if (has_duplicates_) {
      // An old message can be news to a member that has missed something, so none does.
      world_.duplicate(grading::every_message, group_.periods(10 + random_.below(50)));
    } else {
      changes.insert(changes.end(), {&Churn::join, &Churn::restart, &Churn::delay,
                                     &Churn::leave_late, &Churn::split});
    }

    converge(cite("5b.5"));
    for (auto left = change_count; left > 0 && members_.size() > 1; --left) {
      if (!world_.failure().empty()) return;
      grading::shuffle(members_, random_);
      // Changes affect the last members, and the seed has the smallest id.
      if (one_in(random_, 3)) std::ranges::sort(members_, std::greater());
      (this->*one_of(random_, changes))();
    }

    if (!has_duplicates_) restart();
  }

  /// Crashes most members other than the seed. News of them must not burden the others forever.
  void shrink_to(std::size_t size) {
    converge(cite("5b.5"));
    for (; members_.size() > size; members_.pop_back()) world_.crash(members_.back());
    has_shrunk_ = true;
  }

  void rest() {
    constexpr std::size_t periods = 20;
    converge(cite("5b.5"));
    expect_stability(/*periods=*/40, "no message is lost or delayed");

    const Duration begin = world_.now();
    std::size_t messages = 0;
    std::size_t bytes = 0;
    const sim::Observation observation = world_.observe([&](const sim::Envelope& sent) {
      ++messages;
      bytes += sent.bytes.size();
    });
    expect_stability(periods, "no message is lost or delayed");

    // Otherwise the seed may be gone, and members are free to keep asking for it.
    const bool has_seed = has_shrunk_ || members_.size() == group_.ids().size();
    if (has_duplicates_ || !has_seed) return;
    EXPECT_LE(messages, max_messages_per_period * periods * members_.size())
        << "at 6 per member and period, " << members_.size()
        << " members send too many messages in 20 quiet periods" << about_messages({.since = begin})
        << cite("5b.6");
    constexpr std::size_t large_group = 20;  // a smaller one can afford to send its whole list
    if (members_.size() < large_group) return;
    EXPECT_LE(bytes, max_bytes_per_period * periods * members_.size())
        << "at 600 per member and period, " << members_.size()
        << " members send too many bytes in 20 quiet periods" << about_messages({.since = begin})
        << cite("5b.6");
  }

 private:
  void crash() {
    const Duration begin = world_.now();
    const std::vector<NodeId> victims = remove_members();
    for (const NodeId id : victims) world_.crash(id);
    for (const NodeId id : victims)
      group_.expect_failed(id, 2 * group_.detection_time() + group_.periods(2 * victims.size()));

    converge(cite("5b.5"));
    for (const NodeId id : victims)
      group_.expect_suspicion_timeout(id, begin, config_.suspicion_periods,
                                      config_.suspicion_periods);
  }

  void leave() {
    const Duration begin = world_.now();
    const NodeId leaver = members_.back();
    members_.pop_back();
    group_.leave(leaver);
    converge(cite("5b.9"));
    world_.crash(leaver);
    EXPECT_TRUE(group_.first_change({leaver, Status::left}, begin).has_value())
        << name(leaver)
        << " has got Leave, but no other member's view or output says that it has left"
        << about_entry(members_.front(), leaver) << about_messages({.from = leaver, .since = begin})
        << cite("5b.9");
  }

  /// The leaver's messages are so slow that its peers may declare it failed in the meantime.
  void leave_late() {
    const NodeId leaver = members_.back();
    members_.pop_back();

    const Duration delay = group_.periods(1 + random_.below(40));
    const Duration begin = world_.now();
    world_.delay(grading::sent_by(leaver), delay);
    group_.leave(leaver);
    world_.run_for(delay + group_.dissemination_time());

    const auto has_missed_it = [&](NodeId id) {
      return group_.status(id, leaver) == Status::failed;
    };
    EXPECT_FALSE(std::ranges::all_of(members_, has_missed_it))
        << name(leaver)
        << " has got Leave, and its delayed messages have had time to arrive, but all its peers "
           "consider it failed"
        << about_entry(members_.front(), leaver) << about_entry(leaver, leaver)
        << about_messages({.from = leaver, .since = begin}) << cite("5b.4", "5b.9");

    world_.crash(leaver);
    world_.heal();
    world_.run_for(delay);
    restart();
  }

  /// Adds a member that also knows a seed that doesn't exist.
  void join() {
    restart();
    const NodeId seed = group_.ids().front();
    std::vector<NodeId> seeds = {NodeId(1'000), seed};
    grading::shuffle(seeds, random_);
    members_.push_back(group_.add(seeds));
    converge(cite("5b.7"));
  }

  /// Restarts all members that have crashed or left, including the seed node that others join by.
  void restart() {
    // Long outages are cheap to simulate when few members are running.
    if (members_.size() <= 2 && one_in(random_, 2))
      world_.run_for(group_.periods(grading::large_count));

    for (const NodeId id : grading::without(group_.ids(), members_)) {
      group_.restart(id);
      if (!one_in(random_, 4)) continue;
      group_.leave(id);  // before it has rejoined
      world_.run_for(group_.periods(random_.below(5)));
      world_.crash(id);
      group_.restart(id);
    }

    members_ = group_.ids();
    converge(cite("5b.8"));
  }

  /// Cuts as many links of one member as every choice of relays can bypass.
  void break_links() {
    const NodeId target = members_.back();
    const auto peers = grading::first_of(members_, std::min(config_.relays, members_.size() - 2));
    grading::cut(world_, {target}, peers);
    expect_stability(/*periods=*/20,
                     "any choice of relays can bypass the broken links of " + name(target));
    world_.reconnect({target});
    world_.run_for(group_.periods(1));
  }

  void delay() {
    const NodeId slow = members_.back();
    world_.delay(grading::sent_to(slow), group_.periods(1 + random_.below(7)) / 10);
    expect_stability(
        /*periods=*/10,
        "the only fault is a delay of less than a period in messages to " + name(slow));
    world_.heal();
    world_.run_for(group_.periods(2));
  }

  /// Separates two sides, which the members in between can still reach, if there are any.
  void split() {
    const auto one = grading::first_of(members_, 1 + random_.below(members_.size() - 1));
    std::vector<NodeId> other = grading::without(members_, one);
    if (other.size() > 1 && one_in(random_, 2)) other.pop_back();
    grading::cut(world_, one, other);
    world_.run_for(group_.periods(2 * log_uniform(random_, 40)));
    world_.heal();
    restart();
  }

  std::vector<NodeId> remove_members() {
    const std::vector<NodeId> before = members_;
    members_.resize(members_.size() - log_uniform(random_, members_.size() - 1));
    return grading::without(before, members_);
  }

  /// Runs until all views are right, and no probe or update that could change them is under way.
  void converge(const Citation& rule) {
    for (int tries = 0; tries < 10; ++tries) {
      group_.expect_convergence(2 * group_.rejoin_time() + group_.detection_time(), rule);
      const std::size_t changes = group_.changes().size();
      world_.run_for(group_.periods(3));
      if (group_.changes().size() == changes) return;
    }
  }

  void expect_stability(std::size_t periods, const Description& because) {
    std::size_t seen = group_.changes().size();
    const auto has_wrong_change = [&] {
      for (; seen < group_.changes().size(); ++seen) {
        const Changed& change = group_.changes()[seen].change;
        // Members that are gone may be forgotten and rediscovered.
        if (world_.is_up(change.node) || change.status < Status::failed) return true;
      }
      return false;
    };

    if (!world_.run_until(has_wrong_change, group_.periods(periods))) return;
    const Group::Change& wrong = group_.changes()[seen];
    grading::fail(describe("{} now {}, although ", name(wrong.by),
                           describe_status(wrong.change.status, wrong.change.node)) +
                  (world_.is_up(wrong.change.node)
                       ? because + cite("5b.2")
                       : "all members knew that it is gone" + cite("5b.4")) +
                  group_.evidence_of(wrong));
  }

  World& world_;
  Random random_{world_.seed(), "churn"};
  bool has_duplicates_ = false;
  bool has_shrunk_ = false;
  const SwimConfig config_ = draw_config(world_, random_);
  Group group_;
  std::vector<NodeId> members_ = group_.ids();  // those that have neither crashed nor left
  TimingChecker timing_{world_, group_};
};

/// Unlike Churn, this doesn't wait for the group to converge, so changes overlap.
void overlap_changes(World& world) {
  Random random(world.seed(), "changes");
  SwimConfig config = draw_config(world, random);
  // Both of these make a missing probe easier to see.
  if (one_in(random, 2)) config.relays = 0;
  if (one_in(random, 2)) config.suspicion_periods = 10'000;

  Group group(world, 3 + random.below(10), config);
  group.check_verdicts();
  TimingChecker timing(world, group);

  const std::vector<std::function<void(NodeId)>> changes = {
      [&](NodeId id) { world.crash(id); },
      [&](NodeId id) {
        if (group.is_active(id)) group.leave(id);
      },
      [&](NodeId id) {
        world.crash(id);
        group.restart(id);
      },
      [&](NodeId id) {
        grading::cut(world, {id}, {one_of(random, grading::without(group.ids(), {id}))});
      }};

  group.expect_convergence(group.rejoin_time(), cite("5b.5"));
  std::vector<NodeId> ids = group.ids();
  for (int left = 12; left > 0; --left) {
    if (one_in(random, 2)) grading::shuffle(ids, random);
    const auto change = one_of(random, changes);
    std::ranges::for_each(grading::first_of(ids, log_uniform(random, ids.size() - 1)), change);
    if (one_in(random, 6)) ids.push_back(group.add({ids.back()}));

    // Properties are checked after events, and must see a new member before it can crash.
    world.at(world.now(), [] {});
    world.run_for(1us);
    if (!one_in(random, 3)) world.run_for(group.periods(1 + random.below(3 * ids.size())));
  }
}

/// Isolates one member of a small group after another, or all of them. The suspicions are long
/// enough to overlap, so that a member often misses a refutation or hears of it in an unusual way.
void overlap_suspicions(World& world) {
  Random random(world.seed(), "suspicions");
  SwimConfig config = draw_config(world, random);
  config.suspicion_periods = one_of<std::uint32_t>(random, {15, 30});
  Group group(world, 3 + random.below(2), config);
  group.check_verdicts();
  TimingChecker timing(world, group);
  group.expect_convergence(group.rejoin_time(), cite("5b.5"));

  std::vector<NodeId> ids = group.ids();
  for (std::uint64_t left = 4 + random.below(7); left > 0; --left) {
    grading::shuffle(ids, random);
    world.heal();
    const std::size_t connected = one_in(random, 3) ? 1 : ids.size() - 1;
    world.partition({grading::first_of(ids, connected)});
    world.run_for(group.periods(2 + random.below(3)));
  }

  // Without a network, only a member's own timers can end its suspicions.
  world.partition({});
  world.run_for(group.periods(config.suspicion_periods + 3));
}

GRADED_TEST(Swim, RandomChurn, 4,
            "members keep probing every peer and ending every suspicion in time while crashes, "
            "departures, restarts and broken links overlap" +
                cite("5b.1", "5b.3", "5b.9")) {
  grading::require_further_seeds(2);
  simulate({.runs = 50}, overlap_changes);
  simulate({.runs = 60}, overlap_suspicions);
  expect_probing();
}

GRADED_TEST(Swim, RandomWorkloads, 1,
            "all rules hold through any sequence of joins, crashes, departures and network faults" +
                cite("5b.1", "5b.2", "5b.3", "5b.4", "5b.5", "5b.6", "5b.7", "5b.8", "5b.9",
                     "5b.10")) {
  grading::require_further_seeds(2);
  simulate({.runs = 45}, [](World& world) {
    Random random(world.seed(), "size");
    Churn churn(world, 2 + log_uniform(random, 7));
    churn.run(2 + log_uniform(random, 7));
  });
  grading::simulate_untraced(limited, [](World& world) {
    Churn churn(world, 40 + world.seed() % 10);
    churn.rest();
    churn.shrink_to(20);
    churn.rest();
  });
  expect_probing();
}

}  // namespace
}  // namespace octet::membership::grader
