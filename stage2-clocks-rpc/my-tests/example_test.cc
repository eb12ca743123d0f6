// Your own tests: ./lab grade 2 --my-tests (docs/learn/testing.md). This example requires part 2c.
#include "graders/harness/my_test.h"
#include "graders/harness/world/simulate.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::rpc {
namespace {

using namespace std::chrono_literals;

MY_TEST(ALostReply, "a call whose reply is lost is executed once, and returns") {
  grading::simulate({.runs = 20}, [](sim::World& world) {
    constexpr NodeId client = 1;
    constexpr NodeId server = 2;
    world.add(client, [=] { return make_client({.server = server}); });
    world.add(server, [] { return make_server({}); });
    world.listen<ServerOutput>(server, [&](const ServerOutput& output) {
      world.cut_one_way(server, client);
      world.input(server, ServerInput(Executed{std::get<Execute>(output).ticket, "pong"}));
    });

    world.input(client, ClientInput(Call{.tag = 1, .body = "ping"}));
    world.run_for(2s);
    world.heal();
    world.run_for(3s);

    EXPECT_EQ(world.outputs<ServerOutput>(server).size(), 1u) << "the number of executions";
    const auto results = world.outputs<ClientOutput>(client);
    ASSERT_EQ(results.size(), 1u);
    EXPECT_TRUE(std::holds_alternative<Returned>(results.front()));
  });
}

}  // namespace
}  // namespace octet::rpc
