#pragma once

#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/sim/world.h"
#include "runtime/tests/conformance/observation.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::conformance {

class SimulatorDriver : public Rules {
 public:
  SimulatorDriver() {
    for (const NodeId id : nodes_) world_.add(id, [] { return make_node(ScriptedNode()); });
    world_.always("the rules", [this] { return broken_rule(observe()); });
  }

  void input(NodeId id, const std::vector<Step>& steps) {
    world_.input(id, Protocol::Input(Script{steps}));
    check_rules();
  }
  void send_garbage(NodeId id) { world_.input_bytes(id, "\x01rubbish"); }
  void crash(NodeId id) { world_.crash(id); }
  void restart(NodeId id) {
    world_.restart(id);
    check_rules();
  }

  testing::AssertionResult reaches(NodeId id, const Strings& outputs) {
    world_.run_until([&] { return observe().outputs[id].size() >= outputs.size(); },
                     std::chrono::hours(1));
    check_rules();
    if (!world_.failure().empty()) return testing::AssertionFailure() << world_.failure();
    if (observe().outputs[id] == outputs) return testing::AssertionSuccess();
    return testing::AssertionFailure()
           << "it emitted " << testing::PrintToString(observe().outputs[id]);
  }

 private:
  /// Required after direct calls, since the simulator checks invariants only after queued events.
  void check_rules() {
    const std::string broken = broken_rule(observe());
    if (!broken.empty()) world_.fail("the rules", broken);
  }

  Observation observe() const {
    Observation observation;
    for (const NodeId id : nodes_) {
      observation.outputs[id] = texts(world_.outputs<Protocol::Output>(id));
      observation.disks[id] = texts(decoded<Protocol::Record>(world_.durable_records(id)));
    }
    return observation;
  }

  std::vector<NodeId> nodes_ = {1, 2};
  /// Making the disk slower than the network exposes any message sent before its record is durable.
  sim::World world_{
      1, {.disk_latency = std::chrono::milliseconds(20), .allows = {.foreign_types = true}}};
};

}  // namespace octet::conformance
