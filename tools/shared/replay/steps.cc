#include "tools/shared/replay/steps.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "runtime/codec/json.h"
#include "runtime/terminal/screen.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/text.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/replay/repetition.h"
#include "viewer/explain/narrator.h"

namespace octet::replay {
namespace {

constexpr std::string_view any_variable = "?";  // asks for a list of them

using explain::Kind;
using explain::Number;

/// Returns the members if any selected node ever has the variable, or else the views, or null.
const explain::States* states_with(const explain::Run& run, const Selection& selection) {
  for (const explain::States* const states : {&run.members(), &run.views()}) {
    for (const NodeId node : run.trace().nodes) {
      if (node != selection.node.value_or(node.value)) continue;
      if (states->last_change(node, selection.why, run.size() + 1) > 0) return states;
      if (!value_at(states->after(node, run.size()), selection.why, states->layer()).empty())
        return states;
    }
  }
  return nullptr;
}

std::set<std::string> variables_of(const explain::Run& run, const Selection& selection) {
  std::set<std::string> names;
  for (const NodeId node : run.trace().nodes) {
    if (node != selection.node.value_or(node.value)) continue;
    const std::string_view state = run.states_of(node, run.size()).after(node, run.size());
    for (const trace::Change& each : trace::changes("", state)) names.insert(each.field);
  }
  return names;
}

class Listing {
 public:
  Listing(std::ostream& out, const explain::Run& run, const Style& style)
      : out_(out), run_(run), style_(style), narrator_(run) {}

  void write_head() {
    const trace::Trace& trace = run_.trace();
    write("", fmt::format("{}, {}{}", trace.title, trace::seed_text(trace),
                          count_of(trace.events.size(), "event")));
    out_ << wrap_text(trace.violation.empty() ? "no property was violated\n"
                                              : "VIOLATED: " + trace.violation + "\n",
                      style_.columns);
    for (const std::string& fault : trace.plan) write("fault: ", fault);
    out_ << '\n';
  }

  void write_events(const Selection& selection, Number end) {
    std::vector<bool> folded(run_.size() + 1);
    if (!run_.is_minimal() && !selection.until && !selection.node) folded = repeated_events(run_);

    std::size_t skipped = 0;
    for (Number number = 1; number <= end; ++number) {
      const trace::Event& event = run_.at(number);
      if (selection.node && (event.is_client_event() || event.node != *selection.node)) continue;
      if (folded[number]) {
        ++skipped;
        continue;
      }

      write_fold(std::exchange(skipped, 0));
      write_event(number);
      if (!event.state.empty()) write_changes(number);
      for (const std::string& line : lines_printed_in(event)) write(margin, "| " + line);
    }
    write_fold(skipped);
  }

  /// Lists the steps that change a variable, and returns the last one, or 0.
  Number write_history(const Selection& selection, Number end) {
    const explain::States& states = *states_with(run_, selection);
    Number last = 0;
    for (Number step = 1; step <= end; ++step) {
      const NodeId node = run_.at(step).node;
      if (!run_.is_step(step) || node != selection.node.value_or(node.value)) continue;

      const std::string_view old = states.after(node, step - 1);
      const std::string_view now = states.after(node, step);
      if (old.data() == now.data() || now.empty()) continue;
      const std::string_view before = value_at(old, selection.why, states.layer());
      const std::string_view after = value_at(now, selection.why, states.layer());
      if (before == after) continue;

      write_event(last = step);
      write(margin, describe_change(selection.why, old.empty(), before, after));
    }

    if (last == 0) write("", fmt::format("No step up to #{} sets {}.", end, selection.why));
    return last;
  }

  /// Shows a step's whole message, and the ways to continue from it.
  void write_details(Number step) {
    const trace::Event& event = run_.at(step);
    out_ << '\n';
    write("", fmt::format("step {}: {}", step, explain::action_of(event)));
    write("  contents  ", trace::fields_of(event.json, SIZE_MAX));

    if (const Number cause = run_.step_of(run_.trigger_of(step)); cause > 0) {
      write(event.kind == Kind::fire ? "  set in    " : "  sent in   ",
            fmt::format("step {}: {}", cause, explain::action_of(run_.at(cause))));
    }

    // Neither a path nor a command survives being wrapped.
    const auto handler = style_.handlers.find(event.kind == Kind::start ? "start" : event.name);
    if (handler != style_.handlers.end()) out_ << "  handler   " << handler->second << '\n';
    if (const std::string gdb = explain::debugger_command(run_.trace()); !gdb.empty())
      out_ << "  debug     " << gdb << step << '\n';
  }

  void write_states(const Selection& selection, Number end) {
    out_ << fmt::format("\nafter event {}:\n", end);
    for (const NodeId node : run_.trace().nodes) {
      const std::string label = "node " + codec::id_text(node) + ": ";
      const Number last = run_.find_last(end + 1, [&](const trace::Event& event) {
        return event.node == node && (event.kind == Kind::crash || event.kind <= Kind::input);
      });
      if (last == 0 || run_.at(last).kind == Kind::crash) {
        write(label, last == 0 ? "has not run yet" : "is down");
        continue;
      }

      write(label, std::string(run_.views().after(node, end)));
      if (node != selection.node.value_or(node.value)) continue;
      for (const trace::Change& member : trace::changes("", run_.members().after(node, end))) {
        write("  " + member.field + " ", trace::text_of(member.after, 20 * style_.columns));
      }
    }
  }

 private:
  static constexpr const char* margin = "                   ";

  /// Indents an effect below its handler, or refers back to the handler if another came between.
  void write_event(Number number) {
    const trace::Event& event = run_.at(number);
    const bool is_effect = !run_.is_step(number) && event.cause > 0;
    if (run_.is_step(number)) handler_ = number;

    std::string text = explain::action_of(event);
    const std::string fields = trace::fields_of(event.json, 3 * style_.columns);
    if (!fields.empty()) text += ": " + fields;
    if (is_effect && event.cause != handler_) text += fmt::format(" (by #{})", event.cause);

    const bool is_witness = std::ranges::contains(run_.trace().witnesses, number);
    write(fmt::format("{:>4}{} {:7.3f} s  {}", number, is_witness ? '*' : ' ',
                      std::chrono::duration<double>(event.at).count(), is_effect ? "  " : ""),
          text);
  }

  void write_changes(Number step) {
    const NodeId node = run_.at(step).node;
    const bool is_first = run_.views().after(node, step - 1).empty();
    write(margin, is_first ? trace::fields_of(run_.states_of(node, step).after(node, step),
                                              3 * style_.columns)
                           : narrator_.describe_changes(step));
  }

  std::string describe_change(const std::string& path, bool is_first, std::string_view before,
                              std::string_view after) const {
    const auto text = [&](std::string_view json) {
      return json.empty() ? "absent" : trace::text_of(json, 2 * style_.columns);
    };
    if (is_first) return fmt::format("{} is {}", path, text(after));
    return fmt::format("{} {} -> {}", path, text(before), text(after));
  }

  void write_fold(std::size_t events) {
    if (events > 0)
      write(margin, "... " + count_of(events, "similar event") + " without a change ...");
  }

  void write(const std::string& label, const std::string& text) {
    if (text.empty()) return;
    const std::size_t indent = std::min<std::size_t>(label.size(), style_.columns / 3) + 4;
    for (const std::string& row : wrap_line(printable(label + text), style_.columns, indent))
      out_ << row << '\n';
  }

  std::ostream& out_;
  const explain::Run& run_;
  const Style& style_;
  explain::Narrator narrator_;
  Number handler_ = 0;  // the last one written
};

}  // namespace

void check(const trace::Trace& trace, const Selection& selection) {
  if (selection.until && (*selection.until == 0 || *selection.until > trace.events.size())) {
    throw lab::UsageError(fmt::format("there is no event {}: this run has events 1 to {}",
                                      *selection.until, trace.events.size()));
  }
  if (selection.node && !std::ranges::contains(trace.nodes, NodeId(*selection.node))) {
    std::vector<std::string> ids;
    for (const NodeId node : trace.nodes) ids.push_back(codec::id_text(node));
    throw lab::UsageError(fmt::format("there is no node {}: this run has nodes {}",
                                      codec::id_text(*selection.node), fmt::join(ids, ", ")));
  }

  if (selection.why.empty() || selection.why == any_variable) return;
  const explain::Run run(trace, explain::Run::Extent::whole);
  if (states_with(run, selection) != nullptr) return;
  throw lab::UsageError(fmt::format("there is no variable {}: this run has {}", selection.why,
                                    fmt::join(variables_of(run, selection), ", ")));
}

void write_steps(std::ostream& out, const trace::Trace& trace, const Selection& selection,
                 const Style& style) {
  const explain::Run run(trace, explain::Run::Extent::whole);
  if (selection.why == any_variable) {
    out << wrap_text(printable(fmt::format("This run has the variables {}\n",
                                           fmt::join(variables_of(run, selection), ", "))),
                     style.columns);
    return;
  }

  const Number end = selection.until.value_or(run.size());
  Listing listing(out, run, style);
  listing.write_head();

  if (!selection.why.empty()) {
    if (const Number last = listing.write_history(selection, end)) listing.write_details(last);
    return;
  }

  listing.write_events(selection, end);
  if (!selection.until) return;
  if (run.is_step(run.step_of(end))) listing.write_details(run.step_of(end));
  listing.write_states(selection, end);
}

}  // namespace octet::replay
