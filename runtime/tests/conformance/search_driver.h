#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/erase/erased_node.h"
#include "runtime/search/search.h"
#include "runtime/tests/conformance/sight.h"

namespace octet::conformance {

/// A search has no single run, so a test asks it two things. Can some order of the open events lead
/// to the state that the test waits for? And can anything forbidden happen since the last such
/// state, in any order of the events, and with one more crash between any two effects?
///
/// The search has no invalid messages, because nodes send only messages of their protocol. Other
/// bytes can arrive only over TCP. Inputs can be invalid.
class SearchDriver : public Rules {
 public:
  SearchDriver() {
    model_.nodes = {1, 2};
    model_.make = [](NodeId) { return make_node(Puppet()); };
    for (const NodeId id : model_.nodes) run_.push_back({.kind = Kind::start, .node = id});
    arrived_ = run_;
  }

  void input(NodeId id, const std::vector<Step>& steps) {
    const auto choices = std::ranges::count(steps, Step::Kind::choose, &Step::kind);
    give(id, encode(Protocol::Input(Script{steps})), static_cast<std::size_t>(choices));
  }
  void rubbish(NodeId id) { give(id, "\x01rubbish", 0); }
  void crash(NodeId id) {
    run_.push_back({.kind = Kind::crash, .node = id});
    ++model_.max_crashes;
  }
  void restart(NodeId id) { run_.push_back({.kind = Kind::restart, .node = id}); }

  testing::AssertionResult reaches(NodeId id, const Strings& told) {
    const search::Result everything = explore_since_arrival();
    if (!everything.exhausted()) return testing::AssertionFailure() << everything.story();
    search::Model model = model_;
    model.opening = run_;
    model.goal("it is told", [&](const search::Snapshot& at) {
      return texts(at.outputs<Protocol::Output>(id)) == told;
    });
    const search::Result result = explore(model, {.until_goals = true});
    if (!result.reached("it is told")) return testing::AssertionFailure() << result.story();
    arrived_ = run_ = result.trace;
    return testing::AssertionSuccess();
  }

 private:
  using Kind = search::Event::Kind;

  void give(NodeId id, const Bytes& bytes, std::size_t choices) {
    model_.inputs.push_back({id, bytes});
    run_.push_back({.kind = Kind::input,
                    .node = id,
                    .bytes = bytes,
                    .choices = std::vector<std::uint64_t>(choices)});
  }

  search::Result explore_since_arrival() const {
    search::Model model = model_;
    model.opening = arrived_;
    ++model.max_crashes;
    model.invariant("the rules", [this](const search::Snapshot& at) {
      Sight sight;
      for (const NodeId id : at.nodes()) {
        sight.told[id] = texts(at.outputs<Protocol::Output>(id));
        sight.disks[id] = texts(at.records<Protocol::Record>(id));
      }
      return broken_rule(sight);
    });
    return explore(model);
  }

  search::Model model_;
  std::vector<search::Event> run_;      // what the test has done
  std::vector<search::Event> arrived_;  // as far as it was when it last arrived
};

}  // namespace octet::conformance
