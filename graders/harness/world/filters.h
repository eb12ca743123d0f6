#pragma once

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

inline bool every_message(const sim::Envelope&) {
  return true;
}

}  // namespace octet::grading
