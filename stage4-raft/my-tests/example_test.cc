// Your own tests: ./lab grade 4 --my-tests (docs/learn/testing.md). This example needs part 4a.
#include <algorithm>
#include <map>

#include "graders/harness/my_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/harness/world/simulate.h"
#include "runtime/describe.h"
#include "stage4-raft/api/solution.h"

namespace octet::raft {
namespace {

using namespace std::chrono_literals;

bool leads(const sim::World& world, NodeId id) {
  return world.is_up(id) && world.view<View>(id).role == Role::leader;
}

bool has_leader(const sim::World& world) {
  return std::ranges::any_of(world.ids(), [&](NodeId id) { return leads(world, id); });
}

Description find_second_leader(const sim::World& world) {
  std::map<Term, NodeId> leaders;
  for (const NodeId id : world.ids()) {
    if (!leads(world, id)) continue;
    const auto [first, is_new] = leaders.emplace(world.view<View>(id).term, id);
    if (!is_new) return describe("servers {} and {} lead in the same term", first->second, id);
  }
  return {};
}

MY_TEST(OneLeaderInATerm, "a term never has two leaders, and a server leads after the faults") {
  const std::vector<NodeId> servers = {1, 2, 3, 4, 5};
  grading::simulate({.runs = 20}, [&](sim::World& world) {
    for (const NodeId id : servers) {
      world.add(id, [&] { return make_server({.servers = servers}); });
    }

    world.always("a term has one leader", [&] { return find_second_leader(world); });

    using enum grading::FaultKind;
    grading::run_nemesis(world, {.nodes = servers, .timeout = 300ms, .faults = {pause, partition}});
    EXPECT_TRUE(world.run_until([&] { return has_leader(world); }, 10s)) << "no leader";
  });
}

}  // namespace
}  // namespace octet::raft
