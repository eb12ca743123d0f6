#include "bench/stage4/costs.h"

#include "bench/stage4/load.h"
#include "runtime/sim/work.h"
#include "stage4-raft/apps/demo/logs.h"

namespace octet::bench {

Costs count_costs(consensus::Algorithm algorithm, int clients) {
  using namespace std::chrono_literals;
  using namespace consensus;
  constexpr int commands = 5'000;

  sim::World world(1, {.network = {.min_latency = 100us, .max_latency = 100us},
                       .disk_latency = 1ms,
                       .allows = sim::Leniency::everything()});
  demo::add_servers(world, algorithm);
  const NodeId leader = demo::find_leader(world);

  const Input proposal = Propose{std::string(value_bytes, 'x')};
  int committed = 0;
  world.listen<Output>(leader, [&](const Output& output) {
    if (!std::holds_alternative<Committed>(output)) return;
    ++committed;
    world.input(leader, proposal);
  });

  sim::work_so_far() = {};
  for (int i = 0; i < clients; ++i) world.input(leader, proposal);
  if (!world.run_until([&] { return committed == commands; }, 1h)) {
    throw std::runtime_error("the leader stopped committing; run ./lab grade 4 for details");
  }

  const auto each = [](std::uint64_t all) { return static_cast<double>(all) / commands; };
  const sim::Work work = sim::work_so_far();
  return {.messages = each(work.messages),
          .bytes = each(work.bytes),
          .flushes = each(work.disk_writes)};
}

}  // namespace octet::bench
