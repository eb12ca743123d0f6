#include "graders/stage7-crdt-bft/byzantine/chain_cluster.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/cut.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::chain {

Cluster::Cluster(World& world, const Part& part, std::size_t size, Duration view_timeout)
    : Replicas(world, part.make_replica,
               {.view_timeout = view_timeout,
                .max_view_timeout = std::max(view_timeout, Config().max_view_timeout)},
               view_timeout, size),
      part_(part) {
  watch("replicas send messages", [this](const Handled& handled) {
    const auto is_sent = [](const AnyEffect& each) { return each.kind == AnyEffect::Kind::send; };
    if (std::ranges::any_of(handled.effects, is_sent)) last_sent_[handled.at] = world_.now();
    return Violation();
  });

  for (const NodeId id : replicas()) {
    world.add(id, intercepted(id, [=, this] { return make_(config(id)); }));
    world.listen<hotstuff::Output>(id, [=, this](const hotstuff::Output& output) {
      if (byzantine_.contains(id)) return;

      const auto& committed = std::get<hotstuff::Committed>(output);
      const Description error = commit(id, committed);
      if (!error.empty()) {
        world_.fail("all replicas commit the same", error + part_.rule(1));
      }

      const Violation silent = check_quorum(id, committed.command);
      if (!silent.empty()) world_.fail("a commit needs a quorum", silent);
    });
  }
}

/// Records a correct replica's commit and returns the violation, if any.
Description Cluster::commit(NodeId replica, const hotstuff::Committed& committed) {
  const auto& [height, command] = committed;
  ++commits_;

  Progress& progress = progress_[replica];
  const bool has_restarted = progress.incarnation != world_.incarnation(replica);
  // A restarted replica may repeat any earlier height, but no replica may skip one.
  const std::uint64_t min_height = has_restarted ? 1 : progress.last + 1;
  const std::uint64_t max_height = has_restarted ? progress.highest + 1 : progress.last + 1;
  if (height < min_height || height > max_height) {
    return describe("replica {} must commit height {} next, but it commits {} at {}", replica,
                    max_height, quote(command), height);
  }

  progress = {.incarnation = world_.incarnation(replica),
              .last = height,
              .highest = std::max(progress.highest, height)};

  if (height > log_.size()) log_.push_back({command, replica});
  const Entry& entry = log_[height - 1];
  if (entry.command != command) {
    return describe("at height {}, replica {} commits {}, but replica {} has committed {}", height,
                    replica, quote(command), entry.by, quote(entry.command));
  }

  // We skip this check if there are Byzantine nodes, since they can invent commands.
  if (byzantine_.empty() && !submitted_.contains(command)) {
    return describe("replica {} commits {}, which no application has submitted", replica,
                    quote(command));
  }

  const std::uint64_t before = heights_.emplace(command, height).first->second;
  if (before == height) return "";
  return describe("replica {} commits {} at height {}, and again at {}", replica, quote(command),
                  before, height);
}

/// Checks that enough replicas could have voted for a committed command. A replica that has sent
/// nothing since the command was submitted cannot be one of them.
Violation Cluster::check_quorum(NodeId replica, const std::string& command) const {
  const auto submitted = submitted_.find(command);

  // With Byzantine nodes, we count messages from the start of the run, since such a node could have
  // invented the command before it was submitted.
  const bool is_known = byzantine_.empty() && submitted != submitted_.end();
  const Duration since = is_known ? submitted->second : Duration::zero();
  const auto voters = static_cast<std::size_t>(std::ranges::count_if(replicas(), [&](NodeId id) {
    const auto sent = last_sent_.find(id);
    return id == replica || is_byzantine(id) || (sent != last_sent_.end() && sent->second >= since);
  }));

  if (voters > 2 * max_faulty()) return "";
  return describe(
             "replica {} commits {}, which needs the votes of {} replicas, but at most {} can have "
             "voted: "
             "the others have sent nothing since it was submitted",
             replica, quote(command), 2 * max_faulty() + 1, voters) +
         part_.rule(2);
}

void Cluster::equivocate() {
  std::vector<NodeId> one;
  std::vector<NodeId> other;
  for (std::size_t i = 0; i < replicas().size(); ++i) {
    const NodeId id = replicas()[i];
    (i < 2 * max_faulty() ? one : other).push_back(id);
    if (i < max_faulty()) other.push_back(add_twin(id));
  }

  constexpr int rounds_of_commands = 10;
  constexpr Duration time_per_round = 300ms;
  world_.partition({one, other});
  for (int i = 0; i < rounds_of_commands; ++i) {
    for (const NodeId id : world_.ids()) submit(id);
    world_.run_for(time_per_round);
  }

  world_.heal();
}

std::string Cluster::submit(NodeId at) {
  std::string command = fmt::format("command {}", submitted_.size() + 1);
  submitted_.emplace(command, world_.now());
  if (has_committed(command)) return submit(at);  // a Byzantine node already invented it
  submit(at, command);
  return command;
}

void Cluster::submit(NodeId at, const std::string& command) {
  submitted_.emplace(command, world_.now());
  if (world_.is_up(at)) pending_.emplace(command, Submitted{at, world_.incarnation(at)});
  world_.input(at, hotstuff::Input(hotstuff::Submit{command}));
}

void Cluster::submit_to_all() {
  for (const NodeId id : replicas()) submit(id);
}

Description Cluster::describe_missing() {
  std::erase_if(pending_, [this](const auto& entry) {
    const auto& [command, submitted] = entry;
    return has_committed(command) || !is_correct(submitted.at) ||
           world_.incarnation(submitted.at) != submitted.incarnation;
  });

  const auto is_cut_off = [this](NodeId id) { return std::ranges::contains(cut_off_, id); };
  for (const auto& [command, submitted] : pending_) {
    if (is_cut_off(submitted.at)) continue;
    return describe("no replica has committed {}, which was submitted at replica {}",
                    quote(command), submitted.at);
  }

  for (const NodeId id : replicas()) {
    if (!is_correct(id) || is_cut_off(id) || progress_[id].last == log_.size()) continue;
    return describe("replica {} has committed {} commands, while others have committed {}", id,
                    progress_[id].last, log_.size());
  }
  return "";
}

void Cluster::expect_agreement(Duration within, const Citation& rule) {
  const auto agree = [this] { return describe_missing().empty(); };
  constexpr Duration check_interval = 3s;
  for (Duration left = within; left > 0s; left -= check_interval) {
    const auto is_stuck = [this, before = commits_](auto&&...) { return commits_ == before; };
    if (world_.run_until(agree, std::min<Duration>(left, check_interval)) ||
        !world_.failure().empty())
      return;

    // Slow down block production, as a stuck replica might walk the whole chain for each block.
    constexpr Duration slowdown = 80ms;
    if (part_.slows_down && is_stuck()) world_.delay(is_stuck, slowdown);
  }

  grading::fail(describe("expected all correct replicas to commit everything within {}; {}",
                         codec::duration_text(within), describe_missing()) +
                rule);
}

void Cluster::expect_progress() {
  submit_to_all();
  expect_agreement();
}

void Cluster::expect_no_commit_without_quorum() {
  // The larger side has 2f replicas, which is one short of a quorum.
  const std::vector<NodeId> most = grading::first_of(replicas(), 2 * max_faulty());
  world_.partition({most, without(most)});

  constexpr int timeouts_to_wait = 10;  // enough for several leaders to try
  const std::size_t committed = log_.size();
  submit_to_all();
  world_.run_for(timeouts_to_wait * timeout_);

  if (log_.size() > committed) {
    grading::fail(describe("replica {} commits {}, although no {} replicas are connected",
                           log_[committed].by, quote(log_[committed].command), most.size() + 1) +
                  part_.rule(2));
  }
}

void Cluster::expect_steady_progress() {
  constexpr int rounds_of_commands = 40;
  constexpr Duration pause = 7ms;  // less than a commit usually takes, so that commands overlap
  for (int i = 0; i < rounds_of_commands; ++i) {
    submit_to_all();
    world_.run_for(pause);
  }
  expect_agreement();
}

void Cluster::eclipse() {
  Random random(world_.seed(), "eclipse");
  // The first replica is the most likely forger, because it usually leads first.
  const NodeId faulty = replicas()[one_in(random, 3) ? random.below(4) : 0];
  const NodeId victim = one_of(random, without({faulty}));
  add_forger(faulty);

  submit_to_all();

  // The victim misses a few blocks.
  world_.isolate(victim);
  world_.run_for(30ms + random.below(60) * 1ms);
  world_.heal();

  // From now on, it can reach only the forger.
  let_forgers_rush();
  world_.delay(sent_by(victim), 50ms);
  grading::cut(world_, {victim}, without({victim, faulty}));

  // The attacks begin once the victim has handled its next event.
  const std::uint64_t handled = world_.handled(victim);
  world_.run_until([&] { return world_.handled(victim) > handled; }, 30ms);
  begin_attacks(random);

  submit_to_all();
  world_.run_for(70ms);
  world_.heal();
  expect_agreement();
}

void Cluster::run_nemesis(grading::Nemesis nemesis) {
  constexpr int new_attack_odds = 8;
  constexpr std::size_t max_uncommitted = 6;
  nemesis.workload.emplace_back([this](NodeId at, Random& random) {
    if (one_in(random, new_attack_odds)) begin_attacks(random);
    if (submitted_.size() < log_.size() + max_uncommitted) submit(at);
  });

  nemesis.expect_progress = [this](const std::vector<NodeId>& healthy) {
    cut_off_ = without(healthy);
    expect_progress();
  };

  Random random(world_.seed(), "attacks");
  let_forgers_rush();
  begin_attacks(random);
  grading::run_nemesis(world_, nemesis);

  crash_byzantine_nodes();
  expect_progress();
}

void run_stalling_scenarios(const Part& part) {
  Scenarios scenarios;
  for (std::size_t faulty = 0; faulty < 4; ++faulty) {
    for (const Attack& attack : stalling_attacks) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, part, /*size=*/4);
        cluster.add_forger(cluster[faulty]).begin(attack);
        for (int i = 0; i < 4; ++i) cluster.expect_progress();
      });
    }
  }
  simulate_each(fixed_latency, scenarios);
}

namespace {

struct Censorship {
  Slow slow;
  bool has_own_commands = false;       // otherwise the censor's blocks are empty
  bool loses_first_broadcast = false;  // drops the command before the network becomes reliable
  bool neglects_a_replica = false;
};

void try_censorship(World& world, const Part& part, Duration max_delay, const Censorship& attack) {
  Random random(world.seed(), "censorship");
  const Duration view_timeout = attack.slow == Slow::messages_with_the_command ? 30ms : 100ms;
  Cluster cluster(world, part, /*size=*/4, view_timeout);

  std::vector<NodeId> ids = cluster.replicas();
  grading::shuffle(ids, random);
  const NodeId faulty = ids[0];
  const NodeId victim = ids[1];
  const Duration delay = max_delay - 1ms * (1 + random.below(50));  // just within the rule's bound
  const std::string command = fmt::format("censored command {}", random.below(1000));
  std::vector<NodeId> neglected;
  if (attack.neglects_a_replica) neglected = {ids[1 + random.below(3)]};

  cluster.add_censor(faulty, command, attack.slow, delay - latency, neglected);
  if (attack.loses_first_broadcast) {
    world.drop([&world, victim](const sim::Envelope& sent) {
      return sent.from == victim && world.now() < latency;
    });
  }

  cluster.submit(victim, command);

  // Keep the censor supplied with commands of its own until the victim's command is committed.
  std::string own;
  while (!cluster.has_committed(command) && world.failure().empty()) {
    if (world.now() > cluster.liveness_timeout()) {
      grading::fail(
          describe(
              "replica {} must commit {} within {}, since messages take at most {}, but Byzantine "
              "replica {} keeps it out; do correct leaders ever get enough time to propose it?",
              victim, quote(command), codec::duration_text(cluster.liveness_timeout()),
              codec::duration_text(delay), faulty) +
          part.rule(4).as_timeout());
    }
    if (attack.has_own_commands && (own.empty() || cluster.has_committed(own))) {
      own = cluster.submit(faulty);
    }
    world.run_for(latency);
  }

  world.crash(faulty);
  world.heal();
  cluster.expect_agreement();
}

}  // namespace

void run_censorship_scenarios(const Part& part, Duration max_delay) {
  Scenarios scenarios;
  for (const Slow slow : {Slow::messages_with_the_command, Slow::links_between_correct_nodes}) {
    for (const Censorship& attack : std::vector<Censorship>{
             {.slow = slow},
             {.slow = slow, .has_own_commands = true},
             {.slow = slow, .loses_first_broadcast = true},
             {.slow = slow, .has_own_commands = true, .neglects_a_replica = true}}) {
      scenarios.emplace_back([=](World& world) { try_censorship(world, part, max_delay, attack); });
    }
  }
  simulate_each(fixed_latency, scenarios);
}

void run_catch_up_scenarios(const Part& part) {
  Scenarios scenarios;
  for (std::size_t late = 0; late < 4; ++late) {
    for (std::size_t distance = 1; distance < 4; ++distance) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, part, /*size=*/4);
        world.isolate(cluster[late]);

        constexpr int missed_rounds = 3;
        for (int round = 1; round <= missed_rounds; ++round) {
          // In the last round, the replica can receive new blocks but cannot fetch old ones.
          if (round == missed_rounds) {
            world.heal();
            world.drop(sent_by(cluster[late]));
          }
          cluster.submit_to_all();
          world.run_for(200ms);
        }

        // From now on, every quorum includes the late replica.
        world.crash(cluster[(late + distance) % 4]);
        world.heal();
        cluster.expect_agreement();
      });
    }
  }
  simulate_each(fixed_latency, scenarios);
}

}  // namespace octet::chain
