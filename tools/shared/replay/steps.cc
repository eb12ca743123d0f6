#include "tools/shared/replay/steps.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "runtime/codec/json.h"
#include "runtime/contains.h"
#include "runtime/terminal/screen.h"
#include "runtime/text/count_of.h"
#include "runtime/trace/clues.h"
#include "runtime/trace/fields.h"
#include "runtime/trace/idle.h"
#include "runtime/trace/text.h"
#include "tools/shared/console/errors.h"

namespace octet::replay {
namespace {

class Listing {
 public:
  Listing(std::ostream& out, const trace::Trace& trace, std::size_t columns)
      : out_(out), trace_(trace), columns_(columns), before_(states_before(trace)) {}

  void write_head() {
    write("", fmt::format("{}, seed {}, {}", trace_.title, trace_.seed,
                          count_of(trace_.events.size(), "event")));
    out_ << wrap_text(trace_.violation.empty() ? "no property was violated\n"
                                               : "VIOLATED: " + trace_.violation + "\n",
                      columns_);
    for (const std::string& fault : trace_.plan) write("fault: ", fault);
    out_ << '\n';
  }

  /// Indents an effect below its handler, or refers back to the handler if another came between.
  void write_event(std::uint64_t number) {
    const trace::Event& event = trace_.events[number - 1];
    const bool is_handler = event.kind <= trace::Event::Kind::input;
    const bool is_effect = !is_handler && event.cause > 0;
    if (is_handler) handler_ = number;

    std::string text = action_of(event);
    const std::string fields = trace::fields_of(event.json, 3 * columns_);
    if (!fields.empty()) text += ": " + fields;
    if (is_effect && event.cause != handler_) text += fmt::format(" (by #{})", event.cause);

    const bool is_witness = contains(trace_.witnesses, number);
    write(fmt::format("{:>4}{} {:7.3f} s  {}", number, is_witness ? '*' : ' ',
                      std::chrono::duration<double>(event.at).count(), is_effect ? "  " : ""),
          text);

    if (!event.state.empty()) {
      const std::string* const before = before_[number - 1];
      write(margin, before != nullptr ? trace::changed_fields(*before, event.state)
                                      : trace::fields_of(event.state, 3 * columns_));
    }
    for (const std::string& line : lines_printed_in(event)) write(margin, "| " + line);
  }

  void write_fold(std::size_t events) {
    if (events > 0)
      write(margin, "... " + count_of(events, "similar event") + " without a change ...");
  }

  void write_states(std::uint64_t end) {
    std::map<NodeId, std::string> states;  // of the nodes that are up
    for (const trace::Event& event : std::span(trace_.events).first(end)) {
      if (event.kind == trace::Event::Kind::crash) states.erase(event.node);
      if (!event.state.empty()) states[event.node] = event.state;
    }

    out_ << fmt::format("\nafter event {}:\n", end);
    for (const NodeId node : trace_.nodes)
      write("node " + codec::id_text(node) + ": ",
            states.contains(node) ? states[node] : "is down");
  }

 private:
  static constexpr const char* margin = "                   ";

  void write(const std::string& label, const std::string& text) {
    if (text.empty()) return;
    for (const std::string& row : wrap_line(label + text, columns_, label.size() + 4))
      out_ << row << '\n';
  }

  std::ostream& out_;
  const trace::Trace& trace_;
  std::size_t columns_;
  std::vector<const std::string*> before_;
  std::uint64_t handler_ = 0;  // the last one written
};

}  // namespace

void check(const trace::Trace& trace, const Selection& selection) {
  if (selection.until && (*selection.until == 0 || *selection.until > trace.events.size())) {
    throw lab::UsageError(fmt::format("there is no event {}: this run has events 1 to {}",
                                      *selection.until, trace.events.size()));
  }
  if (selection.node && !contains(trace.nodes, NodeId(*selection.node))) {
    std::vector<std::string> ids;
    for (const NodeId node : trace.nodes) ids.push_back(codec::id_text(node));
    throw lab::UsageError(fmt::format("there is no node {}: this run has nodes {}",
                                      codec::id_text(*selection.node), fmt::join(ids, ", ")));
  }
}

void write_steps(std::ostream& out, const trace::Trace& trace, const Selection& selection,
                 std::size_t columns) {
  Listing listing(out, trace, columns);
  listing.write_head();

  std::vector<bool> folded(trace.events.size());
  const bool is_minimal = trace.world != "simulator";
  if (!is_minimal && !selection.until && !selection.node) folded = repeated_events(trace);

  const std::uint64_t end = selection.until.value_or(trace.events.size());
  std::size_t skipped = 0;
  for (std::uint64_t number = 1; number <= end; ++number) {
    const trace::Event& event = trace.events[number - 1];
    if (selection.node && (event.is_client_event() || event.node != *selection.node)) continue;
    if (folded[number - 1]) {
      ++skipped;
      continue;
    }

    listing.write_fold(std::exchange(skipped, 0));
    listing.write_event(number);
  }
  listing.write_fold(skipped);

  if (selection.until) listing.write_states(end);
}

}  // namespace octet::replay
