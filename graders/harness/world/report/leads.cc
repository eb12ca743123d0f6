#include "graders/harness/world/report/leads.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <regex>
#include <set>
#include <string_view>

#include "runtime/trace/clues.h"
#include "runtime/trace/idle.h"

namespace octet::grading {
namespace {

using EventKind = trace::Event::Kind;

struct Tally {
  std::size_t count = 0;
  std::uint64_t last = 0;
};

/// Counts the events of one kind by the name of their type.
std::map<std::string_view, Tally> tally_types(const trace::Trace& trace, EventKind kind) {
  std::map<std::string_view, Tally> types;
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    const trace::Event& event = trace.events[number - 1];
    if (event.kind != kind) continue;

    Tally& type = types[event.name];
    ++type.count;
    type.last = number;
  }
  return types;
}

/// Of the message types that no node sends in the second half of the trace, finds the last to stop.
Tally last_silenced_message(const trace::Trace& trace) {
  const Duration middle = (trace.events.front().at + trace.events.back().at) / 2;

  Tally latest;
  for (const auto& [name, sent] : tally_types(trace, EventKind::send)) {
    const bool has_stopped = trace.events[sent.last - 1].at < middle;
    if (has_stopped && sent.last > latest.last) latest = sent;
  }
  return latest;
}

/// Of the timer types that expire less than half of the times they are set, finds the last to fire.
/// This leaves out periodic timers.
Tally last_expired_timeout(const trace::Trace& trace) {
  std::map<std::string_view, Tally> set = tally_types(trace, EventKind::set_timer);

  Tally latest;
  for (const auto& [name, fired] : tally_types(trace, EventKind::fire)) {
    const bool is_exceptional = 2 * fired.count < set[name].count;
    if (is_exceptional && fired.last > latest.last) latest = fired;
  }
  return latest;
}

/// Whether `json` contains a `field` such as "index":7, as opposed to "index":70.
bool has_field(const std::string& json, const std::string& field) {
  return json.find(field + ',') != json.npos || json.find(field + '}') != json.npos;
}

/// Returns the first numeric field of an output, as in "index":7. The types in api/ begin with the
/// number that identifies a request, an entry or a transaction.
std::optional<std::string> subject_of(const trace::Event& witness) {
  constexpr std::size_t max_length = 500;  // std::regex uses stack space for every character
  static const std::regex field(R"("\w+":\d+)");

  const std::string json = witness.json.substr(0, max_length);
  std::smatch found;
  if (witness.kind != EventKind::emit || !std::regex_search(json, found, field))
    return std::nullopt;
  return found.str();
}

/// Returns the first step after `step` that sends a message of the same type over the same link as
/// the `delivered` one, or 0.
std::uint64_t next_step_sending(const trace::Trace& trace, std::uint64_t step,
                                const trace::Event& delivered) {
  const auto next = std::ranges::find_if(trace.events, [&](const trace::Event& event) {
    return event.kind == EventKind::send && event.cause > step && event.name == delivered.name &&
           event.node == delivered.peer && event.peer == delivered.node;
  });
  return next == trace.events.end() ? 0 : next->cause;
}

/// Returns the IDs of the messages of which no copy has arrived because of a fault.
std::set<std::uint64_t> lost_messages(const trace::Trace& trace) {
  std::set<std::uint64_t> lost;
  for (const trace::Event& event : trace.events) {
    if (event.kind == EventKind::lose) lost.insert(event.id);
  }
  for (const trace::Event& event : trace.events) {
    if (event.kind == EventKind::deliver) lost.erase(event.id);
  }
  return lost;
}

/// Returns the first input that a node gets after its `output`, or 0 if it restarts before that.
std::uint64_t input_after(const trace::Trace& trace, std::uint64_t output) {
  const NodeId node = trace.events[output - 1].node;
  for (std::uint64_t number = output + 1; number <= trace.events.size(); ++number) {
    const trace::Event& event = trace.events[number - 1];
    if (event.node != node) continue;
    if (event.kind == EventKind::start) return 0;
    if (event.kind == EventKind::input) return number;
  }
  return 0;
}

/// Messages are of the same sort if they have the same type and agree on whether a flag is false.
struct Sort {
  bool is_refusal;
  std::string_view name;

  auto operator<=>(const Sort&) const = default;
};

}  // namespace

std::vector<Lead> leads_for_deadline(const trace::Trace& trace) {
  if (trace.events.empty()) return {};

  std::vector<Lead> leads;
  if (const Tally sent = last_silenced_message(trace); sent.count > 0) {
    leads.push_back({sent.last, " (no node sends another)"});
  }
  if (const Tally fired = last_expired_timeout(trace); fired.count > 0) {
    const std::string remark = fmt::format(" (the last of {})", fired.count);
    leads.push_back({fired.last, fired.count > 1 ? remark : ""});
  }

  // Whatever ended before the stuck node's last progress hasn't kept it from making any.
  if (const std::optional<trace::Stall> stall = trace::find_stall(trace); stall && stall->has_view)
    std::erase_if(leads, [&](const Lead& lead) { return lead.event < stall->progress; });
  return leads;
}

std::vector<Lead> history_of_value(const trace::Trace& trace) {
  constexpr std::size_t max_types = 3;

  const std::vector<std::string>& values = trace.violation.mentions.values;
  const auto value = std::ranges::find_if(values, [](const std::string& each) {
    return each.starts_with("{\"") && each.ends_with('}');
  });
  if (value == values.end()) return {};

  // Without the braces, we also find the fields in a message that lists them among its own.
  const std::string fields = value->substr(1, value->size() - 2);
  const std::set<std::uint64_t> lost = lost_messages(trace);

  std::vector<Lead> leads;
  std::set<std::string_view> types;
  for (std::uint64_t number = trace.events.size(); number > 0; --number) {
    const trace::Event& event = trace.events[number - 1];
    const bool is_lost = event.kind == EventKind::send && lost.contains(event.id);
    const bool is_shown =
        event.kind <= EventKind::input || event.kind == EventKind::emit || is_lost;
    if (!is_shown || !has_field(event.json, fields) || !types.insert(event.name).second) continue;

    leads.push_back({number, is_lost ? " (lost)" : ""});
    if (types.size() == max_types) break;
  }

  if (leads.empty()) return {};
  const trace::Event& last = trace.events[leads.front().event - 1];
  if (last.kind == EventKind::emit) {
    if (const std::uint64_t input = input_after(trace, leads.front().event); input > 0)
      leads.push_back({input});
    return leads;
  }

  const std::uint64_t sender = trace::sending_step(trace, leads.front().event);
  if (sender == 0) return leads;

  leads.push_back({sender});
  if (const std::uint64_t next = next_step_sending(trace, sender, last); next > 0)
    leads.push_back({next});
  return leads;
}

std::vector<Lead> history_of_timer(const trace::Trace& trace, std::uint64_t step) {
  const trace::Event& fired = trace.events[step - 1];
  if (fired.kind != EventKind::fire) return {};

  std::uint64_t last_message = 0;
  for (std::uint64_t number = step - 1; number > 0; --number) {
    const trace::Event& event = trace.events[number - 1];
    if (event.node != fired.node) continue;
    if (event.kind == EventKind::deliver && last_message == 0) last_message = number;

    const bool sets_it =
        event.kind == EventKind::set_timer && event.name == fired.name && event.json == fired.json;
    if (!sets_it || event.cause == 0) continue;

    std::vector<Lead> leads = {{event.cause, " (sets " + fired.name + ")"}};
    if (last_message > 0) leads.push_back({last_message, " (leaves " + fired.name + " as it is)"});
    return leads;
  }
  return {};
}

std::vector<Lead> abandoned_request(const trace::Trace& trace, std::uint64_t culprit) {
  for (std::uint64_t number = culprit; number > 0; --number) {
    const trace::Event& output = trace.events[number - 1];
    if (output.kind != EventKind::emit || output.cause == 0) continue;

    const bool is_on_timeout = trace.events[output.cause - 1].kind == EventKind::fire;
    if (is_on_timeout) return {{output.cause, " (outputs " + output.name + ")"}};
  }
  return {};
}

std::vector<Lead> messages_before_crash(const trace::Trace& trace, std::uint64_t culprit) {
  constexpr std::size_t max_leads = 3;

  const NodeId node = trace.events[culprit - 1].node;
  std::map<Sort, Tally> sorts;
  for (std::uint64_t number = 1; number < culprit; ++number) {
    const trace::Event& event = trace.events[number - 1];
    if (event.node != node) continue;
    if (event.kind == EventKind::start) sorts.clear();
    if (event.kind != EventKind::deliver) continue;

    Tally& received = sorts[{has_field(event.json, ":false"), event.name}];
    ++received.count;
    received.last = number;
  }

  std::vector<std::pair<Sort, Tally>> ranked(sorts.begin(), sorts.end());
  std::ranges::sort(ranked, std::greater(), [](const std::pair<Sort, Tally>& each) {
    return std::pair(each.first.is_refusal, each.second.last);
  });
  ranked.resize(std::min(ranked.size(), max_leads));

  std::vector<Lead> leads;
  for (const auto& [sort, received] : ranked) {
    const std::string remark = fmt::format(" (the last of {} like it)", received.count);
    leads.push_back({received.last, received.count > 1 ? remark : ""});
  }
  return leads;
}

std::vector<Lead> history_of_subject(const trace::Trace& trace, std::uint64_t witness) {
  const trace::Event& seen = trace.events[witness - 1];
  const std::optional<std::string> subject = subject_of(seen);
  if (!subject) return {};

  const std::vector<const std::string*> before = trace::states_before(trace);
  std::uint64_t output = 0;
  std::uint64_t change = 0;
  for (std::uint64_t number = 1; number < witness; ++number) {
    const trace::Event& event = trace.events[number - 1];
    if (!has_field(event.json, *subject)) continue;

    const std::string* const old = before[number - 1];
    const bool changes_state = !event.state.empty() && old != nullptr && *old != event.state;
    if (event.kind == EventKind::emit) output = number;
    if (changes_state && event.node != seen.node) change = number;
  }

  std::vector<Lead> leads;
  if (output > 0) leads.push_back({output});
  if (change > 0) leads.push_back({change});
  return leads;
}

}  // namespace octet::grading
