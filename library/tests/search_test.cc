#include <gtest/gtest-spi.h>

#include "nodes.h"

namespace octet::library_test {
namespace {

using grading::model_check;
using model_checker::Model;
using model_checker::Snapshot;
using Input = Counter::Protocol::Input;

Model ten_additions(const Counter::Config& config = {}) {
  Model model{.nodes = {1}, .make = [config](NodeId) { return counter(config)(); }};
  model.inputs.assign(10, {1, encode(Input(Add{1}))});
  return model;
}

Model with_goal(int sum) {
  return ten_additions().goal("the sum is right", [sum](const Snapshot& at) {
    return at.view<Counter::View>(1)->sum == sum;
  });
}

TEST(Searches, FailIfTheyAreCutOff) {
  EXPECT_NONFATAL_FAILURE(model_check(ten_additions(), {.max_states = 5}),
                          "max_states has cut off");

  model_check(ten_additions(), {.max_states = 5, .may_be_cut_off = true});
  model_check(ten_additions(), {.max_depth = 5});
  EXPECT_FALSE(model_check(ten_additions(), {.max_states = 5}).exhausted());
}

TEST(Searches, MustReachTheirGoals) {
  model_check(with_goal(10));
  EXPECT_NONFATAL_FAILURE(model_check(with_goal(11)), "no state reaches \"the sum is right\"");
  EXPECT_FALSE(model_check(with_goal(11)).reached("the sum is right"));
  EXPECT_THROW(model_check(with_goal(10)).reached("a typo"), SetupError);
}

TEST(Searches, LoseNoInputOrMessage) {
  Model model = ten_additions();
  model.inputs = {{1, encode(Add{7})}};
  EXPECT_NONFATAL_FAILURE(model_check(model), "can't decode an input");

  model.inputs = {{1, encode(Input(Tell{2}))}};
  EXPECT_NONFATAL_FAILURE(model_check(model), "to node 2");

  model.nodes = {1, 2};
  model.make = [](NodeId id) { return id == NodeId(1) ? counter()() : make_node(Stranger()); };
  EXPECT_NONFATAL_FAILURE(model_check(model), "its own Pong");
}

TEST(Searches, NeedDeterministicNodes) {
  EXPECT_NONFATAL_FAILURE(model_check(ten_additions({.is_random = true})),
                          "the same event in two ways");
}

TEST(Searches, ExplainMistakesInTheModel) {
  EXPECT_NONFATAL_FAILURE(model_check({}), "no nodes");

  Model model = with_goal(11);
  model.max_crashes = 1;
  EXPECT_NONFATAL_FAILURE(model_check(model), "ask is_up() first");
}

/// Counts its inputs in a member that it neither lists nor compares.
template <bool shows_count>
struct Forgetful {
  struct Protocol : ProtocolDefaults {
    using Timer = std::variant<Tick>;
  };

  void start(std::span<const typename Protocol::Record>, Context<Protocol>& ctx) {
    on(Tick{}, ctx);
  }
  void on(const Tick&, Context<Protocol>& ctx) {
    ++ticks;
    ctx.set_timer(Tick{}, std::chrono::seconds(1));
  }

  int view() const { return shows_count ? ticks : 0; }
  bool operator==(const Forgetful&) const { return true; }
  void serialize(auto&) {}

  int ticks = 0;
};

template <bool shows_count>
Model forgetful_model() {
  return {.nodes = {1}, .make = [](NodeId) { return make_node(Forgetful<shows_count>()); }};
}

TEST(Searches, DontMergeNodesThatDiffer) {
  EXPECT_NONFATAL_FAILURE(model_check(forgetful_model<true>()), "both omit");
#if defined(__clang__) || defined(__cpp_impl_reflection)
  EXPECT_NONFATAL_FAILURE(model_check(forgetful_model<false>()), "both omit ticks");
#endif

  Model allowed = forgetful_model<false>();
  allowed.allows.unlisted_members = true;
  EXPECT_TRUE(model_check(allowed).exhausted());
}

}  // namespace
}  // namespace octet::library_test
