#include <gtest/gtest.h>

#include "runtime/examples/models.h"
#include "runtime/model_checker/explore.h"
#include "runtime/tests/model_checker/election_model.h"
#include "runtime/tests/toy.h"

namespace octet::model_checker {
namespace {

using End = Result::End;
using toy::Toy;
using ToyContext = toy::Context;

/// Model with a linear chain of four states, in which `received` is 0, 1, 12 and 123.
Model line_of_four() {
  return toy::toys({.on_do = toy::receive}, 3);
}

TEST(SearchResult, CountsStatesAndTransitions) {
  const Result result = explore(line_of_four());
  EXPECT_EQ(result.end, End::exhausted);
  EXPECT_EQ(result.states_by_depth, (std::vector<std::uint64_t>{1, 1, 1, 1}));
  EXPECT_EQ(result.report(), "search exhausted: 4 states, 5 transitions, depth 3\n");
}

TEST(SearchResult, MaxStatesIsInclusive) {
  EXPECT_EQ(explore(line_of_four(), {.max_states = 4}).end, End::exhausted);
  const Result result = explore(line_of_four(), {.max_states = 3});
  EXPECT_EQ(result.end, End::max_states);
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(result.states, 3U);
}

TEST(SearchResult, MaxDepthIsInclusive) {
  EXPECT_EQ(explore(line_of_four(), {.max_depth = 3}).end, End::exhausted);
  const Result result = explore(line_of_four(), {.max_depth = 2});
  EXPECT_EQ(result.end, End::max_depth);
  EXPECT_EQ(result.states, 3U);
  EXPECT_EQ(result.depth, 2U);
}

TEST(SearchResult, CyclesDoNotExceedMaxDepth) {
  const auto again = [](Toy&, int, ToyContext& ctx) { ctx.set_timer(toy::Tick{1}, {}); };
  const Model model = toy::toys({.on_do = again, .on_tick = again});
  EXPECT_EQ(explore(model, {.max_depth = 1}).end, End::exhausted);
}

TEST(SearchResult, ReportsExceedingMaxChoices) {
  const Model model = toy::toys({.on_do = [](Toy& toy, int, ToyContext& ctx) {
    toy.received = static_cast<int>(ctx.choose(10));
  }});
  EXPECT_EQ(explore(model, {.max_choices = 10}).end, End::exhausted);
  const Result result = explore(model, {.max_choices = 9});
  EXPECT_EQ(result.end, End::max_choices);
  EXPECT_FALSE(result.exhausted());
}

TEST(SearchResult, ThousandsOfHostsAreKeptApart) {
  const Model model = toy::toys({.on_do = [](Toy& toy, int, ToyContext& ctx) {
    toy.received = 1 + static_cast<int>(ctx.choose(3'000));
  }});
  EXPECT_EQ(explore(model, {.max_choices = 3'000}).states, 3'001U);
}

TEST(SearchResult, PrunedStatesAreCheckedButNotExpanded) {
  Model model = line_of_four();
  model.goal("1", [](const Snapshot& at) { return at.view<Toy::View>(1)->received == 1; });
  model.goal("12", [](const Snapshot& at) { return at.view<Toy::View>(1)->received == 12; });
  model.prune("at 1", [](const Snapshot& at) { return at.view<Toy::View>(1)->received == 1; });

  const Result result = explore(model);
  EXPECT_EQ(result.end, End::exhausted);
  EXPECT_EQ(result.pruned, 1U);
  EXPECT_TRUE(result.reached("1"));
  EXPECT_FALSE(result.reached("12"));
}

TEST(SearchResult, CanStopOnceAllGoalsAreMet) {
  Model model = line_of_four();
  model.goal("12", [](const Snapshot& at) { return at.view<Toy::View>(1)->received == 12; });
  EXPECT_EQ(explore(model).states, 4U);

  const Result result = explore(model, {.until_goals = true});
  EXPECT_EQ(result.end, End::goals);
  EXPECT_EQ(result.goals.at(0).depth, 2U);
  EXPECT_EQ(result.trace.size(), 4U);
  EXPECT_EQ(result.trace.back().bytes, toy::input_of(2));
}

TEST(SearchResult, AThrowThatDependsOnAChoiceReportsIt) {
  const Model model = toy::toys({.on_do = [](Toy&, int, ToyContext& ctx) {
    if (ctx.choose(3) == 1 && ctx.choose(2) == 1) throw 7;
  }});
  const Result result = explore(model);
  EXPECT_EQ(
      result.violation.text,
      R"(Toy of node 1 threw in Do{"number":1}: an exception not derived from std::exception)");
  EXPECT_EQ(result.trace.back().choices, (std::vector<std::uint64_t>{1, 1}));
}

TEST(SearchResult, AHandlerThatNeverStopsChoosingFails) {
  const Model model = toy::toys({.on_do = [](Toy&, int, ToyContext& ctx) {
    while (ctx.choose(2) == 0) continue;
  }});
  EXPECT_FALSE(explore(model).ok());
}

TEST(SearchResult, AFieldThatSerializeForgetsIsAViolation) {
  const Model model = toy::toys({.on_do = [](Toy& toy, int, ToyContext&) { ++toy.secret; }});
  const Result result = explore(model);
  EXPECT_TRUE(result.violation.text.starts_with("serialize() of Toy forgets "))
      << result.violation.text;
  EXPECT_EQ(result.trace.size(), 3U);
}

TEST(SearchResult, WhatIsConfiguredNeedNotBeInTheState) {
  Model model = toy::toys({});
  model.make = [](NodeId id) { return make_node(Toy{.secret = static_cast<int>(id.value)}); };
  const Result result = explore(model);
  EXPECT_TRUE(result.exhausted()) << result.report();
}

TEST(SearchResult, ADiskThatCannotBeReadIsAViolation) {
  Model model = toy::toys({.on_do = [](Toy&, int, ToyContext& ctx) { ctx.persist(toy::Note{1}); }});
  model.max_crashes = 1;
  // After the two initial nodes, a restart creates a node of another protocol.
  model.make = [made = 0, toy = model.make](NodeId id) mutable {
    return ++made > 2
               ? examples::primary_backup_model(/*acknowledges_early=*/false, /*max_crashes=*/0)
                     .make(id)
               : toy(id);
  };
  EXPECT_EQ(
      explore(model).violation.text,
      "Replica of node 1 threw in start(): record 1 of 1 on its disk cannot be decoded by its "
      "protocol");
}

/// Toy whose copies differ from the original.
struct Uncopyable : Toy {
  Uncopyable() = default;
  Uncopyable(const Uncopyable& other) : Toy(other) { ++received; }
  Uncopyable(Uncopyable&&) = default;
};

TEST(SearchResult, ACopyThatDiffersIsAViolation) {
  Model model = toy::toys({});
  model.make = [](NodeId) { return make_node(Uncopyable()); };
  const Result result = explore(model);
  EXPECT_EQ(result.violation.text,
            "a copy of Uncopyable differs from the original, but the model checker relies on "
            "copying nodes");
}

TEST(SearchResult, RejectsAnImpossiblePrefix) {
  Model model = line_of_four();
  model.prefix = {{.kind = Event::Kind::start, .node = 1}, {.kind = Event::Kind::crash, .node = 1}};
  const Result result = explore(model);
  EXPECT_EQ(result.end, End::prefix);
  EXPECT_EQ(result.violation.text, "step 2 of the prefix cannot be taken; the steps before it can");
}

TEST(SearchResult, AnElectionThatKeepsItsVotesIsSafe) {
  const Result result = explore(election::three_voters(/*max_crashes=*/1, /*last_term=*/1));
  EXPECT_TRUE(result.exhausted()) << result.report();
  EXPECT_TRUE(result.reached("a leader exists"));
}

TEST(SearchResult, PersistThenSendIsSafe) {
  const Result result =
      explore(examples::primary_backup_model(/*acknowledges_early=*/false, /*max_crashes=*/3));
  EXPECT_TRUE(result.exhausted()) << result.report();
  EXPECT_TRUE(result.reached("all is stored"));
}

TEST(SearchResult, TheCounterexampleIsThatOfTheShortestRun) {
  const Result result =
      explore(examples::primary_backup_model(/*acknowledges_early=*/true, /*max_crashes=*/1));
  EXPECT_EQ(
      result.report(),
      R"("what is counted is stored" does not hold: the primary counts 1, the backup's disk has 0
   1. node 1 starts
       shows {"is_primary":true,"log":[],"copied":0}
   2. node 2 starts
       shows {"is_primary":false,"log":[],"copied":0}
   3. node 1 is asked for Append{"entry":"x"}
       saves Entry{"entry":"x"}
       sends Copy{"number":1,"entry":"x"} to 2
       sets ResendTimeout{}
       shows {"is_primary":true,"log":["x"],"copied":0}
   4. node 2 receives Copy{"number":1,"entry":"x"} from 1
       sends Copied{"upto":1} to 1
       crashes before it saves Entry{"entry":"x"}
   5. node 1 receives Copied{"upto":1} from 2
       emits Stored{"number":1}
       cancels ResendTimeout{}
       shows {"is_primary":true,"log":["x"],"copied":1}
)" + result.summary() +
          "\n");
}

}  // namespace
}  // namespace octet::model_checker
