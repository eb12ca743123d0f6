// Writes a trace for the tests and pictures of the space-time view:
//
//     view_example failing|passing|faulty|long FILE
#include <fmt/format.h>

#include <fstream>
#include <map>

#include "runtime/examples/application.h"
#include "runtime/examples/ping.h"
#include "runtime/examples/primary_backup.h"
#include "runtime/sim/world.h"
#include "runtime/trace/json_lines.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::view {
namespace {

using namespace std::chrono_literals;
using trace::Event;
using trace::Trace;

constexpr std::uint64_t seed = 4;

/// Checks that every entry node 1 has reported as stored is on node 2's disk.
std::string durability_violation(const sim::World& world) {
  using namespace examples::primary_backup;
  const std::size_t promised = world.outputs<Protocol::Output>(1).size();
  const std::size_t kept = world.durable_records(2).size();
  if (promised <= kept) return "";
  return fmt::format("node 1 has said that {} entries are stored on both disks; node 2 has {}",
                     promised, kept);
}

std::uint64_t last_of(const trace::Events& events, Event::Kind kind) {
  std::uint64_t number = events.size();
  while (number > 0 && events[number - 1].kind != kind) --number;
  return number;
}

/// Runs two replicas on a lossy network. The backup crashes and restarts, optionally with an empty
/// disk.
Trace replicas(bool loses_its_disk) {
  using namespace examples::primary_backup;
  sim::World world(seed,
                   {.network = {.loss = 15_percent, .duplication = 15_percent}, .trace = true});
  for (const NodeId id : {1, 2}) {
    world.add(id, [] { return make_node(Replica({.primary = 1, .backup = 2})); });
  }
  world.always("what is stored is on both disks", [&world] { return durability_violation(world); });

  examples::Application application(world, 1, 1);
  world.at(150ms, [&application] { application.store("red"); });
  world.at(300ms, [&application] { application.store("green"); });
  world.at(500ms, [&world] { world.crash(2); });
  world.at(520ms, [&application] { application.store("blue"); });
  world.at(900ms, [&world, loses_its_disk] {
    if (loses_its_disk) {
      world.restart_with_empty_disk(2);
    } else {
      world.restart(2);
    }
  });
  world.run_for(3s);

  Trace trace{.title = loses_its_disk ? "PrimaryBackup.ADiskIsExchanged" : "PrimaryBackup.ACrash",
              .world = "simulator",
              .seed = seed,
              .violation = world.failure(),
              .plan = {"15 of 100 messages are lost, 15 come twice", "node 2 crashes at 500 ms",
                       loses_its_disk ? "node 2 restarts at 900 ms with an empty disk"
                                      : "node 2 restarts at 900 ms"},
              .replay = fmt::format("build/dev/viewer/view_example {} run.jsonl",
                                    loses_its_disk ? "failing" : "passing"),
              .nodes = world.ids(),
              .clients = world.clients(),
              .end = world.now(),
              .events = world.trace()};

  if (!trace.violation.empty()) {
    trace.witnesses = {last_of(trace.events, Event::Kind::emit),
                       last_of(trace.events, Event::Kind::disk)};
  }
  return trace;
}

/// Lets clients ask the nodes to ping each other.
class PingClients {
 public:
  explicit PingClients(sim::World& world) : world_(world) {
    for (const NodeId id : world.ids()) {
      world.listen<examples::ping::Protocol::Output>(id, [this, id](const auto& output) {
        const std::uint64_t number = std::get<examples::ping::Answered>(output).number;
        if (const auto open = open_[id].extract(number); !open.empty()) {
          world_.end(open.mapped(), trace::Outcome::ok, number);
        }
      });
    }
  }

  void ask(trace::ClientId self, NodeId from, NodeId to) {
    using examples::ping::Ask;
    const bool is_up = world_.is_up(from);
    const auto operation = world_.call(self, from, examples::ping::Protocol::Input(Ask{to}));
    if (!is_up) {
      world_.end(operation, trace::Outcome::failed, "nobody listens");
    } else {
      open_[from][++asked_[from]] = operation;
    }
  }

  /// Also resets our count of requests, since the node will restart its numbering.
  void crash(NodeId node) {
    world_.crash(node);
    asked_[node] = 0;
    for (const auto& [number, operation] : std::exchange(open_[node], {})) {
      world_.end(operation, trace::Outcome::unknown, "the connection broke");
    }
  }

 private:
  sim::World& world_;
  std::map<NodeId, std::uint64_t> asked_;
  std::map<NodeId, std::map<std::uint64_t, std::uint64_t>> open_;  // operations, by number
};

/// Five nodes, three clients, and every kind of fault at the beginning.
Trace faulty_run(std::uint32_t requests) {
  using namespace examples::ping;
  sim::World world(seed,
                   {.network = {.loss = 10_percent, .duplication = 10_percent}, .trace = true});
  for (const NodeId id : {1, 2, 3, 4, 5}) {
    world.add(id, [] { return make_node(Pinger()); });
  }

  PingClients clients(world);
  for (std::uint32_t i = 0; i < requests; ++i) {
    const NodeId from = i % 5 + 1;
    const NodeId to = (i * 3 + 1) % 5 + 1;
    world.at(i * 60ms, [&clients, i, from, to] { clients.ask(i % 3 + 1, from, to); });
  }

  world.at(300ms, [&world] { world.partition({{1, 2}, {3, 4, 5}}); });
  world.at(700ms, [&] {
    world.heal();
    clients.crash(3);
  });
  world.at(800ms, [&world] {
    world.pause(4);
    world.skew_clock(1, 50'000);
    world.jump_clock(2, -1h);
  });
  world.at(1000ms, [&world] {
    world.restart(3);
    world.cut_one_way(1, 5);
    world.slow_disk(5, 20ms);
  });
  world.at(1300ms, [&world] {
    world.resume(4);
    world.note("node 4 is back");
  });
  world.at(1500ms, [&world] { world.heal(); });

  world.run_for(requests * 60ms - 1ms);

  return {.title = "Ping.RandomFaults",
          .world = "simulator",
          .seed = seed,
          .plan = {"10 of 100 messages are lost, 10 come twice", "two parts", "a crash", "a pause"},
          .replay = "build/dev/viewer/view_example faulty run.jsonl",
          .nodes = world.ids(),
          .clients = world.clients(),
          .groups = {{"left", {1, 2}}, {"right", {3, 4, 5}}},
          .end = world.now(),
          .events = world.trace()};
}

Trace make(std::string_view what) {
  if (what == "failing") return replicas(/*loses_its_disk=*/true);
  if (what == "passing") return replicas(/*loses_its_disk=*/false);
  if (what == "faulty") return faulty_run(30);
  Trace trace = faulty_run(10'000);
  trace.events.resize(100'000);
  return trace;
}

}  // namespace
}  // namespace octet::view

int main(int argc, char** argv) {
  if (argc != 3) {
    fmt::print(stderr, "usage: view_example failing|passing|faulty|long FILE\n");
    return 2;
  }

  std::ofstream out(argv[2]);
  octet::trace::write_json_lines(out, octet::view::make(argv[1]));
  out.close();
  return out ? 0 : 1;
}
