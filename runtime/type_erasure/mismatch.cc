#include "runtime/type_erasure/mismatch.h"

#include <cstdint>
#include <vector>

namespace octet {
namespace {

Description sends_text(NodeId from, const AnyNode& sender, std::string_view message) {
  return node_text(from, sender) + " sends " + sender.show(List::message, message).name;
}

/// Two classes can declare a message separately, as long as they could talk over TCP.
bool have_same_schema(const AnyNode& one, const AnyNode& other, std::size_t index) {
  const std::vector<std::string> ours = one.message_types();
  const std::vector<std::string> theirs = other.message_types();
  return index < ours.size() && index < theirs.size() && ours[index] == theirs[index];
}

}  // namespace

Description node_text(NodeId id, const AnyNode& node) {
  return "node " + mention(id) + " (" + std::string(node.class_name()) + ")";
}

Violation check_message(NodeId from, const AnyNode& sender, NodeId to, const AnyNode& receiver,
                        std::string_view message) {
  const TypeList ours = sender.types(List::message);
  const TypeList theirs = receiver.types(List::message);
  if (ours.empty() || theirs.empty()) return {};

  const std::size_t index = static_cast<std::uint8_t>(message.front());
  if (index < theirs.size() && *ours[index] == *theirs[index]) return {};
  if (have_same_schema(sender, receiver, index)) return {};

  const bool has_one = index < theirs.size() && *theirs[index] != typeid(Never);
  return sends_text(from, sender, message) + " to " + node_text(to, receiver) + ", which would " +
         (has_one ? "read it as its own " + name_of(*theirs[index]) : "drop it") +
         ". A message must have the same position in the Protocol::Message of both";
}

Violation unknown_receiver(NodeId from, const AnyNode& sender, NodeId to,
                           std::string_view message) {
  return sends_text(from, sender, message) + " to node " + std::to_string(to.value) +
         ", which the test never adds. If that is intended, set .allows = {.unknown_nodes = true}";
}

Violation undecodable_input(NodeId to, const AnyNode& receiver) {
  return node_text(to, receiver) +
         " can't decode an input. Encode it as a Protocol::Input, rather than as one of that "
         "variant's alternatives";
}

}  // namespace octet
