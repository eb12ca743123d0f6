#include "tools/shared/replay/steps.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <sstream>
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

/// Returns the first variable on which the explanation of the failure rests, and its node.
std::optional<Selection> selection_for_failure(const trace::Trace& trace, Selection asked) {
  const explain::Run run(trace);
  for (const explain::Finding& finding : explain::findings_of(run)) {
    if (finding.event == 0 || !run.is_step(finding.event)) continue;
    const NodeId node = run.at(finding.event).node;
    if (node != asked.node.value_or(node.value)) continue;

    const auto changes = run.states_of(node, finding.event).changes_in(node, finding.event);
    if (finding.path.empty() && changes.empty()) continue;
    return Selection{.until = asked.until.value_or(run.size()),
                     .node = node.value,
                     .why = finding.path.empty() ? changes.front().field : finding.path};
  }
  return std::nullopt;
}

/// Describes a step's effect on one variable, down to the entries and fields that it has changed.
std::string describe_change(const explain::States& states, NodeId node, Number step,
                            const std::string& path, std::size_t room) {
  const auto text_after = [&](Number event) {
    const std::string_view json = value_at(states.after(node, event), path, states.layer());
    return json.empty() ? "absent" : trace::text_of(json, room);
  };
  if (states.after(node, step - 1).empty()) return fmt::format("{} is {}", path, text_after(step));

  std::vector<trace::Change> changes = states.changes_in(node, step);
  std::erase_if(changes, [&](const auto& change) { return !trace::is_within(change.field, path); });
  if (changes.empty())
    return fmt::format("{} {} -> {}", path, text_after(step - 1), text_after(step));
  return explain::fit(explain::change_phrases(changes, {.limit = room / 2}), room);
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
  }

  void write_faults() {
    for (const std::string& fault : run_.trace().plan) write("fault: ", fault);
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

  /// Shows one step in the history of a variable.
  void write_change(Number step, const explain::States& states, const std::string& path) {
    write_event(step);
    write(margin, describe_change(states, run_.at(step).node, step, path, 2 * style_.columns));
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
    if (const auto location = location_of(event, run_.trace(), style_.handlers))
      out_ << "  handler   " << *location << '\n';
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

/// Returns the steps up to `end` that change the selected variable.
explain::Numbers history_of(const explain::Run& run, const explain::States& states,
                            const Selection& selection, Number end) {
  explain::Numbers steps;
  for (Number step = 1; step <= end; ++step) {
    const NodeId node = run.at(step).node;
    if (!run.is_step(step) || node != selection.node.value_or(node.value)) continue;

    const std::string_view old = states.after(node, step - 1);
    const std::string_view now = states.after(node, step);
    if (old.data() == now.data() || now.empty()) continue;
    if (value_at(old, selection.why, states.layer()) !=
        value_at(now, selection.why, states.layer()))
      steps.push_back(step);
  }
  return steps;
}

/// Writes the latest changes of a variable that fit on the screen, and locates the last one.
void write_history(std::ostream& out, const explain::Run& run, const Selection& selection,
                   const Style& style) {
  const Number end = selection.until.value_or(run.size());
  const explain::States& states = *states_with(run, selection);
  const explain::Numbers steps = history_of(run, states, selection, end);

  std::ostringstream buffer;
  Listing listing(buffer, run, style);
  const auto take_text = [&] { return std::exchange(buffer, std::ostringstream()).str(); };

  listing.write_head();
  const std::string head = take_text() + '\n';
  if (steps.empty()) {
    out << head << printable(fmt::format("No step up to #{} sets {}.\n", end, selection.why));
    return;
  }
  listing.write_details(steps.back());
  const std::string details = take_text();

  std::size_t rows = count_rows(head + details, style.columns) + 1;  // and one for the omission
  std::vector<std::string> shown;
  for (const Number step : steps | std::views::reverse) {
    listing.write_change(step, states, selection.why);
    const std::string text = take_text();
    rows += count_rows(text, style.columns);
    if (!shown.empty() && rows > style.rows.value_or(rows)) break;
    shown.push_back(text);
  }

  out << head;
  if (const std::size_t omitted = steps.size() - shown.size(); omitted > 0)
    out << fmt::format("... {}, which --full shows ...\n", count_of(omitted, "earlier change"));
  for (const std::string& text : shown | std::views::reverse) out << text;
  out << details;
}

void write_variables(std::ostream& out, const explain::Run& run, const Selection& selection,
                     const Style& style) {
  out << wrap_text(printable(fmt::format("This run has the variables {}\n",
                                         fmt::join(variables_of(run, selection), ", "))),
                   style.columns);
}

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

  if (selection.why.empty() || selection.why == any_variable ||
      selection.why == variable_of_failure)
    return;
  const explain::Run run(trace, explain::Run::Extent::whole);
  if (states_with(run, selection) != nullptr) return;
  throw lab::UsageError(fmt::format("there is no variable {}: this run has {}", selection.why,
                                    fmt::join(variables_of(run, selection), ", ")));
}

void write_steps(std::ostream& out, const trace::Trace& trace, const Selection& selection,
                 const Style& style) {
  const explain::Run run(trace, explain::Run::Extent::whole);
  if (!selection.why.empty()) {
    std::optional<Selection> chosen = selection;
    if (selection.why == variable_of_failure) chosen = selection_for_failure(trace, selection);

    if (chosen && chosen->why != any_variable && states_with(run, *chosen) != nullptr) {
      write_history(out, run, *chosen, style);
    } else {
      write_variables(out, run, selection, style);
    }
    return;
  }

  const Number end = selection.until.value_or(run.size());
  Listing listing(out, run, style);
  listing.write_head();
  listing.write_faults();
  out << '\n';

  listing.write_events(selection, end);
  if (!selection.until) return;
  if (run.is_step(run.step_of(end))) listing.write_details(run.step_of(end));
  listing.write_states(selection, end);
}

}  // namespace octet::replay
