#include "testing/system/history.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

#include "checker/linearizability/explain/violation.h"

namespace octet::grading {
namespace {

using Verdict = checker::Linearizability::Verdict;

Description description_of(const Shown& shown) {
  return shown.name + describe_json(shown.json);
}

}  // namespace

void CallHistory::call(NodeId client, Bytes input) {
  Invocation invocation = specification_.invocation(input);
  std::deque<Call>& on_key = calls_[invocation.key];
  open_calls_[client] =
      &on_key.emplace_back(client, std::move(input), std::move(invocation), ++events_);
}

Violation CallHistory::complete(NodeId client, Bytes output, std::uint64_t witness) {
  const auto open = open_calls_.extract(client);
  if (open.empty()) {
    return "client " + mention(client) + " emits " +
           description_of(specification_.show_output(output)) +
           " while it has no open call. Each call must get exactly one output";
  }

  Call& call = *open.mapped();
  call.completion = specification_.completion(output);
  call.output = std::move(output);
  call.witness = witness;
  if (call.completion.outcome == Outcome::ok) call.returned = ++events_;
  return {};
}

const Bytes* CallHistory::open_call(NodeId client) const {
  const auto open = open_calls_.find(client);
  return open == open_calls_.end() ? nullptr : &open->second->input;
}

Violation CallHistory::check_all() const {
  for (const std::string& key : calls_ | std::views::keys) {
    if (Violation violation = check(key); !violation.empty()) return violation;
  }
  return {};
}

Violation CallHistory::check(const std::string& key) const {
  Calls calls;
  checker::Operations operations;
  for (const Call& call : calls_.at(key)) {
    if (call.completion.outcome == Outcome::failed) continue;
    calls.push_back(&call);
    operations.push_back(operation_of(call));
  }

  checker::Linearizability found = specification_.apply
                                       ? checker::check_linearizability(operations, model_of(calls))
                                       : checker::check_linearizability(operations);
  if (found.verdict == Verdict::yes) return {};
  if (found.verdict == Verdict::undecided) {
    return "we can't decide whether the calls are linearizable, because too many overlap or have "
           "no "
           "result. Use fewer clients, or give the model a key()";
  }

  // Our own models look ahead, so they can fail before the result that is to blame. The calls of
  // the shortest failing prefix keep their indexes.
  if (!specification_.apply) found = checker::first_violation(operations, found).found;
  return explain(calls, found);
}

checker::Operation CallHistory::operation_of(const Call& call) const {
  checker::Operation operation{
      .client = call.client.value, .called = call.called, .returned = call.returned};
  if (specification_.apply) {
    operation.kind = checker::Operation::Kind::cas;
    operation.argument = call.input;
    operation.result = call.output;
    return operation;
  }

  operation.kind = call.invocation.kind;
  operation.succeeded = call.completion.succeeded;
  operation.argument = call.invocation.argument;
  operation.expected = call.invocation.expected;
  operation.result = call.completion.value;
  return operation;
}

checker::CustomModel CallHistory::model_of(const Calls& calls) const {
  const auto apply = [this, &calls](Bytes object, std::size_t index) -> std::optional<Bytes> {
    const Call& call = *calls[index];
    const Bytes output = specification_.apply(object, call.input);
    if (call.completion.outcome == Outcome::ok && output != call.output) return std::nullopt;
    return object;
  };
  return {specification_.initial_object, apply};
}

Description CallHistory::describe_call(const Call& call) const {
  return "client " + mention(call.client) + "'s " +
         description_of(specification_.show_input(call.input));
}

/// Names the call that can't be explained, and the latest write and other call that it contradicts.
Violation CallHistory::explain(const Calls& calls, const checker::Linearizability& found) const {
  const Call& wrong = *calls[found.unexplained];
  Violation violation = describe_call(wrong) + " returns " +
                        description_of(specification_.show_output(wrong.output)) +
                        ", which no order of the calls explains" + expected_results(calls, found);

  Calls earlier = calls;
  std::erase_if(earlier, [&](const Call* call) { return call->returned > wrong.called; });
  std::ranges::sort(earlier, std::greater(), &Call::returned);
  const auto write =
      std::ranges::find_if(earlier, [this](const Call* call) { return may_write(*call); });

  Calls cited;
  if (write != earlier.end() && write != earlier.begin()) cited.push_back(*write);
  if (!earlier.empty()) cited.push_back(earlier.front());

  for (const Call* const call : cited) {
    violation += (call == cited.front() ? ". Before it began, " : ", and ") + describe_call(*call) +
                 " had returned " + description_of(specification_.show_output(call->output));
    if (call->witness > 0) violation.witnesses.push_back(call->witness);
  }
  if (wrong.witness > 0) violation.witnesses.push_back(wrong.witness);
  return violation;
}

/// Returns text such as " (the model returns Value{3})".
std::string CallHistory::expected_results(const Calls& calls,
                                          const checker::Linearizability& found) const {
  if (!specification_.apply) return {};

  std::set<Bytes> outputs;
  for (const checker::Explanation& explanation : found.explanations) {
    Bytes object = specification_.initial_object;
    for (const std::size_t index : explanation.order)
      specification_.apply(object, calls[index]->input);
    outputs.insert(specification_.apply(object, calls[found.unexplained]->input));
  }

  std::string text;
  for (const Bytes& output : outputs)
    text += (text.empty() ? " (the model returns " : " or ") +
            description_of(specification_.show_output(output));
  return text.empty() ? "" : text + ")";
}

/// For an object of the user's own, we guess this from the call's effect on a new object.
bool CallHistory::may_write(const Call& call) const {
  if (!specification_.apply) return !operation_of(call).only_reads();

  Bytes object = specification_.initial_object;
  specification_.apply(object, call.input);
  return object != specification_.initial_object;
}

}  // namespace octet::grading
