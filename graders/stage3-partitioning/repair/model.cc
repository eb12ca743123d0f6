#include "graders/stage3-partitioning/quorums/model.h"

#include <algorithm>

#include "graders/harness/world/models.h"
#include "runtime/describe.h"

namespace octet::store::grader {
namespace {

/// Request 1 writes the key, request 2 reads it, request 3 deletes the result, and later requests
/// read.
std::vector<Input> delete_and_read(const Output& output) {
  const std::uint64_t next = number_of(output) + 1;
  if (next <= 4 && !is_success(output)) return {};
  if (next != 3) return {Get{next, "x"}};
  const auto* const got = std::get_if<GetResult>(&output);
  if (got == nullptr) return {};  // check_request_numbers() reports it
  return {Delete{next, "x", got->context}};
}

bool writes_or_deletes(std::uint64_t number) {
  return number == 1 || number == 3;
}

bool reads_the_key(std::uint64_t number) {
  return number > 0 && !writes_or_deletes(number);
}

Violation deleted_value_is_back(const model_checker::Snapshot& at) {
  for (const GetResult& got : reads_at(at, /*node=*/9)) {
    if (got.number < 4 || got.values.empty()) continue;
    return describe("a deleted value must not come back, but read {} shows it", got.number) +
           cite("3f.1");
  }
  return "";
}

bool has_a_value(const std::map<Slot, View::Keys>& slots) {
  return std::ranges::any_of(slots, [](const auto& slot) {
    return slot.second.contains("x") && !slot.second.at("x").empty();
  });
}

Violation stored_value_is_nowhere(const model_checker::Snapshot& at) {
  if (std::ranges::none_of(at.outputs<Output>(9), is_success)) return "";
  for (const NodeId id : at.nodes()) {
    const View* const view = at.view<View>(id);
    if (view == nullptr || has_a_value(view->slots) || has_a_value(view->hints)) return "";
  }
  return "a Stored value must stay in a slot or a hint, but no node has it" + cite("3f.2");
}

const grading::NamedModel stale_replicas(
    "3f", "stale",
    "Node 9 writes x, reads it, deletes it and reads it again, with R = W = 2 of 3. Let one "
    "replica miss a write, and repair it by a read or a comparison. Can the deleted value come "
    "back?",
    [] {
      model_checker::Model model = four_nodes({});
      add_client(model, /*node=*/9, {Put{1, "x", "tent"}}, delete_and_read);
      check_request_numbers(model, reads_the_key, writes_or_deletes);
      return model.invariant("deleted values stay deleted", deleted_value_is_back);
    });

const grading::NamedModel hinted_writes(
    "3f", "hints",
    "Quorums are sloppy, and node 9 is the only fallback for x. Let its write reach just one "
    "owner, and make it retry. Then lose messages while it hands off its hints.",
    [] {
      model_checker::Model model = four_nodes({.sloppy = true});
      model.inputs.push_back({9, encode(Input(Put{1, "x", "tent"}))});
      return model.invariant("Stored values stay", stored_value_is_nowhere);
    });

}  // namespace
}  // namespace octet::store::grader
