#pragma once

#include <map>
#include <optional>
#include <vector>

#include "testing/nemesis/nemesis.h"

namespace octet::grading {

/// Detects the moments when a fault would be most damaging, and samples messages for later replay.
class Observer {
 public:
  Observer(sim::World& world, const Nemesis& nemesis);
  Observer(const Observer&) = delete;
  Observer& operator=(const Observer&) = delete;

  /// Returns a node whose phase has changed since the last call, if any.
  std::optional<NodeId> take_phase_change();

  /// Returns the sender or receiver of a rare message sent since the last call, if any. A message
  /// is rare if its link hasn't carried that type for twice the protocol's base timeout.
  std::optional<NodeId> take_rare_message();

  /// Samples earlier messages to node `to`, giving a rare type the same chance as a heartbeat.
  std::vector<sim::Sent> old_messages(NodeId to, Random& random) const;

  /// Called when a rare message is sent. The argument holds earlier messages of the same type to
  /// the same receiver.
  std::function<void(const sim::faults::Replay&)> on_rare_message;

 private:
  struct Phase {
    std::uint64_t handled = 0;
    std::uint64_t hash = 0;
  };
  /// History of one message type on one link.
  struct Samples {
    std::uint64_t count = 0;
    Duration last{};
    sim::Sent latest = {};
    std::vector<sim::Sent> kept;
  };

  sim::faults::Replay predecessors_of(const sim::Envelope& message) const;
  void on_sent(const sim::Envelope& message, std::uint64_t id);

  sim::World& world_;
  const Nemesis& nemesis_;
  sim::Observation observation_;
  std::vector<Phase> phases_;                                // parallel to Nemesis::nodes
  std::map<NodeId, std::map<std::uint64_t, Samples>> sent_;  // by receiver, then sender and type
  std::optional<NodeId> rare_;
};

}  // namespace octet::grading
