#pragma once

#include <map>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "runtime/trace/trace.h"
#include "viewer/explain/states.h"

namespace octet::explain {

using Kind = trace::Event::Kind;

/// Groups repeated steps by their node, kind of event, type of message or timer, and sender.
using StepType = std::tuple<NodeId, Kind, std::string_view, NodeId>;

inline StepType step_type_of(const trace::Event& step) {
  return {step.node, step.kind, step.name, step.peer};
}

/// Whether a long trace has replaced the event's content by a notice
/// (runtime/trace/content_limit.h).
inline bool lacks_content(const trace::Event& event) {
  return event.json.starts_with("\"left out");
}

/// The dependencies between the events of a trace, which must outlive this object. The trace can
/// come from anywhere, so we ignore any reference to an event that doesn't exist.
class Run {
 public:
  /// Which events to consider. `up_to_failure` keeps only those that can have caused a failure:
  /// none of a run that has passed, and none that follow the failed check.
  enum class Extent { up_to_failure, whole };

  explicit Run(const trace::Trace& trace, Extent extent = Extent::up_to_failure);

  const trace::Trace& trace() const { return trace_; }
  const trace::Event& at(Number event) const { return events_[event - 1]; }
  Number size() const { return events_.size(); }

  const States& views() const { return views_; }
  const States& members() const { return members_; }

  /// The node's members if they are known at this event, and otherwise its views.
  const States& states_of(NodeId node, Number event) const;
  bool changes_state(Number step) const;

  bool is_step(Number event) const { return at(event).kind <= Kind::input; }
  bool is_restart(Number event) const;

  /// Whether the run has been cut down to the steps that its failure needs.
  bool is_minimal() const { return trace_.world == "playback" || trace_.world == "search"; }

  /// Returns the step of which this event is an effect, the input of a call, or the event itself.
  Number step_of(Number event) const;
  const Numbers& effects_of(Number step) const { return effects_[step]; }

  /// Returns the event that sent a step's message or set its timer, or 0.
  Number trigger_of(Number step) const { return triggers_[step]; }
  const Numbers& deliveries_of(Number send) const { return deliveries_[send]; }
  bool is_lost(Number send) const { return is_dropped_[send] && deliveries_[send].empty(); }

  /// Returns the step in which an identical message or input first reached the same node, or 0.
  Number original_of(Number step) const;

  /// The values that the violation quotes, in JSON.
  std::vector<std::string> quoted_values() const;

  /// Returns the paths of a few map entries that a node has after `event`, by their keys in JSON.
  /// A key with several parts matches if all of them are among `keys`.
  std::vector<std::string> entries_with_keys(NodeId node, Number event,
                                             const std::vector<std::string>& keys) const;

  /// Returns those whose key is the step's sender, or a value in its message, timer or input.
  std::vector<std::string> entries_addressed_by(Number step) const;

  /// The calls without a result, oldest first.
  Numbers open_calls() const;

  /// The `set_timer` events of the node's timers that are still running at the end.
  Numbers pending_timers(NodeId node) const;

  /// Returns the crash or pause that is still in effect for the node at the end, or 0.
  Number outage_of(NodeId node) const;

  /// Returns the last event before `end` for which `matches` holds, or 0.
  template <class Predicate>
  Number find_last(Number end, const Predicate& matches) const {
    for (Number next = end; next > 1; --next) {
      if (matches(at(next - 1))) return next - 1;
    }
    return 0;
  }

 private:
  using Timers = std::map<std::pair<std::string_view, std::string_view>, Number>;

  void link_messages();
  void link_timers();

  const trace::Trace& trace_;
  std::span<const trace::Event> events_;
  States views_;
  States members_;

  // These are indexed by the number of an event.
  std::vector<Numbers> effects_;
  std::vector<Numbers> deliveries_;
  std::vector<bool> is_dropped_;
  Numbers triggers_;

  std::map<NodeId, Timers> pending_timers_;
};

}  // namespace octet::explain
