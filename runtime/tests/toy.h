#pragma once

#include <set>
#include <span>
#include <string>
#include <variant>

#include "runtime/model_checker/explore.h"
#include "runtime/sim/world.h"
#include "runtime/type_erasure/erased_node.h"

/// Scriptable node for testing the runtime with behavior that no real protocol would exhibit.
namespace octet::toy {

struct Say {
  int number = 0;
};
struct Tick {
  int number = 0;
};
struct Do {
  int number = 0;
};
struct Emitted {
  int number = 0;
};
struct Note {
  int number = 0;
};
struct Mark {
  int number = 0;
};

struct Protocol : ProtocolDefaults {
  using Message = std::variant<Say>;
  using Timer = std::variant<Tick>;
  using Input = std::variant<Do>;
  using Output = std::variant<Emitted>;
  using Record = std::variant<Note, Mark>;
};
using Context = octet::Context<Protocol>;

struct Toy;

/// Appends a decimal digit to `toy.received`, which records the order of events.
inline void receive(Toy& toy, int number, Context&);

struct Toy {
  using Protocol = toy::Protocol;
  struct View {
    int received = 0;
    int restored = 0;
  };

  /// Handlers for inputs, messages and timers, respectively.
  struct Script {
    void (*on_do)(Toy&, int, Context&) = [](Toy&, int, Context&) {};
    void (*on_say)(Toy&, int, Context&) = receive;
    void (*on_tick)(Toy&, int, Context&) = receive;

    bool operator==(const Script&) const = default;
  };

  void start(std::span<const Protocol::Record> recovered, Context&) {
    for (const auto& record : recovered) {
      if (const auto* note = std::get_if<Note>(&record)) restored = restored * 10 + note->number;
    }
  }
  void on(const Do& what, Context& ctx) { script.on_do(*this, what.number, ctx); }
  void on(const Say& say, NodeId, Context& ctx) { script.on_say(*this, say.number, ctx); }
  void on(const Tick& tick, Context& ctx) { script.on_tick(*this, tick.number, ctx); }

  View view() const { return {received, restored}; }
  bool operator==(const Toy&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(received, restored);
  }

  Script script = {};
  int received = 0;
  int restored = 0;
  int secret = 0;  // deliberately omitted from serialize()
};

inline Bytes input_of(int number) {
  return encode(Protocol::Input(Do{number}));
}

inline void receive(Toy& toy, int number, Context&) {
  toy.received = toy.received * 10 + number;
}

inline void say_to_2(Toy&, int number, Context& ctx) {
  ctx.send(2, Say{number});
}

/// Adds toys 1 and 2.
inline void add_toys(sim::World& world, const Toy::Script& script) {
  const auto make = [script] { return make_node(Toy{.script = script}); };
  world.add(1, make).add(2, make);
}

/// Returns a model of toys 1 and 2, in which toy 1 receives Do{1} through Do{inputs}.
inline model_checker::Model toys(Toy::Script script, int inputs = 1) {
  model_checker::Model model{.nodes = {1, 2},
                             .make = [script](NodeId) { return make_node(Toy{.script = script}); }};
  for (int i = 1; i <= inputs; ++i) model.inputs.push_back({1, input_of(i)});
  return model;
}

/// Returns every value of a node's `received` across all reachable states.
inline std::set<int> everything_received(model_checker::Model model, NodeId by) {
  std::set<int> all;
  model.invariant("", [&all, by](const model_checker::Snapshot& at) {
    if (const auto view = at.view<Toy::View>(by)) all.insert(view->received);
    return std::string();
  });
  model_checker::explore(model);
  return all;
}

}  // namespace octet::toy
