#include "runtime/inside.h"

#include <gtest/gtest.h>

#include "runtime/tests/toy.h"

namespace octet::sim {
namespace {

using namespace std::chrono_literals;

struct Label {
  std::string text;
};

/// Embeds a Toy and counts the toy's outputs, while also persisting separate records.
struct Outer {
  struct Protocol : ProtocolDefaults {
    using Message = std::variant<toy::Protocol::Message>;
    using Timer = std::variant<toy::Protocol::Timer>;
    using Input = std::variant<Label, toy::Protocol::Input>;
    using Record = std::variant<Label, toy::Protocol::Record>;
  };
  using Context = octet::Context<Protocol>;

  void start(std::span<const Protocol::Record> recovered, Context& ctx) {
    start_inside(inner, ctx, recovered);
  }
  void on(const Label& label, Context& ctx) { ctx.persist(label); }
  void on(const toy::Protocol::Input& input, Context& ctx) {
    outputs += inside(inner, ctx, input).size();
  }
  void on(const toy::Protocol::Timer& timer, Context& ctx) { inside(inner, ctx, timer); }
  void on(const toy::Protocol::Message& message, NodeId from, Context& ctx) {
    inside(inner, ctx, message, from);
  }
  std::pair<toy::Toy::View, std::size_t> view() const { return {inner.view(), outputs}; }
  bool operator==(const Outer&) const = default;

  toy::Toy inner;
  std::size_t outputs = 0;
};

TEST(Inside, TheInnerNodeHasItsOwnEffectsAndRecords) {
  const auto act = [](toy::Toy&, int number, toy::Context& ctx) {
    ctx.compact({toy::Note{number}});
    ctx.send(1, toy::Say{number});
    ctx.set_timer(toy::Tick{9}, 500ms);
    ctx.emit(toy::Emitted{number});
  };

  World world(1);
  world.add(1, [=] { return make_node(Outer{.inner = {.script = {.on_do = act}}}); });
  const auto view = [&] { return world.view<std::pair<toy::Toy::View, std::size_t>>(1); };
  using OuterInput = Outer::Protocol::Input;

  world.input(1, OuterInput(toy::Protocol::Input(toy::Do{3})));
  world.input(1, OuterInput(Label{"x"}));
  world.run_for(1s);
  world.input(1, OuterInput(toy::Protocol::Input(toy::Do{4})));
  world.run_for(1s);
  EXPECT_EQ(view().first.received, 3949) << "expected message 3, timer 9, message 4, timer 9";
  EXPECT_EQ(view().second, 2U);

  world.crash(1);
  world.restart(1);
  EXPECT_EQ(view().first.restored, 4);
  EXPECT_EQ(world.durable_records(1).size(), 2U)
      << "the inner node's compact() should preserve the outer node's record";
}

}  // namespace
}  // namespace octet::sim
