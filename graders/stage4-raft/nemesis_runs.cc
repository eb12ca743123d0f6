#include "graders/stage4-raft/nemesis_runs.h"

#include "graders/harness/nemesis/swarm.h"
#include "graders/stage4-raft/any-log/nemesis.h"
#include "graders/stage4-raft/reads.h"
#include "graders/stage4-raft/workload_checks.h"

namespace octet::raft::grader {
namespace {

/// Drops messages beyond 300 per link in each interval, as a congested network would. This bounds
/// the traffic of a solution that sends a new request for every duplicated reply, which is wasteful
/// but safe.
void limit_the_links(World& world, Duration interval) {
  constexpr int max_messages = 300;
  std::map<std::pair<NodeId, NodeId>, int> counts;
  world.drop([&world, interval, counts, until = Duration()](const Envelope& sent) mutable {
    if (world.now() >= until) {
      counts.clear();
      until = world.now() + interval;
    }
    return ++counts[{sent.from, sent.to}] > max_messages;
  });
}

/// Allows two heartbeat intervals for each entry in the leader's log.
Duration time_for_the_backlog(const Cluster& cluster, NodeId leader) {
  return cluster.heartbeats(2 * static_cast<int>(number(cluster.status(leader).last_index)));
}

/// Expects some leader to hold office and commit, even one that is outside the healthy majority or
/// reaches only part of it.
void expect_a_lasting_leader(World& world, Cluster& cluster, const std::vector<NodeId>& healthy) {
  const Duration deadline = world.now() + cluster.election_bound();
  const auto has_leader = [&] { return !cluster.leaders().empty(); };
  while (world.now() < deadline && world.run_until(has_leader, deadline - world.now()) &&
         world.failure().empty()) {
    const NodeId leader = cluster.leaders().front();
    const auto is_deposed = [&] { return cluster.status(leader).role != Role::leader; };
    // By now, a leader without a majority has noticed and stepped down (4f.4).
    const Duration probation = 6 * cluster.election_timeout();
    if (world.run_until(is_deposed, probation)) continue;

    const std::string command = cluster.propose(leader);
    world.run_until([&] { return cluster.is_committed(command) || is_deposed(); },
                    cluster.election_bound() + time_for_the_backlog(cluster, leader));
    if (cluster.is_committed(command)) return;
  }

  grading::fail(describe("expected a leader that stays in office and commits, because a majority "
                         "({}) is connected; there was none within 40 election timeouts",
                         names({healthy.begin(), healthy.end()})) +
                cite("4f.5"));
}

Config draw_config(const World& world, const NemesisRuns& options, Random& random) {
  Config config = randomized(options.config, random);
  config.servers = servers_of_size(one_of(random, cluster_sizes));

  // Sometimes use extreme ids, which break solutions that index or do arithmetic with them.
  if (Random ids(world.seed(), "ids"); grading::one_in(ids, 6)) {
    config.servers.front() = UINT32_MAX;
    config.servers.back() = 1;
  }
  return config;
}

/// Builds a nemesis whose workload and progress checks cover the features that `options` enables.
grading::Nemesis nemesis_for(const NemesisRuns& options, World& world, Cluster& cluster,
                             Reader& reader, Random& random) {
  using enum grading::FaultKind;
  const Config& config = cluster.config();
  grading::Nemesis nemesis = nemesis_of(world, cluster);
  nemesis.max_drift_ppm = config.max_drift_ppm;
  if (!options.crashes) nemesis.faults = grading::all_faults_except({crash, crash_in_handler});

  nemesis.expect_progress = [&, commit = nemesis.expect_progress](const auto& healthy) {
    wait_for_the_backlog(world, cluster, healthy);
    commit(healthy);
  };
  if (!options.proposals) {
    nemesis.workload.clear();
    nemesis.expect_progress = [&](const auto& healthy) { cluster.wait_for_stable_leader(healthy); };
  }

  if (config.reads != Reads::log) {
    nemesis.workload.insert(nemesis.workload.begin(), [&](NodeId at, Random&) { reader.read(at); });
    if (!grading::one_in(random, 3)) reader.read_at_leader_changes();
    nemesis.expect_progress = [&, commit = nemesis.expect_progress](const auto& healthy) {
      commit(healthy);
      reader.expect_read(healthy);
    };
  }

  if (config.pre_vote) {
    nemesis.outsiders = grading::Outsiders::partly_connected;
    nemesis.expect_progress = [&, expect = nemesis.expect_progress](const auto& healthy) {
      if (healthy == cluster.servers()) {
        expect(healthy);
      } else {
        expect_a_lasting_leader(world, cluster, healthy);
      }
    };
  }

  if (options.transfers) {
    nemesis.workload.emplace_back([&](NodeId at, Random& draws) {
      const NodeId stranger = 1000;
      world.input(at,
                  Input(Transfer{one_of(draws, grading::joined(cluster.servers(), {stranger}))}));
    });
  }
  return nemesis;
}

enum class Schedule : std::uint8_t { any_faults, rotating_leaders };

void run_once(World& world, const NemesisRuns& options, Schedule schedule) {
  Random random(world.seed(), "nemesis");
  const Config config = draw_config(world, options, random);
  CheckedCluster cluster(world, config.servers.size(), config, options.extra);
  limit_the_links(world, config.heartbeat_interval);

  Reader reader(world, cluster);
  grading::Nemesis nemesis = nemesis_for(options, world, cluster, reader, random);
  if (schedule == Schedule::rotating_leaders) {
    nemesis.turns = 20;
    run_nemesis(world, nemesis, draw_rotating_swarm(nemesis, random));
  } else {
    run_nemesis(world, nemesis);
  }
}

/// Unlike run_drawn(), checks only the test's own rules, so that a mistake in an earlier part
/// doesn't cost points again.
void run_aged(World& world, const NemesisRuns& options) {
  Random random(world.seed(), "nemesis");
  grading::DrawnWorkload workload(world.seed(), {.age = 511, .burst = 31, .bytes = 255});
  Config config = draw_config(world, options, random);
  config.max_bytes += bytes_for_a_quick_catch_up(workload);

  CheckedCluster cluster(world, config.servers.size(), config, options.extra);
  limit_the_links(world, config.heartbeat_interval);

  Reader reader(world, cluster);
  grading::Nemesis nemesis = nemesis_for(options, world, cluster, reader, random);
  nemesis.turns = 15;
  run_with_drawn_commands(world, cluster, nemesis, workload);
}

/// Returns the optional rules of the part that these options test: 4c, 4a or 4b.
ExtraRules all_rules(const NemesisRuns& options) {
  using enum ExtraRule;
  if (options.crashes) return {crash_points, durable_votes};
  ExtraRules rules = {terms_of_replies, lasting_votes};
  if (!options.proposals) rules.insert({every_vote_counts, election_timer});
  if (options.proposals) rules.insert({heartbeats, commits_own_term, refused_proposals});
  return rules;
}

/// Expects the entries of the leader's term to reach the `healthy` servers without the help of a
/// new proposal, unless the leader is deposed first.
void expect_the_log_to_spread(World& world, Cluster& cluster, const std::vector<NodeId>& healthy) {
  const NodeId leader = cluster.wait_for_leader(healthy);
  const Status before = cluster.status(leader);
  const View view = cluster.view(leader);
  if (view.log.empty() || view.log.back().term != view.term || view.log.back().command.empty())
    return;

  const auto has_all = [&](NodeId id) {
    return cluster.status(id).last_index >= before.last_index;
  };
  const auto is_over = [&] {
    const Status now = cluster.status(leader);
    if (now.role != Role::leader || now.term != before.term) return true;
    return now.commit_index >= before.last_index && std::ranges::all_of(healthy, has_all);
  };
  if (world.run_until(is_over, cluster.election_bound() + time_for_the_backlog(cluster, leader)))
    return;

  std::vector<NodeId> behind = healthy;
  std::erase_if(behind, has_all);
  const Description instead =
      behind.empty()
          ? describe("its commit index is {}", number(cluster.status(leader).commit_index))
          : describe("the log of {} ends at index {}", name(behind.front()),
                     number(cluster.status(behind.front()).last_index));
  grading::fail(
      cluster.about_replication(behind) +
      describe("expected the leader, {}, to replicate and commit its log up to index {}, but {}",
               name(leader), number(before.last_index), instead) +
      cite("4b.6"));
}

/// Gives the current leader time to copy a long log, even if it sends one entry per heartbeat.
void let_followers_catch_up(World& world, Cluster& cluster, const std::vector<NodeId>& healthy) {
  const NodeId leader = cluster.wait_for_leader(healthy);
  const Index last = cluster.status(leader).last_index;
  const auto has_all = [&](NodeId id) { return cluster.status(id).last_index >= last; };
  world.run_until([&] { return std::ranges::all_of(healthy, has_all); },
                  time_for_the_backlog(cluster, leader));
}

/// Lets one server hold elections in vain while the others are paused, which makes its term large.
void age_terms(World& world, const Cluster& cluster, std::uint64_t max_timeouts) {
  Random random(world.seed(), "terms");
  const std::uint64_t timeouts =
      grading::one_in(random, 2) ? max_timeouts : grading::log_uniform(random, max_timeouts);
  const NodeId lonely = one_of(random, cluster.servers());

  world.isolate(lonely);
  for (const NodeId id : cluster.others({lonely})) world.pause(id);
  world.run_for(timeouts * cluster.election_timeout());

  world.reconnect({lonely});
  for (const NodeId id : cluster.servers()) world.resume(id);
}

/// Ends a run with one more fault, under which 4b.7 still limits the traffic.
void expect_little_traffic(World& world, Cluster& cluster) {
  using enum LinkFault;
  constexpr std::size_t min_servers = 3;  // one can be missing
  if (cluster.servers().size() < min_servers || !world.failure().empty()) return;

  Random random(world.seed(), "last fault");
  if (grading::one_in(random, 4)) {
    expect_a_cheap_failover(world, cluster);
    return;
  }
  const auto fault = one_of<LinkFault>(random, {duplicates, lost_replies, slow_replies});
  expect_few_requests(world, cluster, fault, grading::log_uniform(random, 31));
}

/// The extremes that one kind of drawn run can reach.
struct DrawnLimits {
  grading::Magnitudes workload = {};
  int turns = 1;
  std::uint64_t lonely_timeouts = 0;  // see age_terms()
  bool has_slow_timers = false;
};

void run_drawn(World& world, const NemesisRuns& options, const DrawnLimits& limits) {
  Random random(world.seed(), "nemesis");
  grading::DrawnWorkload workload(world.seed(), limits.workload);
  Config config = draw_config(world, options, random);
  config.max_bytes = grading::log_uniform(random, 100'000);
  if (grading::one_in(random, 8)) config.servers.resize(1);
  if (limits.has_slow_timers) {
    config.election_timeout = 5s;  // more nanoseconds than fit in 32 bits
    config.heartbeat_interval = 2s;
  }

  CheckedCluster cluster(world, config.servers.size(), config, all_rules(options));
  limit_the_links(world, config.heartbeat_interval);
  const sim::Observation sizes = options.crashes ? nullptr : check_message_sizes(world, cluster);
  if (options.crashes) check_recovery_throughout(world, cluster, cite("4c.3"));
  if (limits.lonely_timeouts > 0) age_terms(world, cluster, limits.lonely_timeouts);

  Reader reader(world, cluster);
  grading::Nemesis nemesis = nemesis_for(options, world, cluster, reader, random);
  nemesis.turns = limits.turns;
  if (options.proposals) {
    nemesis.workload = {
        [&](NodeId at, Random& draws) { propose_drawn(cluster, at, workload, draws); }};
    nemesis.expect_progress = [&, expect = nemesis.expect_progress](const auto& healthy) {
      expect_the_log_to_spread(world, cluster, healthy);
      let_followers_catch_up(world, cluster, healthy);
      expect(healthy);
    };
  }

  run_nemesis(world, nemesis, workload);
  if (options.crashes || !world.failure().empty()) return;
  expect_a_quiet_cluster(world, cluster);
  if (!options.proposals) return;

  expect_steady_replication(world, cluster, workload);
  expect_little_traffic(world, cluster);
}

}  // namespace

void simulate_with_nemesis(const NemesisRuns& nemesis) {
  simulate({.runs = nemesis.runs}, run_once, nemesis, Schedule::any_faults);
  if (nemesis.rotating_runs > 0) {
    simulate({.runs = nemesis.rotating_runs}, run_once, nemesis, Schedule::rotating_leaders);
  }
  if (nemesis.drawn_runs > 0) simulate({.runs = nemesis.drawn_runs}, run_aged, nemesis);
}

void simulate_random_workloads(const NemesisRuns& nemesis) {
  constexpr DrawnLimits many_commands = {{.age = 200, .burst = 30, .bytes = 2'000}, /*turns=*/20};
  simulate({.runs = nemesis.runs}, run_drawn, nemesis, many_commands);

  constexpr DrawnLimits many_terms = {.turns = 5, .lonely_timeouts = 1'700};
  simulate({.runs = 2}, run_drawn, nemesis, many_terms);
  if (!nemesis.proposals) {
    constexpr DrawnLimits slow_timers = {.turns = 3, .has_slow_timers = true};
    simulate({.runs = 3}, run_drawn, nemesis, slow_timers);
    return;
  }

  constexpr DrawnLimits long_commands = {{.age = 15, .bytes = 100'000}};
  simulate({.runs = nemesis.runs / 4}, run_drawn, nemesis, long_commands);
  if (!nemesis.crashes) return;

  constexpr DrawnLimits long_logs = {{.age = 1'500}, /*turns=*/5};
  simulate({.runs = 6}, run_drawn, nemesis, long_logs);
}

NodeId elect_after_many_terms(World& world, Cluster& cluster) {
  const NodeId paused = cluster.servers().front();
  world.partition({});
  world.pause(paused);
  world.run_for(1'700 * cluster.election_timeout());  // an election takes 1.5 timeouts on average

  world.heal();
  world.resume(paused);
  return cluster.wait_for_stable_leader();
}

void wait_for_the_backlog(World& world, Cluster& cluster, const std::vector<NodeId>& healthy) {
  const NodeId leader = cluster.wait_for_leader(healthy);
  const std::string command = cluster.propose(leader);
  const auto has_it = [&](NodeId id) { return cluster.has_executed(id, command); };
  world.run_until([&] { return std::ranges::all_of(healthy, has_it); },
                  time_for_the_backlog(cluster, leader));
}

}  // namespace octet::raft::grader
