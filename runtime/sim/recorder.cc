#include "runtime/sim/recorder.h"

#include <utility>

#include "runtime/codec/json.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"

namespace octet::sim {
namespace {

/// Formats a timer's delay, as in "due in 300ms to 600ms".
std::string due_text(const AnyEffect& timer) {
  const std::string maximum = timer.max > timer.min ? " to " + codec::duration_text(timer.max) : "";
  return "due in " + codec::duration_text(timer.min) + maximum;
}

}  // namespace

Shown shown(const AnyNode& node, const NodeEvent& event) {
  using Kind = trace::Event::Kind;
  if (event.kind == Kind::start) return {};
  const List list = event.kind == Kind::deliver ? List::message
                    : event.kind == Kind::fire  ? List::timer
                                                : List::input;
  try {
    return node.show(list, event.bytes);
  } catch (const DecodeError& error) {
    return {.name = "undecodable bytes", .json = {}};
  }
}

std::uint64_t Recorder::add(trace::Event event) {
  if (!is_on_) return 0;
  event.at = now_;
  if (event.cause == 0) event.cause = cause;
  events_.push_back(std::move(event));
  return events_.size();
}

void Recorder::note(std::string_view text) {
  add({.kind = Kind::note, .text = printable(text)});
}

std::uint64_t Recorder::call(trace::ClientId client, NodeId target, std::uint64_t operation,
                             Shown what) {
  return add({.kind = Kind::call,
              .node = client.value,
              .peer = target,
              .id = operation,
              .cause = current_output,
              .name = std::move(what.name),
              .json = std::move(what.json)});
}

void Recorder::result(trace::ClientId client, std::uint64_t operation, trace::Outcome outcome,
                      std::string result) {
  add({.kind = Kind::result,
       .node = client.value,
       .id = operation,
       .cause = current_output,
       .name = std::string(name_of(outcome)),
       .json = std::move(result)});
}

std::uint64_t Recorder::handler(const Host& host, const NodeEvent& event) {
  if (!is_on_) return 0;
  content_limit_.apply(events_);  // the previous handler's events are complete by now

  Shown what = shown(*host.node, event);
  const bool is_new_twin = event.kind == Kind::start && host.id() != host.address();
  return add({.kind = event.kind,
              .node = host.address(),
              .peer = is_new_twin ? host.id() : event.from,
              .id = event.message,
              .name = std::move(what.name),
              .json = std::move(what.json),
              .text = is_new_twin ? "a twin of node " + std::to_string(host.id().value) : ""});
}

std::string* Recorder::printed_by(std::uint64_t handler) {
  return handler > 0 ? &events_[handler - 1].printed : nullptr;
}

void Recorder::returned(std::uint64_t handler, const AnyNode& node) {
  if (handler > 0) events_[handler - 1].state = node.view_json();
}

void Recorder::add_members(std::uint64_t handler, const AnyNode& node) {
  if (handler > 0) members_.add(events_, handler, node);
}

void Recorder::refused(std::uint64_t handler) {
  if (handler > 0) events_[handler - 1].kind = Kind::undecodable;
}

std::uint64_t Recorder::effect(Kind kind, const Host& host, List list, const AnyEffect& effect) {
  if (!is_on_) return 0;
  if (effect.kind == AnyEffect::Kind::compact) {
    return add({.kind = kind,
                .node = host.address(),
                .name = "compact",
                .text = "to " + count_of(effect.records.size(), "record")});
  }
  Shown what = host.node->show(list, effect.bytes);
  return add({.kind = kind,
              .node = host.address(),
              .name = std::move(what.name),
              .json = std::move(what.json),
              .text = kind == Kind::set_timer ? due_text(effect) : ""});
}

void Recorder::send(const Host& host, const Envelope& message, std::uint64_t id) {
  if (!is_on_) return;
  Shown what = host.node->show(List::message, message.bytes);
  add({.kind = Kind::send,
       .node = message.from,
       .peer = message.to,
       .id = id,
       .name = std::move(what.name),
       .json = std::move(what.json)});
}

void Recorder::duplicate(const Envelope& message, std::uint64_t id) {
  add({.kind = Kind::duplicate, .node = message.from, .peer = message.to, .id = id});
}

/// Omits the message content, which the send event already contains.
void Recorder::loss(const Envelope& message, std::uint64_t id, std::string_view why) {
  if (!is_on_) return;
  add({.kind = Kind::lose,
       .node = message.from,
       .peer = message.to,
       .id = id,
       .text = std::string(why)});
}

/// Records the loss of a message deferred at a paused node, ignoring other deferred events.
void Recorder::lost_in_crash(const Host& host, const Host::Deferred& event) {
  if (event.message == 0) return;
  loss({event.from, host.address(), {}}, event.message, "the receiver crashed before it took it");
}

void Recorder::fault(Kind kind, NodeId node, NodeId peer, std::string text) {
  add({.kind = kind, .node = node, .peer = peer, .text = std::move(text)});
}

}  // namespace octet::sim
