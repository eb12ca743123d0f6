#include "graders/stage4-raft/store/wrong_result.h"

#include <algorithm>
#include <set>
#include <stdexcept>
#include <vector>

#include "checker/linearizability/explain/shrink.h"
#include "checker/linearizability/explain/value_text.h"
#include "checker/linearizability/models/sequential.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/witnesses.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::kv::grader {
namespace {

using grading::witnessed_by;

/// Returns the trace's number for the output that has ended a call, or else for its input, or 0.
std::uint64_t latest_event_of(const sim::World& world, const CallRecord& call) {
  using Kind = trace::Event::Kind;
  const trace::Events& events = world.trace();
  for (std::uint64_t number = events.size(); number > 0; --number) {
    const trace::Event& event = events[number - 1];
    if (event.kind == Kind::result && event.id == call.operation_id) return event.cause;
    if (event.kind != Kind::input || event.cause == 0) continue;

    const trace::Event& cause = events[event.cause - 1];
    if (cause.kind == Kind::call && cause.id == call.operation_id) return number;
  }
  return 0;
}

/// Points to the key at the server whose message has ended this call, if the trace shows one.
Description about_source_of(const sim::World& world, const CallRecord& call,
                            const std::string& key) {
  const trace::Events& events = world.trace();
  const std::uint64_t output = latest_event_of(world, call);
  if (output == 0 || events[output - 1].cause == 0) return {};

  const trace::Event& step = events[events[output - 1].cause - 1];
  if (step.kind != trace::Event::Kind::deliver) return {};
  return grading::about_field(step.peer, "values." + key);
}

/// Mentions a value whose text the checker has already shortened and quoted.
Description about_text(std::string_view value) {
  return {"", {.values = {std::string(value)}}};
}

/// A key's history up to the first result that no order of its calls explains.
class WrongResult {
 public:
  WrongResult(const sim::World& world, const Calls& calls, const checker::Recorder& history,
              checker::Violation prefix)
      : world_(world),
        calls_(calls),
        history_(history),
        prefix_(std::move(prefix)),
        wrong_(prefix_.operations[prefix_.found.unexplained]) {}

  Violation describe_after(std::size_t ended) const {
    constexpr std::size_t max_listed = 4;
    constexpr std::size_t max_witnesses = 2;  // more would crowd out the servers' steps
    const CallRecord& call = calls_[index_of(wrong_)];
    const std::string& key = history_.key(ended);

    Description text = about_text(wrong_.result) + about_source_of(world_, call, key);
    text += describe("at client {}, {} of key {} {}", call.node, checker::call_text(wrong_),
                     checker::short_text(key), checker::outcome_text(wrong_));

    const std::vector<std::size_t> related = related_calls(ended);
    if (!related.empty()) {
      text += ", which is impossible given ";
    } else if (prefix_.operations.size() == 1) {
      text += ", although no other call could have changed that key";
    } else {
      text += ", which no other call explains";
    }

    const std::size_t first = related.size() - std::min(related.size(), max_listed);
    if (first > 0) text += fmt::format("{} and ", count_of(first, "earlier call"));
    std::set<std::uint64_t> witnesses = {world_.latest_step(), latest_event_of(world_, call)};
    for (std::size_t i = first; i < related.size(); ++i) {
      if (i > first) text += ", ";
      text += describe_related(related[i]);
      if (i + max_witnesses < related.size()) continue;
      witnesses.insert(latest_event_of(world_, calls_[related[i]]));
      text += grading::about({calls_[related[i]].node});
    }

    Violation violation = text;
    for (const std::uint64_t event : witnesses) violation += witnessed_by({event});
    return violation;
  }

 private:
  static std::size_t index_of(const checker::Operation& operation) { return operation.line - 1; }

  /// Returns the other calls of the smallest history that shows the violation. That history leaves
  /// out calls without an effect, so we add one whose value has been seen, or that has just
  /// `ended`.
  std::vector<std::size_t> related_calls(std::size_t ended) const {
    const auto is_seen = [&](std::size_t call) {
      const std::string value = invocation_of(calls_[call].what).argument;
      const std::string_view seen = wrong_.only_reads() ? wrong_.result : wrong_.expected;
      return !value.empty() && seen.find(value) != seen.npos;
    };

    std::set<std::size_t> related;
    const checker::Shrunk smallest = checker::shrink(prefix_);
    for (const checker::Operation& each : smallest.violation.operations)
      related.insert(index_of(each));

    for (const checker::Operation& each : prefix_.operations) {
      if (!each.may_succeed() && is_seen(index_of(each))) related.insert(index_of(each));
    }
    for (std::size_t call = 0; call < calls_.size(); ++call) {
      if (!history_.has_failed(call) || history_.key(call) != history_.key(ended)) continue;
      if (call == ended || is_seen(call)) related.insert(call);
    }

    related.erase(index_of(wrong_));
    return {related.begin(), related.end()};
  }

  /// Formats a call as, for example, `append "a" (done earlier)`.
  Description describe_related(std::size_t call) const {
    const checker::Invocation what = invocation_of(calls_[call].what);
    const checker::Operation invoked{
        .kind = what.kind, .argument = what.argument, .expected = what.expected};
    return about_text(what.argument) +
           fmt::format("{} ({})", checker::call_text(invoked), outcome_of(call));
  }

  /// Says how a call had ended by the time of the wrong result.
  std::string outcome_of(std::size_t call) const {
    if (history_.has_failed(call)) return "ended as Failed";

    const auto operation = std::ranges::find(prefix_.operations, call, index_of);
    if (!operation->is_known()) return "outcome unknown";
    return fmt::format("{} {}",
                       operation->only_stores() ? "done" : checker::outcome_text(*operation),
                       operation->returned < wrong_.called ? "earlier" : "meanwhile");
  }

  const sim::World& world_;
  const Calls& calls_;
  const checker::Recorder& history_;
  checker::Violation prefix_;
  checker::Operation wrong_;
};

}  // namespace

Violation about_call(const sim::World& world, const CallRecord& call) {
  return grading::about({call.node}) + witnessed_by({latest_event_of(world, call)});
}

Violation check_results(const sim::World& world, const Calls& calls,
                        const checker::Recorder& history, std::size_t ended) {
  using Verdict = checker::Linearizability::Verdict;
  const checker::Operations operations = history.operations_on(history.key(ended));
  if (operations.empty()) return {};

  const checker::Linearizability found = checker::check_linearizability(operations);
  if (found.verdict == Verdict::yes) return {};
  if (found.verdict == Verdict::undecided)
    throw std::logic_error("a history of this test is too long for the checker");

  const WrongResult wrong(world, calls, history, checker::first_violation(operations, found));
  return wrong.describe_after(ended);
}

}  // namespace octet::kv::grader
