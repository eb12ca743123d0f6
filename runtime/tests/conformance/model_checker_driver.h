#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/model_checker/explore.h"
#include "runtime/tests/conformance/observation.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::conformance {

/// Since the model checker has no single run, reaches() checks two things: that some order of
/// events produces the expected outputs, and that no order violates a rule. The second check starts
/// where the previous reaches() ended, and allows one extra crash at any point.
///
/// Garbage is sent as an input, because the model checker carries only well-formed messages.
class ModelCheckerDriver : public Rules {
 public:
  ModelCheckerDriver() {
    model_.nodes = {1, 2};
    model_.allows.foreign_types = true;
    model_.make = [](NodeId) { return make_node(ScriptedNode()); };
    for (const NodeId id : model_.nodes) run_.push_back({.kind = Kind::start, .node = id});
    reached_ = run_;
  }

  void input(NodeId id, const std::vector<Step>& steps) {
    const auto choices = std::ranges::count(steps, Step::Kind::choose, &Step::kind);
    add_input(id, encode(Protocol::Input(Script{steps})), static_cast<std::size_t>(choices));
  }
  void send_garbage(NodeId id) { add_input(id, "\x01rubbish", 0); }
  void crash(NodeId id) {
    run_.push_back({.kind = Kind::crash, .node = id});
    ++model_.max_crashes;
  }
  void restart(NodeId id) { run_.push_back({.kind = Kind::restart, .node = id}); }

  testing::AssertionResult reaches(NodeId id, const Strings& outputs) {
    const model_checker::Result everything = explore_from_reached();
    if (!everything.exhausted()) return testing::AssertionFailure() << everything.report();

    model_checker::Model model = model_;
    model.prefix = run_;
    model.goal("it is told", [&](const model_checker::Snapshot& at) {
      return texts(at.outputs<Protocol::Output>(id)) == outputs;
    });
    const model_checker::Result result = explore(model, {.until_goals = true});
    if (!result.reached("it is told")) return testing::AssertionFailure() << result.report();
    reached_ = run_ = result.trace;
    return testing::AssertionSuccess();
  }

 private:
  using Kind = model_checker::Event::Kind;

  void add_input(NodeId id, const Bytes& bytes, std::size_t choices) {
    model_.inputs.push_back({id, bytes});
    run_.push_back({.kind = Kind::input,
                    .node = id,
                    .bytes = bytes,
                    .choices = std::vector<std::uint64_t>(choices)});
  }

  model_checker::Result explore_from_reached() const {
    model_checker::Model model = model_;
    model.prefix = reached_;
    ++model.max_crashes;
    model.invariant("the rules", [this](const model_checker::Snapshot& at) {
      Observation observation;
      for (const NodeId id : at.nodes()) {
        observation.outputs[id] = texts(at.outputs<Protocol::Output>(id));
        observation.disks[id] = texts(at.records<Protocol::Record>(id));
      }
      return broken_rule(observation);
    });
    return explore(model);
  }

  model_checker::Model model_;
  std::vector<model_checker::Event> run_;      // all of the test's events so far
  std::vector<model_checker::Event> reached_;  // run_ as of the last reaches()
};

}  // namespace octet::conformance
