#include "runtime/sim/fault.h"

#include "runtime/codec/json.h"

namespace octet::sim {
namespace {

using codec::duration_text;
using codec::id_text;

std::string node_text(NodeId id) {
  return "node " + id_text(id);
}

std::string list(const std::vector<NodeId>& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "" : ", ") + id_text(node);
  return text;
}

std::string after_effects(std::int64_t count) {
  if (count == 0) return "before the 1st effect";
  const std::string suffix = count == 1 ? "st" : count == 2 ? "nd" : count == 3 ? "rd" : "th";
  return "after the " + std::to_string(count) + suffix + " effect";
}

/// A fault in words, and its end.
struct FaultText {
  std::string begins;
  std::string ends;
};

FaultText format_fault(const faults::Crash& fault) {
  return {node_text(fault.node) + " crashes", "restarts"};
}
FaultText format_fault(const faults::CrashInHandler& fault) {
  return {
      node_text(fault.node) + " crashes " + after_effects(fault.effects) + " of its next handler",
      "restarts"};
}
FaultText format_fault(const faults::Pause& fault) {
  return {node_text(fault.node) + " pauses", "continues"};
}
FaultText format_fault(const faults::LinkCut& fault) {
  return {"the link from " + id_text(fault.from) + " to " + id_text(fault.to) + " is cut",
          "restored"};
}
FaultText format_fault(const faults::Partition& fault) {
  return {"nodes " + list(fault.group) + " are partitioned from the others", "reconnected"};
}
FaultText format_fault(const faults::ClockDrift& fault) {
  return {node_text(fault.node) + "'s clock runs " + speed_text(fault.parts_per_million),
          "is right"};
}
FaultText format_fault(const faults::ClockJump& fault) {
  return {node_text(fault.node) + "'s wall clock jumps by " + duration_text(fault.by),
          "jumps back"};
}
FaultText format_fault(const faults::SlowDisk& fault) {
  return {node_text(fault.node) + "'s disk takes " + duration_text(fault.latency) + " for a write",
          "is quick"};
}
FaultText format_fault(const faults::Loss&) {
  return {"is lost", ""};
}
FaultText format_fault(const faults::Duplication&) {
  return {"is duplicated", ""};
}
FaultText format_fault(const faults::Delay& fault) {
  return {"is delayed by " + duration_text(fault.by), ""};
}

}  // namespace

const faults::Message* Fault::message() const {
  const auto message_of = [](const auto& kind) -> const faults::Message* {
    if constexpr (requires { kind.message; }) return &kind.message;
    return nullptr;
  };
  return std::visit(message_of, what);
}

std::string to_string(const Fault& fault) {
  const FaultText words =
      std::visit([](const auto& what) { return format_fault(what); }, fault.what);
  if (const faults::Message* const message = fault.message()) {
    return (message->name.empty() ? "a message" : message->name) + " from " +
           id_text(message->from) + " to " + id_text(message->to) + ", sent at " +
           duration_text(fault.at) + ", " + words.begins;
  }
  std::string text = words.begins + " at " + duration_text(fault.at);
  if (fault.until > fault.at) text += " and " + words.ends + " at " + duration_text(fault.until);
  return text;
}

std::string speed_text(std::int64_t parts_per_million) {
  const bool is_slow = parts_per_million < 0;
  return std::to_string(is_slow ? -parts_per_million : parts_per_million) + " millionths " +
         (is_slow ? "slow" : "fast");
}

}  // namespace octet::sim
