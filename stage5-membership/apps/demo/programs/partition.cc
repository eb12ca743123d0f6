// Shows how three-phase commit fails under a network partition, when each side assumes that the
// other has crashed. Your nodes run in the simulator, which makes the demo deterministic.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <chrono>
#include <fstream>
#include <string>

#include "runtime/minimize/minimize.h"
#include "runtime/support/run_main.h"
#include "runtime/trace/json_lines.h"
#include "stage5-membership/api/solution.h"

namespace {

using namespace octet;
using namespace octet::transactions;
using namespace std::chrono_literals;

constexpr NodeId coordinator = 1;
constexpr NodeId connected = 2;
constexpr NodeId isolated = 3;

std::string outcome_at(const sim::World& world, NodeId id) {
  const auto outputs = world.outputs<Output>(id);
  if (outputs.empty()) return "waits";
  return std::get<Decided>(outputs.front()).committed ? "commits" : "aborts";
}

/// Describes how the participants disagree, or returns "" if they don't.
std::string check_agreement(const sim::World& world) {
  const std::string one = outcome_at(world, connected);
  const std::string other = outcome_at(world, isolated);
  if (one == other || one == "waits" || other == "waits") return "";
  return fmt::format("participant 2 {}, and participant 3 {}", one, other);
}

void play(sim::World& world) {
  const Config config{.coordinator = coordinator, .three_phase = true};
  world.add(coordinator, [=] { return make_coordinator(config); });
  for (const NodeId id : {connected, isolated})
    world.add(id, [=] { return make_participant(config); });
  world.always("all participants decide the same", [&] { return check_agreement(world); });

  // Run a transaction until participant 3 has prepared.
  const std::vector<Write> writes = {{connected, "seat", "Ann", {}}, {isolated, "seat", "Ann", {}}};
  world.input(coordinator, Input(Begin{1, writes}));
  world.run_until([&] { return world.view<ParticipantView>(isolated).locked.contains("seat"); },
                  1s);

  // Participant 3's yes vote is the last message to cross the partition.
  world.cut_one_way(coordinator, isolated);
  world.cut_one_way(connected, isolated);
  world.cut_one_way(isolated, connected);
  world.run_for(20ms);
  world.cut_one_way(isolated, coordinator);

  // Both sides time out and decide on their own.
  world.run_for(5s);
}

void run(const std::string& file) {
  sim::World world(1, {.allows = sim::Leniency::everything()});
  play(world);

  fmt::print("The network breaks after both participants have voted yes.\n");
  fmt::print("  coordinator 1    {}\n", outcome_at(world, coordinator));
  fmt::print("  participant 2    {}, on the side of the coordinator\n",
             outcome_at(world, connected));
  fmt::print("  participant 3    {}, alone\n", outcome_at(world, isolated));

  if (file.empty()) return;
  trace::Trace trace = traced({.seed = 1, .play = play}, sim::Plan());
  trace.title = "Three-phase commit and a partition";
  std::ofstream out(file);
  write_json_lines(out, trace);
  if (!out.flush()) throw std::runtime_error("cannot write " + file);
  fmt::print("look: ./lab view {}\n", file);
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Show how three-phase commit behaves during a network partition.");
  std::string file;
  app.add_option("--trace", file, "Write the run to this file, for ./lab view");
  return octet::run_main(app, argc, argv, [&] { run(file); });
}
