#include "viewer/explain/narrator.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <ranges>

#include "runtime/codec/json.h"
#include "runtime/parse.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/text.h"
#include "viewer/explain/effects.h"
#include "viewer/explain/links.h"

namespace octet::explain {
namespace {

/// Returns the keys in the paths of the check's fields, in JSON: 40 for "members.40.status".
trace::Focus keys_of(const Mentions& about) {
  trace::Focus keys;
  for (const Mentions::ViewField& field : about.fields) {
    const std::size_t dot = field.path.find('.');
    if (dot == std::string::npos) continue;

    const std::string rest = field.path.substr(dot + 1);
    const std::string key = rest.substr(0, rest.find_first_of(".["));
    const std::string json = to_integer<std::uint64_t>(key) ? key : codec::to_json(key);
    if (!std::ranges::contains(keys, json)) keys.push_back(json);
  }
  return keys;
}

std::size_t limit_for(Narrator::Rows rows) {
  constexpr std::size_t per_row = 22;
  return rows.details * per_row;
}

constexpr const char* silence = "sends nothing and sets no timer";

/// Effects can still be waiting for the disk, so their absence means something only at a start.
bool is_silent_start(const Run& run, Number step) {
  const bool is_cut_short = step < run.size() && run.at(step + 1).kind == Kind::crash;
  return run.at(step).kind == Kind::start && run.effects_of(step).empty() && !is_cut_short;
}

/// Words a step without any recorded effect or change.
std::string describe_inaction(const Run& run, Number step) {
  if (is_silent_start(run, step)) return silence;

  const bool sees_all = !run.members().after(run.at(step).node, step - 1).empty();
  return sees_all ? "changes nothing" : "";
}

std::string prints_of(const trace::Event& step, std::size_t max_lines) {
  const std::vector<std::string> lines = lines_printed_in(step);
  const std::size_t count = std::min(lines.size(), max_lines);

  std::string text;
  for (const std::string& line : std::span(lines).last(count)) {
    text += (text.empty() && count < lines.size() ? "\n  | ... " : "\n  | ") + line;
  }
  return text;
}

}  // namespace

std::string node_name(NodeId node) {
  return "node " + codec::id_text(node);
}

std::string time_text(Duration time) {
  return fmt::format("{:.3f} s", std::chrono::duration<double>(time).count());
}

std::string action_of(const trace::Event& event) {
  const std::string actor = actor_of(event);
  const std::string peer = codec::id_text(event.peer);
  switch (event.kind) {
    case Kind::deliver:
      return fmt::format("{} gets {} from {}", actor, event.name, peer);
    case Kind::send:
      return fmt::format("{} sends {} to {}", actor, event.name, peer);
    case Kind::fire:
      return fmt::format("{}'s {} fires", actor, event.name);
    case Kind::input:
      return actor + " gets input " + event.name;
    case Kind::emit:
      return actor + " outputs " + event.name;
    default:
      return with_actor(trace::Event{.kind = event.kind,
                                     .node = event.node,
                                     .peer = event.peer,
                                     .name = event.name,
                                     .text = event.text});
  }
}

std::string debugger_command(const trace::Trace& trace) {
  const std::vector<std::string> words = split_at_spaces(trace.replay);
  const bool can_debug = trace.replay.starts_with("./lab replay ") && trace.world != "search" &&
                         !std::ranges::contains(words, "--program") &&
                         !std::ranges::contains(words, "--on-reference");
  return can_debug ? printable_line(trace.replay) + " --gdb --until " : "";
}

Narrator::Narrator(const Run& run)
    : run_(run),
      keys_(keys_of(run.trace().violation.mentions)),
      focus_(run.quoted_values()),
      constant_fields_(trace::constant_fields(std::span(run.trace().events).first(run.size()))) {
  focus_.insert(focus_.end(), keys_.begin(), keys_.end());
}

/// Returns how many characters usually fit in this many rows of 80 columns, beside a label such as
/// "#12" or "6.093 s", given that we wrap between words.
std::size_t Narrator::room_in(std::size_t rows) const {
  constexpr std::size_t loss_per_break = 3;
  const std::size_t width = run_.is_minimal() ? 69 : 65;
  return rows * width - (rows - 1) * loss_per_break;
}

std::string Narrator::describe(const Finding& finding, Rows rows) const {
  if (finding.ending) return describe_ending(finding, rows);
  if (finding.event == 0) return finding.remark;

  const trace::Event& event = run_.at(finding.event);
  if (event.kind == Kind::note)
    return event.node == NodeId() ? event.text : node_name(event.node) + ": " + event.text;
  if (event.kind == Kind::cut || event.kind == Kind::heal)
    return describe_link_change(std::span(run_.trace().events).first(finding.event));

  // After a crash in the middle of a handler, the text ends with the next effect's contents.
  if (event.kind == Kind::crash) return action_of(event).substr(0, action_of(event).find('{'));

  std::string text = with_fields(describe_arrival(finding), event, room_in(rows.message));
  if (!run_.is_step(finding.event)) return text;

  const std::string details = describe_details(finding, rows);
  const bool fits_in_row = text.size() + details.size() + 2 <= room_in(1);
  if (!details.empty()) text += (fits_in_row ? "; " : "\n  ") + details;
  return text + prints_of(event, std::max<std::size_t>(1, rows.details / 2));
}

std::string Narrator::describe_arrival(const Finding& finding) const {
  constexpr Duration long_delay = std::chrono::milliseconds(250);
  const trace::Event& event = run_.at(finding.event);

  std::vector<std::string> remarks;
  if (!finding.remark.empty()) remarks.push_back(finding.remark);
  if (const Number send = run_.trigger_of(finding.event); send > 0 && event.kind == Kind::deliver) {
    const Duration delay = event.at - run_.at(send).at;
    if (delay >= long_delay && run_.trace().world != "search")
      remarks.push_back("sent " + time_text(delay) + " earlier");
  }

  std::string text =
      run_.is_restart(finding.event) ? node_name(event.node) + " restarts" : action_of(event);
  if (run_.original_of(finding.event) > 0) text += " again";
  return remarks.empty() ? text : fmt::format("{} ({})", text, fmt::join(remarks, "; "));
}

std::string Narrator::with_fields(const std::string& action, const trace::Event& event,
                                  std::size_t room) const {
  if (lacks_content(event)) return action;

  const std::size_t left = room - std::min(action.size() + 2, room / 2);
  const std::string fields = trace::fields_of(event.json, left, focus_, constant_fields_);
  return fields.empty() ? action : action + ": " + fields;
}

/// If a step leaves its node as it was, the state on which it has acted takes the changes' place.
std::string Narrator::describe_details(const Finding& finding, Rows rows) const {
  const Number step = finding.event;
  const trace::Event& event = run_.at(step);
  const std::size_t room = room_in(rows.details);

  std::vector<Phrase> phrases = changes_of(step, finding.path, rows);
  const auto is_time = [](const Phrase& change) { return change.priority == Priority::time; };
  const bool has_changed = !std::ranges::all_of(phrases, is_time);
  const bool is_same = phrases.empty();
  if (has_changed) {  // one change outranks the effects
    Priority& best = std::ranges::min_element(phrases, {}, &Phrase::priority)->priority;
    best = std::min(best, Priority::seen_by_check);
  } else if (rows.details < on_page.details) {
    phrases.clear();
  }

  const std::vector<Phrase> effects = effects_of(finding, rows);
  phrases.insert(phrases.end(), effects.begin(), effects.end());
  if (has_changed && is_silent_start(run_, step))
    phrases.push_back({Priority::action, silence, /*is_action=*/true});
  if (has_changed) return fit(phrases, room);

  const bool has_returned = !event.state.empty();
  std::string done = fit(phrases, std::max(room / 2, room_in(1) * 2 / 3));
  if (done.empty() && is_same && has_returned) done = describe_inaction(run_, step);

  std::vector<std::string> entries = run_.entries_with_keys(event.node, step - 1, keys_);
  if (entries.empty()) entries = run_.entries_addressed_by(step);
  const std::vector<Phrase> state =
      state_of(event.node, has_returned ? step : step - 1, entries, rows);
  if (state.empty()) return done;

  const std::string lead =
      (done.empty() ? "" : done + "; ") + (has_returned ? "has " : "before that, it had ");
  constexpr std::size_t min_room_for_state = 20;
  if (lead.size() + min_room_for_state > room) return done;
  return lead + fit(state, room - lead.size());
}

std::string Narrator::describe_changes(Number step) const {
  return fit(changes_of(step, "", whole), room_in(whole.details));
}

std::vector<Phrase> Narrator::changes_of(Number step, const std::string& path, Rows rows) const {
  const NodeId node = run_.at(step).node;
  std::vector<trace::Change> changes = run_.members().changes_in(node, step);
  const std::vector<trace::Change> of_view = run_.views().changes_in(node, step);

  // Members without names mean less to a reader than the view does.
  const auto is_unnamed = [](const trace::Change& change) { return change.field.starts_with('#'); };
  if (std::ranges::all_of(changes, is_unnamed))
    changes.insert(changes.begin(), of_view.begin(), of_view.end());

  return change_phrases(
      changes, {.paths = {path},
                .focus = focus_,
                .view_changes = of_view,
                .routine = changes.size() > 1 ? routine_before(step) : std::set<std::string>(),
                .limit = limit_for(rows)});
}

/// Returns the shapes of the variables that most of the node's recent changes have involved.
std::set<std::string> Narrator::routine_before(Number step) const {
  constexpr int max_steps = 6;
  constexpr int min_count = 4;
  const NodeId node = run_.at(step).node;

  std::map<std::string, int> counts;
  for (int i = 0; i < max_steps && (step = run_.members().last_change(node, "", step)) > 0; ++i) {
    std::set<std::string> shapes;
    for (const trace::Change& change : run_.members().changes_in(node, step)) {
      if (shapes.insert(shape_of(change.field)).second) ++counts[shape_of(change.field)];
    }
  }

  std::set<std::string> routine;
  for (const auto& [shape, count] : counts) {
    if (count >= min_count) routine.insert(shape);
  }
  return routine;
}

std::vector<Phrase> Narrator::effects_of(const Finding& finding, Rows rows) const {
  constexpr std::size_t max_rows = 4;
  const bool has_room = rows.details >= on_page.details;
  const auto describe_contents = [&](const std::string& action, const trace::Event& effect) {
    return with_fields(action, effect, std::min(rows.details, max_rows) * room_in(1) * 2 / 3);
  };
  return effect_phrases(run_, finding,
                        {.has_room = has_room,
                         .shows_timers = has_room || run_.trace().kind == FailureKind::progress,
                         .with_contents = describe_contents});
}

std::vector<Phrase> Narrator::state_of(NodeId node, Number event, std::vector<std::string> paths,
                                       Rows rows) const {
  const States& states = run_.states_of(node, event);
  return state_phrases(states.after(node, event), states.layer(),
                       {.paths = std::move(paths), .focus = focus_, .limit = limit_for(rows)});
}

std::string Narrator::describe_ending(const Finding& finding, Rows rows) const {
  const NodeId node = *finding.ending;
  rows.details = std::max<std::size_t>(rows.details, 2);

  std::vector<std::string> entries = run_.entries_with_keys(node, run_.size(), focus_);
  if (entries.empty()) {
    std::vector<std::string> others;
    for (const NodeId other : run_.trace().violation.mentions.nodes) {
      if (other != node) others.push_back(codec::to_json(other));
    }
    entries = run_.entries_with_keys(node, run_.size(), others);
  }
  const Number outage = run_.outage_of(node);
  const bool has_crashed = outage > 0 && run_.at(outage).kind == Kind::crash;

  // A check may notice a violation late, and a crash in between has nothing to do with it.
  const Numbers& witnesses = run_.trace().witnesses;
  const bool is_crash_later = has_crashed && !witnesses.empty() && outage > witnesses.back();
  const Number moment = is_crash_later ? witnesses.back() : run_.size();
  const std::string fields = fit(state_of(node, moment, entries, rows), room_in(rows.details));
  if (is_crash_later) return "at the failure, " + node_name(node) + " had " + fields;

  // A handler that throws or crashes leaves no state in the trace.
  const Number step = run_.find_last(run_.size() + 1, [&](const trace::Event& event) {
    return event.node == node && event.kind <= Kind::input;
  });
  if (step > 0 && run_.at(step).state.empty())
    return "before its last step, " + node_name(node) + " had " + fields;

  if (has_crashed) return "before it crashed, " + node_name(node) + " had " + fields;
  return node_name(node) + " ends with " + fields;
}

}  // namespace octet::explain
