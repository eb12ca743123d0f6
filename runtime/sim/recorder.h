#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "runtime/sim/host.h"
#include "runtime/sim/network.h"
#include "runtime/trace/content_limit.h"
#include "runtime/trace/event.h"
#include "runtime/trace/member_recorder.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::sim {

/// Identifies the handler to run and its arguments.
struct NodeEvent {
  trace::Event::Kind kind;
  std::string_view bytes = {};
  NodeId from = {};
  std::uint64_t message = 0;  // message id
};

/// Decodes the event's message, timer or input for display.
Shown shown(const AnyNode& node, const NodeEvent& event);

/// Records the trace of a run, numbering events from 1 so that later ones can refer to their cause.
/// While recording is off, the methods are no-ops and any event number returned is 0.
class Recorder {
 public:
  using Kind = trace::Event::Kind;

  Recorder(bool is_on, const Duration& now) : is_on_(is_on), now_(now) {}

  bool is_on() const { return is_on_; }
  void turn_on() { is_on_ = true; }
  void turn_off() { is_on_ = false; }
  const trace::Events& events() const { return events_; }

  void note(std::string_view text);

  // Clients.
  std::uint64_t call(trace::ClientId client, NodeId target, std::uint64_t operation, Shown what);
  void result(trace::ClientId client, std::uint64_t operation, trace::Outcome outcome,
              std::string result);

  // Handlers and their outcomes.
  std::uint64_t handler(const Host& host, const NodeEvent& event);
  /// Returns where to store the handler's printed text, or null if `handler` is 0. The pointer is
  /// valid until the next event is recorded.
  std::string* printed_by(std::uint64_t handler);
  void returned(std::uint64_t handler, const AnyNode& node);
  void add_members(std::uint64_t handler, const AnyNode& node);
  void refused(std::uint64_t handler);

  // Effects and messages.
  std::uint64_t effect(Kind kind, const Host& host, List list, const AnyEffect& effect);
  void send(const Host& host, const Envelope& message, std::uint64_t id);
  void duplicate(const Envelope& message, std::uint64_t id);
  void loss(const Envelope& message, std::uint64_t id, std::string_view why);
  void lost_in_crash(const Host& host, const Host::Deferred& event);

  void fault(Kind kind, NodeId node, NodeId peer = {}, std::string text = {});

  std::uint64_t cause = 0;  // default cause of new events, or 0
  /// Event number of the output that a listener is handling. It becomes the cause of any call or
  /// result that the listener records.
  std::uint64_t current_output = 0;

 private:
  std::uint64_t add(trace::Event event);

  bool is_on_;
  const Duration& now_;
  trace::Events events_;
  trace::MemberRecorder members_;
  trace::ContentLimit content_limit_;
};

}  // namespace octet::sim
