#include <fmt/format.h>

#include <chrono>
#include <stdexcept>
#include <string>
#include <vector>

#include "bench/stage7/service.h"
#include "bench/stage7/table.h"
#include "runtime/sim/world.h"
#include "runtime/terminal/text_table.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr int decisions = 100;

/// Messages are so fast that no timer fires between two decisions.
const sim::WorldOptions fast = {.network = {.min_latency = 10us, .max_latency = 10us},
                                .allows = sim::Leniency::everything()};

/// Returns the messages per request for one client making sequential payments.
double messages_of_pbft(std::uint32_t size) {
  const std::vector<NodeId> replicas = first_ids(size);
  const NodeId client = size + 1;
  const auto keys = make_keys(first_ids(size + 1), Signing::simulated, 1);
  const auto config = [&](NodeId id) {
    return pbft::Config{
        .replicas = replicas, .keys = keys.at(id), .checkpoint_interval = 2 * decisions};
  };

  sim::World world(1, fast);
  for (const NodeId id : replicas) world.add(id, [=] { return pbft::make_replica(config(id)); });
  world.add(client, [=] { return pbft::make_client(config(client)); });

  std::uint64_t before = 0;
  for (std::uint64_t number = 1; number <= decisions + 1; ++number) {
    if (number == 2) before = world.delivered();  // the first request is a warm-up
    const pbft::Invoke deposit{.number = number, .payment = {.from = "", .to = "all", .amount = 1}};
    world.input(client, pbft::ClientInput(deposit));
    const auto is_done = [&] { return world.outputs<pbft::ClientOutput>(client).size() == number; };
    if (!world.run_until(is_done, 60s)) {
      throw std::runtime_error("a PBFT request did not complete within 60 s");
    }
    world.run_for(100us);  // let the slowest replies arrive
  }
  return static_cast<double>(world.delivered() - before) / decisions;
}

/// Returns the messages per view, since each view commits one block in the steady state.
double messages_of_hotstuff(std::uint32_t size) {
  const std::vector<NodeId> replicas = first_ids(size);
  const auto keys = make_keys(replicas, Signing::simulated, 1);
  sim::World world(1, fast);
  for (const NodeId id : replicas) {
    world.add(id,
              [=] { return hotstuff::make_replica({.replicas = replicas, .keys = keys.at(id)}); });
  }

  const auto view = [&] { return world.view<hotstuff::View>(replicas.front()).view; };
  const auto run = [&](std::uint64_t views) {
    const std::uint64_t last = view() + views;
    if (world.run_until([&] { return view() >= last; }, 60s)) return;
    throw std::runtime_error("HotStuff makes no progress");
  };

  run(/*views=*/10);  // reach the steady state
  const std::uint64_t first = view();
  const std::uint64_t before = world.delivered();
  run(decisions);
  return static_cast<double>(world.delivered() - before) / static_cast<double>(view() - first);
}

}  // namespace

std::string count_messages(const Stage7&) {
  TextTable table;
  table.add(
      "Messages per decision, with no faulty replicas or message loss. The papers' predictions "
      "are\nin parentheses: 2n² - n + 1 per PBFT request, and 2n per HotStuff "
      "block.\n\n\treplicas\tpbft\thotstuff\n");

  for (const std::uint32_t size : {4U, 7U, 13U, 31U}) {
    table.add("\t{}\t{}\t{}\n", size,
              fmt::format("{:.1f} ({})", messages_of_pbft(size), 2 * size * size - size + 1),
              fmt::format("{:.1f} ({})", messages_of_hotstuff(size), 2 * size));
  }
  table.print();
  return "";
}

}  // namespace octet::bench
