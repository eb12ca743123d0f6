#include <gtest/gtest.h>

#include <chrono>
#include <map>
#include <stdexcept>

#include "runtime/sim/world.h"
#include "stage8-capstone/api/box-office/solution.h"

namespace octet::box_office {
namespace {

TEST(BoxOffice, ANodeShowsItsOwnView) {
  EXPECT_EQ(make_server({})->view_json(), R"({"jobs":0,"store_calls":0,"charges":0})");
}

TEST(BoxOffice, CloningANodeFailsInsteadOfLosingItsState) {
  EXPECT_THROW(make_server({})->clone(), std::logic_error);
}

TEST(BoxOffice, ADeadServerCostsOneUnhurriedRequestAndIsUsedOnceItReturns) {
  const Config config{.gateways = {1}, .servers = {11, 12, 13, 14}};
  sim::World world(/*seed=*/1);
  world.add(1, [&] { return make_gateway(config); });

  // The servers find an empty store, and their work takes no time.
  std::map<NodeId, int> served;
  for (const NodeId id : config.servers) {
    world.add(id, [&] { return make_server(config); });
    world.listen<ServerOutput>(id, [&, id](const ServerOutput& output) {
      ServerInput result;
      if (const auto* const work = std::get_if<Work>(&output)) {
        ++served[id];
        result = Worked{work->job};
      } else {
        result = kv::Done{std::get<kv::Call>(output).number, kv::Value{}};
      }
      world.at(world.now(), [&, id, result] { world.input(id, result); });
    });
  }

  std::uint64_t last_request = 0;
  const auto browse_60_times = [&] {
    for (int i = 0; i < 60; ++i) {
      const std::uint64_t id = ++last_request;
      world.input(1, GatewayInput(Request{.id = id, .client = id, .operation = Browse{}}));
      world.run_for(std::chrono::seconds(3));
    }
  };

  world.crash(12);
  browse_60_times();
  EXPECT_EQ(served[11] + served[13] + served[14], 59);

  world.restart(12);
  browse_60_times();
  EXPECT_NEAR(served[12], 15, 1);
}

}  // namespace
}  // namespace octet::box_office
