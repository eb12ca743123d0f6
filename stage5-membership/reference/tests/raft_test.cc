// Combines snapshots and membership changes with stage 4's options, which no graded test does.
#include <gtest/gtest.h>

#include "graders/harness/nemesis/nemesis.h"
#include "runtime/sim/world.h"
#include "stage5-membership/api/solution.h"

namespace octet::raft {
namespace {

using namespace std::chrono_literals;

const std::vector<NodeId> servers = {1, 2, 3, 4, 5};
constexpr std::uint64_t snapshot_interval = 16;  // in entries

/// Checks the outputs of all servers, and saves their snapshots.
struct Application {
  sim::World& world;
  std::size_t min_members = 1;
  std::set<NodeId> members = {1, 2, 3};
  Index committed{};
  std::map<Index, std::string> log = {};
  std::vector<Index> reads = {};  // highest committed index when each read arrived

  void on(NodeId id, const Committed& entry) {
    EXPECT_EQ(entry.command.size(), 1U);
    EXPECT_EQ(log.emplace(entry.index, entry.command).first->second, entry.command);
    committed = std::max(committed, entry.index);
    if ((entry.index - Index{0}) % snapshot_interval != 0) return;
    world.input(id, AnyInput(SaveSnapshot{entry.index, "a state of several chunks"}));
  }
  void on(NodeId, const ReadAt& read) { EXPECT_GE(read.index, reads.at(read.number - 1)); }
  void on(NodeId, const MembersChanged& change) { members = change.members; }
  void on(NodeId, const auto&) {}

  void broadcast(const AnyInput& input) {
    for (const NodeId id : servers) world.input(id, input);
  }

  /// Proposes a command and a read, and occasionally changes the members or transfers leadership.
  void step(Random& random) {
    broadcast(Propose{std::string(1, static_cast<char>(random.below(256)))});
    reads.push_back(committed);
    broadcast(Read{reads.size()});

    const NodeId id = servers[random.below(servers.size())];
    std::set<NodeId> changed = members;
    if (changed.erase(id) == 0) changed.insert(id);
    if (random.below(10) == 0 && changed.size() >= min_members) broadcast(ChangeMembers{changed});
    if (random.below(30) == 0) broadcast(Transfer{id});
  }

  void expect_a_commit() {
    world.run_for(10s);
    const Index before = committed;
    broadcast(Propose{"x"});
    EXPECT_TRUE(world.run_until([&] { return committed > before; }, 10s));
  }
};

TEST(Raft, EveryCombinationOfFeaturesSurvivesRandomFaults) {
  std::set<std::size_t> seen;
  for (std::uint64_t seed = 1; seed <= 80; ++seed) {
    SCOPED_TRACE(seed);
    Random options(seed, "options");
    const Config config{.servers = {1, 2, 3},
                        .max_bytes = 8,
                        .reads = grading::one_of<Reads>(options, {Reads::index, Reads::lease}),
                        .pre_vote = grading::one_in(options, 2),
                        .max_in_flight = grading::one_of<std::size_t>(options, {1, 4})};

    sim::World world(seed, {});
    Application application{world, grading::one_of<std::size_t>(options, {1, 3, 3})};
    for (const NodeId id : servers) {
      world.add(id, [=] { return make_server(config); });
      world.listen<AnyOutput>(id, [&, id](const AnyOutput& output) {
        seen.insert(output.index());
        std::visit([&](const auto& content) { application.on(id, content); }, output);
      });
    }

    using enum grading::Outsiders;
    grading::run_nemesis(world,
                         {.nodes = servers,
                          .timeout = config.election_timeout,
                          .turns = 60,
                          .workload = {[&](NodeId, Random& random) { application.step(random); }},
                          // With three or more members, the cluster tolerates the loss of any one
                          // server.
                          .is_quorum = grading::at_least(application.min_members < 3 ? 5 : 4),
                          .outsiders = config.pre_vote ? partly_connected : silent,
                          .expect_progress = [&](const auto&) { application.expect_a_commit(); }});

    ASSERT_EQ(world.failure(), "");
  }
  EXPECT_EQ(seen.size(), std::variant_size_v<AnyOutput>) << "each kind of output occurs";
}

const sim::WorldOptions constant_latency = {.network = {.min_latency = 5ms, .max_latency = 5ms}};

void transfer_to(sim::World& world, NodeId target) {
  for (const NodeId id : servers) world.input(id, AnyInput(Transfer{target}));
  world.run_for(150ms);
  EXPECT_EQ(world.view<View>(target).role, Role::leader);
}

void start_with_leader_1(sim::World& world) {
  const Config config{.servers = {1, 2, 3}, .reads = Reads::index, .pre_vote = true};
  for (const NodeId id : servers) world.add(id, [=] { return make_server(config); });
  world.run_for(5s);
  transfer_to(world, 1);
}

TEST(Raft, AReadAfterASnapshotDoesNotStallTheRepairOfALog) {
  sim::World world(1, constant_latency);
  start_with_leader_1(world);
  world.input(1, AnyInput(Propose{"a"}));
  world.run_for(1s);
  const Index common = world.view<View>(1).commit_index;

  // Server 1 appends an entry that will conflict with the later leaders' logs.
  world.isolate(1);
  world.input(1, AnyInput(Propose{"b"}));
  world.run_for(5s);
  transfer_to(world, 2);
  transfer_to(world, 3);  // server 3's `next` for server 1 now lies beyond the conflict

  // The leader compacts the common prefix, and gets a read just as server 1 returns.
  world.input(3, AnyInput(SaveSnapshot{common, "a"}));
  world.heal();
  world.input(3, AnyInput(Read{1}));
  world.run_for(5s);

  EXPECT_EQ(world.view<View>(1).commit_index, world.view<View>(3).commit_index);
}

TEST(Raft, ATransferSucceedsWhileALearnerCatchesUp) {
  for (Duration delay{}; delay < 30ms; delay += 2ms) {
    sim::World world(1, constant_latency);
    start_with_leader_1(world);
    world.input(1, AnyInput(ChangeMembers{{1, 2, 3, 4}}));
    world.run_for(delay);
    transfer_to(world, 2);
  }
}

}  // namespace
}  // namespace octet::raft
