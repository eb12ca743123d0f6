#include "runtime/sim/fault.h"

#include "runtime/codec/json.h"

namespace octet::sim {
namespace {

std::string number(NodeId node) {
  return codec::id_text(node);
}

std::string node_text(NodeId id) {
  return "node " + number(id);
}

std::string time(Duration at) {
  return codec::duration_text(at);
}

std::string list(const std::vector<NodeId>& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "" : ", ") + number(node);
  return text;
}

std::string after_effects(std::int64_t count) {
  if (count == 0) return "before the 1st effect";
  const std::string status = count == 1 ? "st" : count == 2 ? "nd" : count == 3 ? "rd" : "th";
  return "after the " + std::to_string(count) + status + " effect";
}

/// A fault in words, and its end.
struct Words {
  std::string begins;
  std::string ends;
};

Words words_of(const faults::Crash& fault) {
  return {node_text(fault.node) + " crashes", "restarts"};
}
Words words_of(const faults::CrashInHandler& fault) {
  return {
      node_text(fault.node) + " crashes " + after_effects(fault.effects) + " of its next handler",
      "restarts"};
}
Words words_of(const faults::Pause& fault) {
  return {node_text(fault.node) + " pauses", "continues"};
}
Words words_of(const faults::LinkCut& fault) {
  return {"the link from " + number(fault.from) + " to " + number(fault.to) + " is cut",
          "restored"};
}
Words words_of(const faults::Partition& fault) {
  return {"nodes " + list(fault.group) + " are partitioned from the others", "reconnected"};
}
Words words_of(const faults::ClockDrift& fault) {
  return {node_text(fault.node) + "'s clock runs " + speed_text(fault.parts_per_million),
          "is right"};
}
Words words_of(const faults::ClockJump& fault) {
  return {node_text(fault.node) + "'s wall clock jumps by " + time(fault.by), "jumps back"};
}
Words words_of(const faults::SlowDisk& fault) {
  return {node_text(fault.node) + "'s disk takes " + time(fault.latency) + " for a write",
          "is quick"};
}
Words words_of(const faults::Loss&) {
  return {"is lost", ""};
}
Words words_of(const faults::Duplication&) {
  return {"is duplicated", ""};
}
Words words_of(const faults::Delay& fault) {
  return {"is delayed by " + time(fault.by), ""};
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
  const Words words = std::visit([](const auto& what) { return words_of(what); }, fault.what);
  if (const faults::Message* const message = fault.message()) {
    return (message->name.empty() ? "a message" : message->name) + " from " +
           number(message->from) + " to " + number(message->to) + ", sent at " + time(fault.at) +
           ", " + words.begins;
  }
  std::string text = words.begins + " at " + time(fault.at);
  if (fault.until > fault.at) text += " and " + words.ends + " at " + time(fault.until);
  return text;
}

std::string speed_text(std::int64_t parts_per_million) {
  const bool is_slow = parts_per_million < 0;
  return std::to_string(is_slow ? -parts_per_million : parts_per_million) + " millionths " +
         (is_slow ? "slow" : "fast");
}

}  // namespace octet::sim
