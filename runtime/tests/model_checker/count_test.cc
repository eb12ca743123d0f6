// Compares the number of states at each depth with an independent brute-force search that copies
// entire worlds, reruns every handler and compares states byte by byte. The brute-force search
// doesn't support choices, invariants or pruning.
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <set>

#include "runtime/examples/models.h"
#include "runtime/examples/ping.h"
#include "runtime/tests/toy.h"

namespace octet::model_checker::brute_force {
namespace {

struct FakeEnvironment : Environment {
  explicit FakeEnvironment(NodeId node) : self(node) {}
  NodeId id() const override { return self; }
  Time now() const override { return {}; }
  WallTime wall_clock() const override { return {}; }
  std::uint64_t choose(std::uint64_t) override { return 0; }
  NodeId self;
};

struct Machine {
  std::shared_ptr<const AnyNode> node;  // null while it is down
  std::set<Bytes> timers;
  std::vector<Bytes> records;
  std::vector<Bytes> outputs;
  std::size_t inputs_given = 0;
};

struct Envelope {
  NodeId from;
  NodeId to;
  Bytes bytes;
  auto operator<=>(const Envelope&) const = default;
};

struct World {
  std::map<NodeId, Machine> machines = {};
  std::multiset<Envelope> in_flight = {};
  std::uint32_t crashes = 0;
  std::uint32_t losses = 0;
  std::uint32_t duplicates = 0;
};
using Worlds = std::vector<World>;

Bytes bytes_of(const World& world) {
  Bytes bytes;
  codec::Writer write(bytes);
  write(world.in_flight, world.crashes, world.losses, world.duplicates);
  for (const auto& [id, machine] : world.machines) {
    write(machine.node != nullptr, machine.node ? machine.node->state() : "", machine.timers,
          machine.records, machine.outputs, machine.inputs_given);
  }
  return bytes;
}

void perform(const Model& model, NodeId id, const AnyEffect& effect, World& world) {
  using Kind = AnyEffect::Kind;
  Machine& machine = world.machines.at(id);
  const Envelope message{id, effect.to, effect.bytes};
  if (effect.kind == Kind::send && world.in_flight.count(message) < model.max_copies)
    world.in_flight.insert(message);
  if (effect.kind == Kind::set_timer) machine.timers.insert(effect.bytes);
  if (effect.kind == Kind::cancel_timer) machine.timers.erase(effect.bytes);
  if (effect.kind == Kind::persist) machine.records.push_back(effect.bytes);
  if (effect.kind == Kind::compact) machine.records = effect.records;
  if (effect.kind == Kind::emit) machine.outputs.push_back(effect.bytes);
}

void add_crash(World world, NodeId id, Worlds& after) {
  if (world.crashes-- == 0) return;
  world.machines.at(id).node = nullptr;
  world.machines.at(id).timers.clear();
  after.push_back(std::move(world));
}

/// Runs the handler, adding one successor for each point where the node can crash and then one
/// without a crash. Crashing before the first send, write or output is equivalent to crashing
/// before the event, so we skip those points. Inputs are the exception, since such a crash loses
/// the input.
void add_handler(const Model& model, World world, const Event& event, Worlds& after) {
  using Kind = Event::Kind;
  Machine& machine = world.machines.at(event.node);
  auto node = machine.node ? machine.node->clone() : model.make(event.node);
  FakeEnvironment environment(event.node);
  std::vector<AnyEffect> effects;

  if (event.kind == Kind::start) node->start(machine.records, environment, effects);
  if (event.kind == Kind::deliver) node->deliver(event.bytes, event.from, environment, effects);
  if (event.kind == Kind::fire) node->fire(event.bytes, environment, effects);
  if (event.kind == Kind::input) node->input(event.bytes, environment, effects);
  machine.node = std::move(node);
  if (event.kind == Kind::fire) machine.timers.erase(event.bytes);
  if (event.kind == Kind::input) ++machine.inputs_given;

  bool has_left_a_trace = event.kind == Kind::input;
  if (has_left_a_trace) add_crash(world, event.node, after);
  for (const AnyEffect& effect : effects) {
    perform(model, event.node, effect, world);
    has_left_a_trace |=
        effect.kind != AnyEffect::Kind::set_timer && effect.kind != AnyEffect::Kind::cancel_timer;
    if (has_left_a_trace) add_crash(world, event.node, after);
  }
  after.push_back(std::move(world));
}

void add_own_steps(const Model& model, const World& world, NodeId id, Worlds& after) {
  const Machine& machine = world.machines.at(id);
  const auto add = [&](Event::Kind kind, const Bytes& bytes) {
    add_handler(model, world, {.kind = kind, .node = id, .bytes = bytes}, after);
  };
  if (machine.node == nullptr) {
    add(Event::Kind::start, "");
    return;
  }

  for (const Bytes& timer : machine.timers) add(Event::Kind::fire, timer);
  std::size_t number = 0;
  for (const GivenInput& given : model.inputs) {
    if (given.node == id && number++ == machine.inputs_given) add(Event::Kind::input, given.input);
  }
  add_crash(world, id, after);
}

void add_steps_of(const Envelope& message, const Model& model, const World& world, Worlds& after) {
  const Event arrival{.kind = Event::Kind::deliver,
                      .node = message.to,
                      .from = message.from,
                      .bytes = message.bytes};
  const bool is_up = world.machines.at(message.to).node != nullptr;

  World twice = world;
  if (is_up && twice.duplicates-- > 0) add_handler(model, twice, arrival, after);

  World without = world;
  without.in_flight.erase(without.in_flight.find(message));
  if (is_up) add_handler(model, without, arrival, after);
  if (without.losses-- > 0) after.push_back(without);
}

std::vector<std::uint64_t> states_by_depth(const Model& model) {
  World first{
      .crashes = model.max_crashes, .losses = model.max_losses, .duplicates = model.max_duplicates};
  for (const NodeId id : model.nodes) {
    first.machines[id] = {};
    Worlds started;
    add_own_steps(model, first, id, started);
    first = started.back();
  }

  std::vector<std::uint64_t> counts;
  std::set<Bytes> known{bytes_of(first)};
  for (Worlds level{first}; !level.empty();) {
    counts.push_back(level.size());
    Worlds next;
    for (const World& world : level) {
      for (const NodeId id : model.nodes) add_own_steps(model, world, id, next);
      for (const Envelope& message : world.in_flight) add_steps_of(message, model, world, next);
    }
    std::erase_if(next, [&](const World& world) { return !known.insert(bytes_of(world)).second; });
    level = std::move(next);
  }
  return counts;
}

void expect_the_same_count(const Model& model) {
  const Result result = explore(model);
  EXPECT_TRUE(result.exhausted()) << result.report();
  EXPECT_EQ(result.states_by_depth, states_by_depth(model));
}

TEST(SearchCount, MessagesTimersAndInputs) {
  using namespace examples::ping;
  Model model{.nodes = {1, 2},
              .make = [](NodeId) { return make_node(Pinger()); },
              .inputs = {{1, encode(Protocol::Input(Ask{2}))}},
              .max_copies = 3};
  expect_the_same_count(model);

  model.max_copies = 1;
  // There is one state before the Ask, three while waiting (the ping, the pong or both in flight),
  // and three afterward (an empty network, or a leftover ping or pong).
  EXPECT_EQ(explore(model).states, 1U + 3U + 3U);

  model.inputs.push_back({2, encode(Protocol::Input(Ask{1}))});
  expect_the_same_count(model);
}

TEST(SearchCount, TimersThatAreSetTwice) {
  const auto set_both = [](toy::Toy&, int, toy::Context& ctx) {
    ctx.set_timer(toy::Tick{1}, {});
    ctx.set_timer(toy::Tick{2}, {});
  };
  const auto set_the_first = [](toy::Toy&, int number, toy::Context& ctx) {
    if (number == 2) ctx.set_timer(toy::Tick{1}, {});
  };
  expect_the_same_count(toy::toys({.on_do = set_both, .on_tick = set_the_first}));
}

TEST(SearchCount, Crashes) {
  expect_the_same_count(
      examples::primary_backup_model(/*acknowledges_early=*/false, /*max_crashes=*/2));
}

TEST(SearchCount, LossesAndDuplicates) {
  Model model = examples::primary_backup_model(/*acknowledges_early=*/false, /*max_crashes=*/0);
  model.max_losses = 1;
  model.max_duplicates = 1;
  expect_the_same_count(model);
}

}  // namespace
}  // namespace octet::model_checker::brute_force
