#include "runtime/sim/fault.h"

#include "runtime/codec/json.h"
#include "runtime/text/count_of.h"

namespace octet::sim {
namespace {

using codec::duration_text;
using codec::id_text;

std::string rounded_text(Duration time) {
  return duration_text(std::chrono::round<std::chrono::milliseconds>(time));
}

std::string node_text(NodeId id) {
  return "node " + id_text(id);
}

std::string nodes_text(const std::vector<NodeId>& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "" : ", ") + id_text(node);
  return (nodes.size() == 1 ? "node " : "nodes ") + text;
}

std::string links_text(const std::vector<NodeId>& from, const std::vector<NodeId>& to) {
  if (from == to) return "the links between " + nodes_text(from);
  return "the links from " + nodes_text(from) + " to " + nodes_text(to);
}

std::string after_effects(std::int64_t count) {
  if (count == 0) return "before the 1st effect";
  const std::string suffix = count == 1 ? "st" : count == 2 ? "nd" : count == 3 ? "rd" : "th";
  return "after the " + std::to_string(count) + suffix + " effect";
}

/// Phrases describing the onset of a fault and the recovery.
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
FaultText format_fault(const faults::CrashBeforeWrite& fault) {
  return {node_text(fault.node) + " is set to crash just before a write", "runs normally"};
}
FaultText format_fault(const faults::Pause& fault) {
  return {node_text(fault.node) + " pauses", "continues"};
}
FaultText format_fault(const faults::Partition& fault) {
  const std::string group = nodes_text(fault.group);
  const std::string others = fault.others ? nodes_text(*fault.others) : "the others";
  if (fault.is_one_way)
    return {"the links from " + group + " to " + others + " are cut", "restored"};
  return {group + (fault.group.size() == 1 ? " is" : " are") + " partitioned from " + others,
          "reconnected"};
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
FaultText format_fault(const faults::FaultyLinks& fault) {
  using enum faults::FaultyLinks::Effect;
  const bool is_all = fault.percent == 100;
  std::string messages =
      is_all ? "all messages" : std::to_string(fault.percent) + " % of the messages";
  if (fault.is_by_type) messages = "some types of messages";

  const std::string by = (is_all ? "" : "up to ") + duration_text(fault.by);
  const std::string begin = links_text(fault.from, fault.to) + " begin to ";
  if (fault.effect == lose) return {begin + "lose " + messages, "stop"};
  if (fault.effect == delay) return {begin + "delay " + messages + " by " + by, "stop"};
  return {begin + "repeat " + messages + " after " + by, "stop"};
}
FaultText format_fault(const faults::Replay& fault) {
  return {node_text(fault.node) + " receives " + count_of(fault.messages.size(), "old message") +
              " again",
          ""};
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

  std::string text = words.begins + " at " + rounded_text(fault.at);
  if (fault.until > fault.at) text += " and " + words.ends + " at " + rounded_text(fault.until);
  if (fault.until == fault.at && fault.number != 0 && !words.ends.empty())
    text += " and " + words.ends + " at once";
  return text;
}

std::string speed_text(std::int64_t parts_per_million) {
  const bool is_slow = parts_per_million < 0;
  return std::to_string(is_slow ? -parts_per_million : parts_per_million) + " millionths " +
         (is_slow ? "slow" : "fast");
}

}  // namespace octet::sim
