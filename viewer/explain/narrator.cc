#include "viewer/explain/narrator.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "runtime/codec/json.h"
#include "runtime/contains.h"
#include "runtime/parse.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/text.h"
#include "viewer/explain/change_text.h"
#include "viewer/explain/links.h"
#include "viewer/explain/logs.h"

namespace octet::explain {
namespace {

constexpr std::size_t row_width = 62;  // what an 80-column screen leaves beside the time

std::string node_name(NodeId node) {
  return "node " + codec::id_text(node);
}

/// Besides the quoted values, these are the keys in the check's fields, or else its nodes.
trace::Focus focus_of(const trace::Trace& trace) {
  trace::Focus focus = quoted_values(trace);
  const Mentions& about = trace.violation.mentions;
  const std::size_t values = focus.size();

  for (const NodeId node : about.nodes) {
    const std::string id = codec::id_text(node);
    const auto has_key = [&](const Mentions::ViewField& field) {
      return (field.path + '.').find('.' + id + '.') != std::string::npos;
    };
    if (std::ranges::any_of(about.fields, has_key)) focus.push_back(id);
  }
  if (focus.size() > values) return focus;

  for (const NodeId node : about.nodes) focus.push_back(codec::id_text(node));
  return focus;
}

}  // namespace

std::vector<std::string> quoted_values(const trace::Trace& trace) {
  std::vector<std::string> values;
  for (const std::string& value : trace.violation.mentions.values) {
    const bool is_struct = value.starts_with("{\"") && value.ends_with('}');
    if (!value.empty()) values.push_back(is_struct ? value : codec::to_json(value));
  }
  return values;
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
      const std::string words = to_sentence(trace::Event{
          .kind = event.kind, .peer = event.peer, .name = event.name, .text = event.text});
      return actor + (words.starts_with("its ") ? "'s" + words.substr(3) : " " + words);
  }
}

std::string debugger_command(const trace::Trace& trace) {
  const std::vector<std::string> words = split_at_spaces(trace.replay);
  const bool can_debug = trace.replay.starts_with("./lab replay ") && trace.world != "search" &&
                         !contains(words, "--program") && !contains(words, "--on-reference");
  return can_debug ? printable_line(trace.replay) + " --gdb --until " : "";
}

Narrator::Narrator(const Run& run, Detail detail)
    : run_(run), detail_(detail), focus_(focus_of(run.trace())) {}

std::size_t Narrator::room(std::size_t brief) const {
  constexpr std::size_t page = 1'500;
  return detail_ == Detail::whole ? page : brief;
}

std::string Narrator::describe(const Finding& finding) const {
  if (finding.event == 0) return finding.remark;
  const trace::Event& event = run_.at(finding.event);
  if (event.kind == Kind::note)
    return event.node == NodeId() ? event.text : node_name(event.node) + ": " + event.text;
  if (event.kind == Kind::cut || event.kind == Kind::heal)
    return describe_links(std::span(run_.trace().events).first(finding.event));

  std::string text = with_fields(describe_arrival(finding), event);
  if (!run_.is_step(finding.event)) return text;

  const std::string changes = describe_changes(finding.event, finding.path);
  const std::string effects = describe_effects(finding.event, finding.effect);
  const bool fits_in_row = changes.size() + effects.size() + 4 <= row_width;
  if (!changes.empty()) text += "\n  " + changes;
  if (!effects.empty()) text += (!changes.empty() && fits_in_row ? "; " : "\n  ") + effects;

  const bool has_returned = !event.state.empty();
  const bool has_members = &run_.states_of(event.node, finding.event - 1) == &run_.members();
  if (changes.empty() && effects.empty() && has_returned && has_members) text += "\n  does nothing";
  return text + describe_prints(event);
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

std::string Narrator::with_fields(const std::string& action, const trace::Event& event) const {
  const std::size_t left = 2 * row_width - std::min(action.size(), row_width);
  const std::string fields = trace::fields_of(event.json, room(left), focus_);
  return fields.empty() ? action : action + ": " + fields;
}

std::string Narrator::describe_changes(Number step, const std::string& path) const {
  const NodeId node = run_.at(step).node;
  std::vector<trace::Change> changes = run_.members().changes_in(node, step);

  // Members without names mean less to a reader than the view does.
  const auto is_unnamed = [](const trace::Change& change) { return change.field.starts_with('#'); };
  if (std::ranges::all_of(changes, is_unnamed)) {
    const std::vector<trace::Change> of_view = run_.views().changes_in(node, step);
    changes.insert(changes.begin(), of_view.begin(), of_view.end());
  }
  return change_text(std::move(changes),
                     {.path = path, .focus = focus_, .room = room(2 * row_width)});
}

/// Lists a step's effects, as in "writes Vote; sends Reply to 4, 9 (lost); outputs Elected".
std::string Narrator::describe_effects(Number step, Number detailed) const {
  static const std::map<Kind, std::string> verbs = {{Kind::send, "sends "},
                                                    {Kind::persist, "writes "},
                                                    {Kind::emit, "outputs "},
                                                    {Kind::set_timer, "sets "},
                                                    {Kind::cancel_timer, "cancels "}};
  const bool shows_timers = detail_ == Detail::whole || run_.trace().kind == FailureKind::progress;
  if (detailed > 0 && run_.at(detailed).kind == Kind::result) detailed = run_.at(detailed).cause;

  std::vector<std::string> groups;
  const trace::Event* last = nullptr;
  for (const Number number : run_.effects_of(step)) {
    const trace::Event& effect = run_.at(number);
    const bool is_timer = effect.kind == Kind::set_timer || effect.kind == Kind::cancel_timer;
    if (!verbs.contains(effect.kind) || (is_timer && !shows_timers && number != detailed)) continue;

    // The step that gets a message shows its contents.
    const bool has_fields = effect.kind == Kind::send
                                ? number == detailed && run_.deliveries_of(number).empty()
                                : number == detailed || detail_ == Detail::whole;
    const bool is_new =
        has_fields || last == nullptr || last->kind != effect.kind || last->name != effect.name;
    if (is_new) groups.push_back(verbs.at(effect.kind) + effect.name);
    if (effect.kind == Kind::send)
      groups.back() += (is_new ? " to " : ", ") + codec::id_text(effect.peer);
    if (run_.is_lost(number)) groups.back() += " (lost)";
    if (has_fields) groups.back() = with_fields(groups.back(), effect);
    last = has_fields ? nullptr : &effect;
  }

  constexpr std::size_t max_groups = 12;
  if (groups.size() > max_groups) {
    groups.erase(groups.begin() + max_groups / 2, groups.end() - max_groups / 2);
    groups[max_groups / 2] = "...";
  }
  return fmt::to_string(fmt::join(groups, "; "));
}

std::string Narrator::describe_prints(const trace::Event& step) const {
  const std::vector<std::string> lines = lines_printed_in(step);
  const std::size_t count = std::min<std::size_t>(lines.size(), detail_ == Detail::whole ? 8 : 1);

  std::string text;
  for (const std::string& line : std::span(lines).last(count)) {
    text += (text.empty() && count < lines.size() ? "\n  | ... " : "\n  | ") + line;
  }
  return text;
}

std::string Narrator::describe_end_of(NodeId node) const {
  const std::string_view state = run_.states_of(node, run_.size()).after(node, run_.size());
  const std::string fields = trace::fields_of(state, room(2 * row_width), focus_);
  if (fields.empty()) return {};

  // A handler that throws or crashes leaves no state in the trace.
  const Number last = run_.find_last(run_.size() + 1, [&](const trace::Event& event) {
    return event.node == node && (event.kind <= Kind::input || event.kind == Kind::crash);
  });
  const Number step = run_.find_last(last + 1, [&](const trace::Event& event) {
    return event.node == node && event.kind <= Kind::input;
  });
  if (step > 0 && run_.at(step).state.empty())
    return "before its last step, " + node_name(node) + " had " + fields;
  if (last != step) return "before it crashed, " + node_name(node) + " had " + fields;
  return node_name(node) + " ends with " + fields;
}

std::string Narrator::describe_timers_of(NodeId node) const {
  const auto last_of = [&](Kind kind, const std::string& name) {
    return run_.find_last(run_.size() + 1, [&](const trace::Event& event) {
      return event.kind == kind && event.node == node && event.name == name;
    });
  };
  const Number start = last_of(Kind::start, "");

  std::set<std::string> names;
  for (const Number set : run_.pending_timers(node)) names.insert(run_.at(set).name);
  if (names.empty()) return start > 0 ? node_name(node) + " has no timer running" : "";

  std::vector<std::string> timers;
  for (const std::string& name : names) {
    std::size_t settings = 0;
    for (Number number = std::max(start, last_of(Kind::fire, name)) + 1; number <= run_.size();
         ++number) {
      const trace::Event& event = run_.at(number);
      if (event.kind == Kind::set_timer && event.node == node && event.name == name) ++settings;
    }
    timers.push_back(settings > 1 ? fmt::format("{} (set {} times without firing)", name, settings)
                                  : name);
  }
  return fmt::format("{}'s running timers: {}", node_name(node), fmt::join(timers, ", "));
}

std::string Narrator::describe_faults_at_end() const {
  std::vector<std::string> faults;
  for (const NodeId node : run_.trace().nodes) {
    const Number outage = run_.outage_of(node);
    if (outage == 0) continue;
    faults.push_back(node_name(node) +
                     (run_.at(outage).kind == Kind::crash ? " is down" : " is paused"));
  }

  const auto events = std::span(run_.trace().events).first(run_.size());
  if (has_cut_links(events)) faults.push_back(describe_links(events));
  return faults.empty() ? "" : fmt::format("at the end, {}", fmt::join(faults, "; "));
}

std::string Narrator::describe_logs(const std::vector<NodeId>& nodes) const {
  std::map<NodeId, std::string_view> views;
  for (const NodeId node : nodes) {
    const std::string_view view = run_.views().after(node, run_.size());
    if (!view.empty() && run_.outage_of(node) == 0) views[node] = view;
  }
  return views.size() > 1 ? table_of_logs(views) : "";
}

}  // namespace octet::explain
