// Every exception must become a violation that identifies the thrower and includes a trace.
#include <gtest/gtest.h>

#include <stdexcept>
#include <string>

#include "runtime/model_checker/trace_of.h"
#include "runtime/tests/toy.h"

namespace octet::model_checker {
namespace {

using toy::Toy;

/// Toy that throws from the given member once it has received an input.
struct Thrower : Toy {
  explicit Thrower(std::string name) : member(std::move(name)) { script.on_do = toy::receive; }
  Thrower(const Thrower& other) : Toy(other), member(other.member) {
    may_throw("the copy constructor");
  }

  View view() const {
    may_throw("view()");
    return Toy::view();
  }

  bool operator==(const Thrower& other) const {
    may_throw("operator==");
    return Toy::operator==(other);
  }

  template <class Archive>
  void serialize(Archive& archive) {
    may_throw("serialize()");
    Toy::serialize(archive);
  }

  void may_throw(const std::string& asked) const {
    if (asked == member && received > 0) throw std::runtime_error("no such index");
  }

  std::string member;
};

/// Model in which node 1 receives one input, with an invariant that calls the node's view().
Model thrower(const std::string& member) {
  Model model = toy::toys({});
  model.make = [member](NodeId) { return make_node(Thrower(member)); };
  return model.invariant("it is looked at", [](const Snapshot& at) -> std::string {
    return at.view<Toy::View>(1)->received > 1 ? "it received too much" : "";
  });
}

/// Expects the given violation, with a trace of two starts and one input.
void expect_violation(const Model& model, const std::string& sentence) {
  const Result result = explore(model);
  EXPECT_EQ(result.end, Result::End::violation);
  EXPECT_EQ(result.violation.text, sentence);
  ASSERT_EQ(result.trace.size(), 3U);
  EXPECT_EQ(result.trace.back().kind, Event::Kind::input);
  EXPECT_EQ(result.trace_lines.size(), 3U);
}

TEST(SearchThrow, AHandlerIsNamed) {
  Model model =
      toy::toys({.on_do = [](Toy&, int, toy::Context&) { throw std::out_of_range("x"); }});
  const std::string sentence = R"(Toy of node 1 threw in Do{"number":1}: x)";
  expect_violation(model, sentence);

  const trace::Trace trace = trace_of(model, explore(model));
  EXPECT_EQ(trace.events.at(3).kind, trace::Event::Kind::fail);
  EXPECT_EQ(trace.witnesses, std::vector<std::uint64_t>{4});

  model.prefix = explore(model).trace;
  expect_violation(model, sentence);
}

TEST(SearchThrow, AMemberOfTheNodeIsNamed) {
  EXPECT_TRUE(explore(thrower("none")).exhausted());
  for (const std::string member : {"view()", "serialize()", "operator==", "the copy constructor"}) {
    expect_violation(thrower(member), member + " of Thrower threw: no such index");
  }
}

TEST(SearchThrow, CounterexampleAndTraceGoOnWithoutAView) {
  Model model = thrower("view()");
  const Result result = explore(model);
  EXPECT_EQ(result.trace_lines.back(),
            "node 1 is asked for Do{\"number\":1}\n       view() threw: no such index");
  EXPECT_EQ(trace_of(model, result).events.back().state, "");

  model.invariants.clear();
  model.inputs.push_back({1, toy::input_of(2)});
  model.goal("both are given", [states = 0](const Snapshot&) mutable { return ++states == 3; });
  EXPECT_EQ(trace_of(model, explore(model, {.until_goals = true})).events.size(), 4U);
}

TEST(SearchThrow, ACheckOfTheModelIsNamed) {
  const auto throws = [](const Snapshot& at) {
    if (at.view<Toy::View>(1)->received > 0) throw std::out_of_range("key 7");
    return false;
  };
  const auto throws_a_number = [](const Snapshot& at) {
    if (at.view<Toy::View>(1)->received > 0) throw 7;
    return "";
  };

  expect_violation(thrower("none").goal("g", throws), "the goal \"g\" threw: key 7");
  expect_violation(thrower("none").prune("p", throws), "the prune \"p\" threw: key 7");
  expect_violation(thrower("none").invariant("i", throws_a_number),
                   "the invariant \"i\" threw: an exception not derived from std::exception");
}

TEST(SearchThrow, ANodeThatCannotBeMadeIsReported) {
  Model model = toy::toys({});
  model.make = [](NodeId) -> std::unique_ptr<AnyNode> { throw std::runtime_error("no memory"); };
  const Result result = explore(model);
  EXPECT_EQ(result.violation.text, "making node 1 threw: no memory");
  EXPECT_EQ(result.trace_lines, std::vector<std::string>{"node 1 starts"});
  EXPECT_EQ(trace_of(model, result).events.back().text, result.violation.text);
}

}  // namespace
}  // namespace octet::model_checker
