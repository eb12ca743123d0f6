#include "runtime/trace/excerpt.h"

#include <map>

#include "runtime/trace/steps.h"

namespace octet::trace {
namespace {

using Kind = Event::Kind;

bool is_significant(const Event& event, const std::string* before) {
  if (event.kind == Kind::crash || event.kind == Kind::emit || event.kind == Kind::persist)
    return true;
  return !event.state.empty() && before != nullptr && event.state != *before;
}

}  // namespace

std::set<std::uint64_t> significant_events(const Trace& trace) {
  const std::vector<const std::string*> before = states_before(trace);
  std::set<std::uint64_t> numbers;
  for (std::size_t i = 0; i < trace.events.size(); ++i) {
    if (is_significant(trace.events[i], before[i])) numbers.insert(i + 1);
  }
  return numbers;
}

Trace excerpt(const Trace& trace, std::uint64_t first, std::set<std::uint64_t> wanted) {
  std::set<std::uint64_t> messages;  // ids of the wanted deliveries
  for (std::uint64_t number = trace.events.size(); number >= first && number > 0; --number) {
    const Event& event = trace.events[number - 1];
    if (event.kind == Kind::send && messages.contains(event.id)) wanted.insert(number);
    if (!wanted.contains(number)) continue;
    if (event.cause >= first && event.cause > 0) wanted.insert(event.cause);
    if (event.kind == Kind::deliver) messages.insert(event.id);
  }

  Trace part = trace;
  part.events.clear();
  part.failed_after = 0;
  std::map<std::uint64_t, std::uint64_t> numbers;  // old number -> new number, or 0 if omitted
  for (const std::uint64_t number : wanted) {
    Event& event = part.events.emplace_back(trace.events[number - 1]);
    event.cause = numbers[event.cause];
    event.members.clear();  // they are complete only together with the omitted events
    numbers[number] = part.events.size();
  }

  for (std::uint64_t& witness : part.witnesses) witness = numbers[witness];
  return part;
}

Trace excerpt(const Trace& trace, std::uint64_t first) {
  std::set<std::uint64_t> wanted = significant_events(trace);
  wanted.erase(wanted.begin(), wanted.lower_bound(first));
  return excerpt(trace, first, wanted);
}

}  // namespace octet::trace
