#include "viewer/explain/run.h"

#include <algorithm>
#include <unordered_map>

#include "runtime/codec/json.h"
#include "runtime/trace/json_text.h"

namespace octet::explain {
namespace {

std::span<const trace::Event> events_up_to_failure(const trace::Trace& trace) {
  if (trace.violation.empty()) return {};

  Number end = trace.failed_after > 0 ? trace.failed_after : trace.events.size();
  for (const Number witness : trace.witnesses) end = std::max(end, witness);
  return std::span(trace.events).first(std::min<Number>(end, trace.events.size()));
}

/// A key can also be a pair or a struct, such as a client and its incarnation.
bool consists_of(std::string_view key, const std::vector<std::string>& values) {
  if (std::ranges::contains(values, key)) return true;

  const std::vector<trace::JsonItem> parts = trace::items_of(key);
  return !parts.empty() && std::ranges::all_of(parts, [&](const trace::JsonItem& part) {
    return consists_of(part.value, values);
  });
}

void collect_entries(const std::string& path, std::string_view state,
                     const std::vector<std::string>& keys, std::vector<std::string>& found) {
  constexpr std::size_t max_entries = 3;
  if (!state.starts_with('{')) return;

  for (const trace::Change& item : trace::changes("", state, trace::Layer::members)) {
    if (!item.field.starts_with('[')) {
      collect_entries(path + (path.empty() ? "" : ".") + item.field, item.after, keys, found);
    } else if (found.size() < max_entries &&
               consists_of(item.field.substr(1, item.field.size() - 2), keys)) {
      found.push_back(path + item.field);
    }
  }
}

/// Collects a value and all that are nested in it, except for the elements of lists.
void collect_values(std::string_view json, std::vector<std::string>& values) {
  values.emplace_back(json);
  if (!json.starts_with('{')) return;
  for (const trace::JsonItem& field : trace::items_of(json)) collect_values(field.value, values);
}

}  // namespace

Run::Run(const trace::Trace& trace, Extent extent)
    : trace_(trace),
      events_(extent == Extent::whole ? std::span(trace.events) : events_up_to_failure(trace)),
      views_(events_, trace::Layer::view),
      members_(events_, trace::Layer::members),
      effects_(size() + 1),
      deliveries_(size() + 1),
      is_dropped_(size() + 1),
      triggers_(size() + 1) {
  for (Number number = 1; number <= size(); ++number) {
    const Number cause = at(number).cause;
    if (cause > 0 && cause < number) effects_[cause].push_back(number);
  }
  link_messages();
  link_timers();
}

void Run::link_messages() {
  std::unordered_map<std::uint64_t, Number> sends;  // by the message's id
  for (Number number = 1; number <= size(); ++number) {
    const trace::Event& event = at(number);
    if (event.kind == Kind::send) sends[event.id] = number;

    const auto send = sends.find(event.id);
    if (send == sends.end()) continue;
    if (event.kind == Kind::lose) is_dropped_[send->second] = true;
    if (event.kind == Kind::deliver) {
      triggers_[number] = send->second;
      deliveries_[send->second].push_back(number);
    }
  }
}

void Run::link_timers() {
  for (Number number = 1; number <= size(); ++number) {
    const trace::Event& event = at(number);
    if (event.kind == Kind::crash) pending_timers_.erase(event.node);
    if (event.kind == Kind::set_timer)
      pending_timers_[event.node][{event.name, event.json}] = number;
    if (event.kind != Kind::fire && event.kind != Kind::cancel_timer) continue;

    const auto set = pending_timers_[event.node].extract({event.name, event.json});
    if (set && event.kind == Kind::fire) triggers_[number] = set.mapped();
  }
}

const States& Run::states_of(NodeId node, Number event) const {
  return members_.after(node, event).size() > std::string_view("{}").size() ? members_ : views_;
}

bool Run::changes_state(Number step) const {
  const NodeId node = at(step).node;
  return members_.is_changed_by(node, step) || views_.is_changed_by(node, step);
}

bool Run::is_restart(Number event) const {
  return at(event).kind == Kind::start && event > 1 && at(event - 1).kind == Kind::restart;
}

Number Run::step_of(Number event) const {
  if (event == 0 || event > size()) return 0;
  if (is_step(event)) return event;
  if (event < size() && is_restart(event + 1)) return event + 1;
  if (at(event).kind == Kind::call)
    return effects_[event].empty() ? event : effects_[event].front();

  const Number cause = at(event).cause;
  const Number earlier =
      cause < event && cause > 0 && at(cause).kind == Kind::emit ? at(cause).cause : cause;
  return earlier > 0 && earlier < event && is_step(earlier) ? earlier : event;
}

Number Run::original_of(Number step) const {
  const trace::Event& copy = at(step);
  if ((copy.kind != Kind::deliver && copy.kind != Kind::input) || copy.json == "{}") return 0;
  if (lacks_content(copy)) return 0;

  for (Number number = 1; number < step; ++number) {
    const trace::Event& event = at(number);
    const bool has_same_route =
        event.kind == copy.kind && event.node == copy.node && event.peer == copy.peer;
    if (has_same_route && event.json == copy.json && event.name == copy.name) return number;
  }
  return 0;
}

std::vector<std::string> Run::quoted_values() const {
  std::vector<std::string> values;
  for (const std::string& value : trace_.violation.mentions.values) {
    const bool is_struct = value.starts_with("{\"") && value.ends_with('}');
    if (!value.empty()) values.push_back(is_struct ? value : codec::to_json(value));
  }
  return values;
}

std::vector<std::string> Run::entries_with_keys(NodeId node, Number event,
                                                const std::vector<std::string>& keys) const {
  std::vector<std::string> paths;
  collect_entries("", members_.after(node, event), keys, paths);
  return paths;
}

std::vector<std::string> Run::entries_addressed_by(Number step) const {
  const trace::Event& event = at(step);
  std::vector<std::string> keys;
  collect_values(event.json, keys);
  if (event.kind == Kind::deliver) keys.push_back(codec::to_json(event.peer));
  return entries_with_keys(event.node, step - 1, keys);
}

Numbers Run::open_calls() const {
  std::map<std::uint64_t, Number> open;  // by the operation's id
  for (Number number = 1; number <= size(); ++number) {
    if (at(number).kind == Kind::call) open[at(number).id] = number;
    if (at(number).kind == Kind::result) open.erase(at(number).id);
  }

  Numbers calls;
  for (const auto& [id, call] : open) calls.push_back(call);
  return calls;
}

Numbers Run::pending_timers(NodeId node) const {
  Numbers timers;
  if (!pending_timers_.contains(node)) return timers;
  for (const auto& [timer, set] : pending_timers_.at(node)) timers.push_back(set);
  std::ranges::sort(timers);
  return timers;
}

Number Run::outage_of(NodeId node) const {
  const Number last = find_last(size() + 1, [&](const trace::Event& event) {
    return event.node == node && Kind::crash <= event.kind && event.kind <= Kind::resume;
  });
  const bool is_out = last > 0 && (at(last).kind == Kind::crash || at(last).kind == Kind::pause);
  return is_out ? last : 0;
}

}  // namespace octet::explain
