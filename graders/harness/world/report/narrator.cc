#include "graders/harness/world/report/narrator.h"

#include <algorithm>
#include <map>

#include "graders/harness/world/links.h"
#include "runtime/contains.h"
#include "runtime/trace/fields.h"
#include "runtime/trace/summary.h"
#include "runtime/trace/text.h"

namespace octet::grading {

using EventKind = trace::Event::Kind;

constexpr std::size_t row_width = 65;  // what an 80-column screen leaves beside the time

Narrator::Narrator(const trace::Trace& trace)
    : trace_(trace),
      before_(trace.events.size()),
      effects_(trace.events.size() + 1),
      constant_fields_(trace::constant_fields(trace.events, trace.violation)) {
  std::map<NodeId, const std::string*> latest;
  for (std::size_t i = 0; i < trace.events.size(); ++i) {
    const trace::Event& event = trace.events[i];
    if (!event.state.empty()) before_[i] = std::exchange(latest[event.node], &event.state);
    if (event.cause <= i) effects_[event.cause].push_back(i + 1);
  }
}

std::string Narrator::changes_of(std::uint64_t step) const {
  const std::string* const before = state_before(step);
  if (before == nullptr || *before == at(step).state) return {};
  return trace::changed_fields(*before, at(step).state);
}

bool Narrator::has_effect(std::uint64_t step, EventKind kind) const {
  return std::ranges::any_of(effects_[step], [&](auto effect) { return at(effect).kind == kind; });
}

std::uint64_t Narrator::original_of(std::uint64_t step) const {
  const trace::Event& copy = at(step);
  if (copy.kind != EventKind::deliver && copy.kind != EventKind::input) return 0;

  const auto key = [](const trace::Event& event) {
    return std::tie(event.kind, event.node, event.peer, event.name, event.json);
  };
  for (std::uint64_t number = 1; number < step && copy.json != "{}"; ++number) {
    if (key(at(number)) == key(copy)) return number;
  }
  return 0;
}

std::string Narrator::narrate(std::uint64_t number, const Emphasis& emphasis) const {
  const trace::Event& event = at(number);
  if (event.kind == EventKind::note) return event.text;
  if (trace::continues_link_change(trace_, number))
    return describe_links(std::span(trace_.events).first(number));

  const std::string action =
      action_of(event) + (original_of(number) > 0 ? " again" : "") + emphasis.remark;
  std::string text = event.kind == EventKind::lose ? action : with_fields(action, event, emphasis);

  const std::string details = details_of(number, emphasis.is_detailed || emphasis.shows_sends);
  if (!details.empty()) text += "\n  " + details;
  const std::vector<std::string> printed = lines_printed_in(event);
  if (!printed.empty()) text += (printed.size() > 1 ? "\n  | ... " : "\n  | ") + printed.back();
  return text;
}

/// Aims for one row, or two if detailed, by omitting the constant fields before abbreviating
/// others.
std::string Narrator::with_fields(const std::string& action, const trace::Event& event,
                                  const Emphasis& emphasis) const {
  const std::size_t goal = emphasis.is_detailed ? 2 * row_width : row_width;
  std::string fields = trace::fields_of(trace::condense(event.json, {}), SIZE_MAX, emphasis.quoted);
  if (action.size() + fields.size() > goal) {
    fields =
        trace::fields_of(trace::condense(event.json, constant_fields_),
                         goal + row_width - std::min(row_width, action.size()), emphasis.quoted);
  }
  return fields.empty() ? action : action + ": " + fields;
}

/// Describes what a step did. Merely passing a message on or responding isn't worth a row.
std::string Narrator::details_of(std::uint64_t step, bool shows_sends) const {
  std::string changes = changes_of(step);
  if (changes.empty() && skips_usual_write(step)) changes = "writes nothing";

  const bool sends_notably =
      has_effect(step, EventKind::send) && (shows_sends || has_effect(step, EventKind::emit));
  if (changes.empty() && !sends_notably && !has_effect(step, EventKind::persist)) return {};
  const std::string effects = effects_of(step);
  return changes + (changes.empty() || effects.empty() ? "" : "; ") + effects;
}

/// Lists a step's effects, as in "writes Vote; sends Reply to 4, 9 (lost); outputs Elected".
std::string Narrator::effects_of(std::uint64_t step) const {
  static const std::map<EventKind, std::string> verbs = {
      {EventKind::send, "sends "}, {EventKind::persist, "writes "}, {EventKind::emit, "outputs "}};

  std::string text;
  const trace::Event* last = nullptr;
  for (const std::uint64_t number : effects_[step]) {
    const trace::Event& event = at(number);
    if (event.kind == EventKind::lose && last != nullptr && last->id == event.id) text += " (lost)";
    if (!verbs.contains(event.kind) || contains(trace_.witnesses, number)) continue;

    const bool is_new = last == nullptr || last->kind != event.kind || last->name != event.name;
    if (is_new) text += (last == nullptr ? "" : "; ") + verbs.at(event.kind) + event.name;
    if (event.kind == EventKind::send) text += (is_new ? " to " : ", ") + mention(event.peer);
    last = &event;
  }
  return text;
}

/// Whether the step writes nothing, unlike most of the node's earlier steps of that type.
bool Narrator::skips_usual_write(std::uint64_t step) const {
  const trace::Event& event = at(step);
  if (event.state.empty() || has_effect(step, EventKind::persist)) return false;

  int balance = 0;
  for (std::uint64_t number = 1; number < step; ++number) {
    const trace::Event& other = at(number);
    if (other.kind == event.kind && other.node == event.node && other.name == event.name)
      balance += has_effect(number, EventKind::persist) ? 1 : -1;
  }
  return balance > 0;
}

}  // namespace octet::grading
