#pragma once

#include <string>
#include <vector>

#include "runtime/trace/fields.h"
#include "viewer/explain/explain.h"

namespace octet::explain {

/// The values that the run's violation quotes, in JSON.
std::vector<std::string> quoted_values(const trace::Trace& trace);

/// Formats a time as in "6.093 s".
std::string time_text(Duration time);

/// Describes an event without its contents, as in "node 4 gets Vote from 9".
std::string action_of(const trace::Event& event);

/// Returns the command that stops gdb in the step whose number is appended, or "" if there is none.
std::string debugger_command(const trace::Trace& trace);

/// Puts a run into words. Every sentence states only what the trace has.
class Narrator {
 public:
  enum class Detail {
    brief,  // a step takes about three rows of 80 columns
    whole   // messages and changes are abbreviated only if they would take a page
  };

  explicit Narrator(const Run& run, Detail detail = Detail::brief);

  /// Describes an event and, on further lines, what its handler did.
  std::string describe(const Finding& finding) const;

  /// Lists how a step changes its node, as in "followers_[4].next 2 -> 1". Changes in `path` lead.
  std::string describe_changes(Number step, const std::string& path = {}) const;

  // These are about the end of the run, and return "" if there is nothing to say.
  std::string describe_end_of(NodeId node) const;
  std::string describe_timers_of(NodeId node) const;
  std::string describe_faults_at_end() const;
  std::string describe_logs(const std::vector<NodeId>& nodes) const;

 private:
  std::string describe_arrival(const Finding& finding) const;
  std::string describe_effects(Number step, Number detailed) const;
  std::string describe_prints(const trace::Event& step) const;
  std::string with_fields(const std::string& action, const trace::Event& event) const;
  std::size_t room(std::size_t brief) const;

  const Run& run_;
  Detail detail_;
  trace::Focus focus_;
};

}  // namespace octet::explain
