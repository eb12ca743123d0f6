#pragma once

#include <concepts>
#include <optional>

#include "runtime/sim/world.h"

/// Filters for World::drop(), delay() and duplicate().
namespace octet::grading {

inline sim::Filter sent_by(NodeId node) {
  return [=](const sim::Envelope& message) { return message.from == node; };
}

inline sim::Filter sent_to(NodeId node) {
  return [=](const sim::Envelope& message) { return message.to == node; };
}

inline sim::Filter sent_from_to(NodeId from, NodeId to) {
  return [=](const sim::Envelope& message) { return message.from == from && message.to == to; };
}

/// Matches the messages of one type, or just those that satisfy a condition:
///
///     world.drop(messages<Append>([](const Append& append) { return append.index > 3; }));
///
/// A filter of your own can combine Envelope::as() with the message's ends.
template <class Message>
sim::Filter messages(std::predicate<const Message&> auto condition) {
  return [=](const sim::Envelope& envelope) {
    const std::optional<Message> message = envelope.as<Message>();
    return message && condition(*message);
  };
}

template <class Message>
sim::Filter messages() {
  return messages<Message>([](const Message&) { return true; });
}

inline bool every_message(const sim::Envelope&) {
  return true;
}

}  // namespace octet::grading
