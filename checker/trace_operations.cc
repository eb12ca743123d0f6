#include "checker/trace_operations.h"

#include <fmt/format.h>

#include <map>

#include "runtime/trace/json_lines.h"

namespace octet::checker {
namespace {

/// A tour, and the trace of a very long run, begin with a note about what came before.
bool begins_in_the_middle(const trace::Trace& run) {
  if (run.events.empty()) return false;
  const trace::Event& first = run.events.front();
  return first.kind == trace::Event::Kind::note && first.at > Duration::zero();
}

}  // namespace

std::vector<trace::Operation> all_operations(const trace::Trace& run) {
  if (begins_in_the_middle(run)) {
    throw trace::ParseError(
        "event 1: the trace omits the beginning of its run, so it can't be checked");
  }

  std::map<std::uint64_t, NodeId> clients;  // of the open calls, by operation id
  std::uint64_t number = 0;
  for (const trace::Event& event : run.events) {
    ++number;
    if (!event.is_client_event()) continue;
    const auto expect = [&](bool holds, const char* problem) {
      if (!holds) throw trace::ParseError(fmt::format("event {}: {}", number, problem));
    };

    if (event.kind == trace::Event::Kind::call) {
      expect(clients.emplace(event.id, event.node).second, "another open call has the same id");
      continue;
    }

    const auto call = clients.extract(event.id);
    expect(!call.empty() && call.mapped() == event.node, "this result has no matching call");
    expect(event.name == name_of(trace::outcome_of(event.name)),
           "the name of a result must be ok, failed or unknown");
  }
  return trace::operations(run);
}

}  // namespace octet::checker
