#include "graders/stage5-membership/snapshots/snapshot_cluster.h"

#include <algorithm>

#include "graders/harness/nemesis/swarm.h"
#include "runtime/codec/shown.h"
#include "runtime/describe.h"
#include "runtime/random.h"
#include "runtime/text/count_of.h"

namespace octet::raft::grader {
namespace {

/// Generates a state that depends on the byte position, the commands and the server, so that we can
/// detect mixed-up chunks. Real servers can also serialize one state differently, for example by
/// ordering keys differently.
Description write_state(NodeId id, std::size_t commands, std::size_t bytes) {
  Description state = describe("{} commands, written by {} ", commands, name(id));
  while (state.size() < bytes) {
    state += static_cast<char>(mix(mix(state.size()) ^ id.value ^ commands << 32) % 256);
  }
  state.resize(bytes);
  return state;
}

Config config_of(const Setup& setup, Config config) {
  config.max_bytes = setup.max_bytes;
  return config;
}

}  // namespace

SnapshotCluster::SnapshotCluster(World& world, const Setup& setup, const Config& timeouts)
    : Cluster(world, setup.members, config_of(setup, timeouts), setup.spares), setup_(setup) {}

SaveSnapshot SnapshotCluster::snapshot_of(NodeId id) const {
  return {.index = applications_.at(id).last_applied,
          .state = write_state(id, agreement_.committed_at(id), setup_.state_bytes)};
}

void SnapshotCluster::save(NodeId id, const SaveSnapshot& snapshot) {
  saved_.emplace(snapshot.index, snapshot.state);
  send_input(id, snapshot);
}

void SnapshotCluster::request_change(const std::set<NodeId>& members, NodeId at) {
  agreement_.let_members_change();
  ++pending_changes_[members];
  send_input(at, ChangeMembers{members});
}

void SnapshotCluster::begin_change(const std::set<NodeId>& members, NodeId leader, NodeId replica) {
  const Index before = end_of_log(leader);
  request_change(members, leader);
  world_.run_until([&] { return end_of_log(replica) > before; }, std::chrono::seconds(1));
}

void SnapshotCluster::change_to(const std::set<NodeId>& members, const std::vector<NodeId>& among) {
  constexpr int tries = 40;

  const auto is_done = [&] { return this->members() == members; };
  for (int i = 0; i < tries; ++i) {
    if (is_done()) return;
    request_change(members, wait_for_leader(among));
    world_.run_until(is_done, election_bound() / tries);
  }

  grading::fail(describe("the membership did not change from {} to {}, although all of them are "
                         "connected and we asked the leader {} times",
                         names(this->members()), names(members), tries) +
                cite("5d.1"));
}

bool SnapshotCluster::is_quorum(std::vector<NodeId> servers) const {
  std::vector<std::set<NodeId>> sets = {members(),
                                        {config().servers.begin(), config().servers.end()}};
  // The members before the latest change are the initial ones, unless there was an earlier change.
  if (changes_.size() > 1) sets.back() = std::next(changes_.rbegin())->second;
  for (const auto& [members, open] : pending_changes_) {
    if (open > 0) sets.push_back(members);
  }

  for (const auto& set : sets) std::erase_if(servers, [&](NodeId id) { return !set.contains(id); });
  return std::ranges::all_of(sets,
                             [&](const auto& set) { return 2 * servers.size() > set.size(); });
}

void SnapshotCluster::send_input(NodeId id, const AnyInput& input) {
  const std::uint64_t before = world_.decode_errors();
  world_.input(id, input);
  if (world_.decode_errors() == before) return;
  world_.fail("a Raft of stage 4 gets the inputs of this stage",
              describe("{} does not know {}: add it to the Input of your Raft", name(id),
                       codec::shown(input).name));
}

void SnapshotCluster::on_output(NodeId id, const Bytes& bytes) {
  Application& application = applications_[id];
  if (application.incarnation != world_.incarnation(id))
    application = {.incarnation = world_.incarnation(id)};

  AnyOutput output;
  decode(bytes, output);

  const auto* next = std::get_if<Committed>(&output);
  const bool is_first_after_restart =
      application.last_applied == Index{0} && world_.incarnation(id) > 1;
  const bool skips_commands =
      next && !committed().empty() && next->index > committed().front().index;
  if (is_first_after_restart && skips_commands && !saved_.empty()) {
    world_.fail("a restart begins with the snapshot",
                describe("{} must begin with Install or the first command after a restart, but it "
                         "begins with the command at index {}",
                         name(id), number(next->index)) +
                    cite("5c.2"));
  }

  if (output.index() < std::variant_size_v<Output>)
    Cluster::on_output(id, bytes);  // an output defined in stage 4
  if (next) {
    application.last_applied = next->index;
    take_snapshot_if_due(id, application);
  }

  Violation violation;
  if (const auto* install = std::get_if<Install>(&output)) violation = check_output(id, *install);
  if (const auto* change = std::get_if<MembersChanged>(&output))
    violation = check_output(id, *change);
  if (const auto* refused = std::get_if<ChangeRefused>(&output))
    violation = check_output(id, *refused);
  if (!violation.empty()) world_.fail("what servers tell their applications", violation);
}

void SnapshotCluster::take_snapshot_if_due(NodeId id, Application& application) {
  const std::size_t executed = agreement_.committed_at(id);
  const std::size_t interval = setup_.snapshot_interval;

  if (const auto bytes = std::exchange(application.extra_bytes, std::nullopt))
    save(id, {application.last_applied, write_state(id, executed, *bytes)});
  if (interval > 0 && executed % interval == 0) {
    application.pending = snapshot_of(id);
    application.due = executed + setup_.snapshot_delay;
  }

  if (!application.pending || executed < application.due) return;
  const std::uint64_t handled = world_.handled(id);
  const SaveSnapshot snapshot = *std::exchange(application.pending, std::nullopt);
  save(id, snapshot);

  if (!setup_.expects_short_logs) return;
  if (!world_.is_up(id) || world_.handled(id) == handled) return;  // crashed or paused
  const Index first = view(id).first;
  const auto kept = std::ranges::count_if(agreement_.committed(), [&](const Committed& command) {
    return first <= command.index && command.index <= snapshot.index;
  });
  if (std::cmp_less_equal(kept, max_intervals_in_log * interval)) return;
  world_.fail(
      "the log stays short",
      describe("{} may keep at most {} entries that its latest snapshot covers, but it keeps {}",
               name(id), max_intervals_in_log * interval, kept) +
          cite("5c.1"));
}

/// Returns the length of the longest prefix shared with a state saved at the same index.
std::size_t SnapshotCluster::matching_prefix(const Install& install) const {
  std::size_t longest = 0;
  for (const auto& [index, state] : saved_) {
    if (index != install.index) continue;
    const auto differ = std::ranges::mismatch(state, install.state);
    longest = std::max(longest, static_cast<std::size_t>(differ.in1 - state.begin()));
  }
  return longest;
}

Violation SnapshotCluster::check_output(NodeId id, const Install& install) {
  const Index last_applied = std::exchange(applications_[id].last_applied, install.index);
  if (!saved_.contains({install.index, install.state})) {
    return describe(
               "{} tells its application to install {} as the state at index {}, but no "
               "application has saved this state; its first {} match one that was saved",
               name(id), count_of(install.state.size(), "byte"), number(install.index),
               count_of(matching_prefix(install), "byte")) +
           cite("5c.6");
  }

  std::size_t executed = 0;
  for (const Committed& entry : agreement_.committed()) {
    if (entry.index > install.index) break;
    executed_[entry.command].insert(id);
    ++executed;
  }

  if (install.index <= last_applied) {
    return describe(
               "{} tells its application to install the state after {}, although the application "
               "has already executed {}",
               name(id), count_of(executed, "command"), agreement_.committed_at(id)) +
           cite("5c.7");
  }

  if (last_applied > Index{0} && install.state.size() > setup_.max_bytes)
    grading::mark("a snapshot arrives in several chunks");
  if (last_applied > Index{0} && status(id).last_index > install.index)
    grading::mark("a follower has entries after the snapshot that it installs");
  agreement_.skip(id, executed);
  return "";
}

Violation SnapshotCluster::check_output(NodeId id, const MembersChanged& change) {
  if (std::ranges::binary_search(agreement_.committed(), change.index, {}, &Committed::index)) {
    return describe("{} reports a membership change at index {}, but that entry is a command",
                    name(id), number(change.index)) +
           cite("5d.1");
  }

  const auto [agreed, is_new] = changes_.emplace(change.index, change.members);
  if (agreed->second != change.members) {
    return describe("the members from index {} on are {}, but {} reports {}", number(change.index),
                    names(agreed->second), name(id), names(change.members)) +
           cite("5d.1");
  }

  members_.assign(changes_.rbegin()->second.begin(), changes_.rbegin()->second.end());
  if (is_new)
    grading::mark(change.members.contains(id) ? "the members change" : "a leader removes itself");

  if (!is_new || --pending_changes_[change.members] >= 0) return "";
  return describe(
             "{} reports a change to {} at index {}, but the application has not asked for it, or "
             "the request was already rejected or committed",
             name(id), names(change.members), number(change.index)) +
         cite("5d.2").as(FailureKind::safety);
}

Violation SnapshotCluster::check_output(NodeId id, const ChangeRefused& refused) {
  if (--pending_changes_[refused.members] >= 0) return "";
  return describe("{} rejects a change to {}, but no such request is pending", name(id),
                  names(refused.members)) +
         cite("5d.2");
}

Setup random_setup(Random& random) {
  Setup setup{.members = one_of<std::size_t>(random, {2, 3, 3, 3, 3, 3, 3, 4, 5})};
  setup.snapshot_interval = one_of<std::size_t>(random, {1, 1, 2, 3, 10});
  setup.snapshot_delay = random.below(setup.snapshot_interval);
  setup.max_bytes = one_of<std::size_t>(random, {10, 40, 100});
  const std::uint64_t half_chunks = random.below(13);
  setup.state_bytes = setup.max_bytes * half_chunks / 2;
  return setup;
}

void run_with_snapshots(World& world, Focus focus) {
  Random random(world.seed(), "setup");
  Setup setup = random_setup(random);
  setup.expects_short_logs = focus == Focus::short_logs;
  SnapshotCluster cluster(world, setup, randomized(Config(), random));

  grading::Nemesis nemesis = nemesis_of(world, cluster);
  const bool is_busy = focus == Focus::faulty_links;
  nemesis.turns = is_busy ? 3 : 20;
  nemesis.workload.emplace_back([&](NodeId at, Random& draws) {
    cluster.save_soon(at, draws.below(6 * setup.max_bytes));
    cluster.propose(at);
  });

  // Stop taking snapshots during the progress check, since a new one could mask a stuck transfer.
  nemesis.expect_progress = [&, expect = nemesis.expect_progress](const auto& healthy) {
    if (!setup.expects_short_logs) cluster.set_snapshot_interval(0);
    expect(healthy);
    cluster.set_snapshot_interval(setup.snapshot_interval);
  };

  run_nemesis(world, nemesis,
              is_busy ? draw_busy_swarm(nemesis, random) : draw_swarm(nemesis, random));
}

void isolate_and_compact(World& world, SnapshotCluster& cluster, NodeId behind) {
  const std::vector<NodeId> others = without(cluster.others({behind}), cluster.spares());
  cluster.connect({others});
  for (int i = 0; i < 2; ++i) {
    for (int j = 0; j < 3; ++j) cluster.expect_progress(others);
    world.run_for(1s);
    for (const NodeId id : others) cluster.save(id, cluster.snapshot_of(id));
  }
}

void expect_to_catch_up(World& world, SnapshotCluster& cluster, NodeId id) {
  const auto has_all = [&] { return cluster.committed_at(id) == cluster.committed().size(); };
  constexpr int min_chunks = 40;  // even a small snapshot gets as much time as chunked_setup
  const int chunks = std::max(min_chunks, static_cast<int>(cluster.chunk_count()));
  const Duration limit =
      cluster.election_bound() + cluster.heartbeats(heartbeats_per_chunk * chunks);
  EXPECT_TRUE(world.run_until(has_all, limit))
      << name(id)
      << " is connected, but its application has not caught up; it needs entries that its "
      << "leader has removed from its log" << cite("5c.5");
}

}  // namespace octet::raft::grader
