#include "graders/stage3-partitioning/quorums/model.h"

#include <algorithm>
#include <array>
#include <set>

#include "graders/harness/world/models.h"
#include "graders/harness/world/sandbox_inputs.h"
#include "runtime/describe.h"

namespace octet::store::grader {
namespace {

/// Request 2i + 1 writes item i, and request 2i + 2 reads it back. Only the last write uses a
/// context.
constexpr std::array packing_list = {"stove", "map", "tent", "all"};

bool reads_an_item(std::uint64_t number) {
  return number % 2 == 0 && number > 0 && number <= 2 * packing_list.size();
}

bool writes_an_item(std::uint64_t number) {
  return reads_an_item(number + 1);
}

Put put_of_item(std::size_t item, const std::string& context = {}) {
  return {2 * item + 1, "x", packing_list.at(item), context};
}

std::vector<Input> read_after_write(const Output& output) {
  if (std::holds_alternative<Stored>(output)) return {Get{number_of(output) + 1, "x"}};
  const auto* const got = std::get_if<GetResult>(&output);
  if (got != nullptr && got->number == 2) return {put_of_item(3, got->context)};
  return {};
}

Violation missed_item(const model_checker::Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    for (const GetResult& got : reads_at(at, id)) {
      if (!reads_an_item(got.number)) continue;  // check_request_numbers() reports it
      const auto shows = [&](const char* item) { return std::ranges::contains(got.values, item); };
      const char* const item = packing_list.at(got.number / 2 - 1);
      if (shows(item) || shows(packing_list.back())) continue;
      return describe(
                 "read {} at node {} began after {} was Stored, but shows neither it nor a "
                 "value that replaced it",
                 got.number, id, quote(item)) +
             cite("3e.3");
    }
  }
  return "";
}

model_checker::Model hikers(std::size_t reads) {
  model_checker::Model model = four_nodes({.reads = reads});
  add_client(model, 9, {put_of_item(0), put_of_item(1)}, read_after_write);
  add_client(model, 21, {put_of_item(2)}, read_after_write);
  check_request_numbers(model, reads_an_item, writes_an_item);

  if (reads > 1) return model.invariant("Stored values stay", missed_item);
  return model.goal("a read misses a write that was Stored before it began",
                    [](const model_checker::Snapshot& at) { return !missed_item(at).empty(); });
}

/// In the sandbox, each blind write begins a round of four consecutively numbered requests.
enum class Step : std::uint8_t { blind_write, read, replacing_write, last_read };
constexpr std::uint64_t steps_per_round = 4;

Step step_of(std::uint64_t number) {
  return static_cast<Step>(number % steps_per_round);
}

bool is_sandbox_read(std::uint64_t number) {
  return step_of(number) == Step::read || step_of(number) == Step::last_read;
}

bool is_sandbox_write(std::uint64_t number) {
  return !is_sandbox_read(number);
}

/// Node 9 writes "a1" in its first round and replaces it with "A1". Node 21 uses "b1" and "B1".
std::string sandbox_value(NodeId client, std::uint64_t write) {
  const char first_letter = step_of(write) == Step::blind_write ? 'a' : 'A';
  const auto letter = static_cast<char>(first_letter + (client == NodeId(9) ? 0 : 1));
  return letter + std::to_string(write / steps_per_round);
}

std::vector<Input> continue_round(NodeId client, const Output& output) {
  const std::uint64_t next = number_of(output) + 1;
  if (std::holds_alternative<Stored>(output)) return {Get{next, "x"}};

  const auto* const got = std::get_if<GetResult>(&output);
  if (got == nullptr || step_of(next) != Step::replacing_write) return {};
  return {Put{next, "x", sandbox_value(client, next), got->context}};
}

/// A write can replace only values that some read has returned, so all others must stay visible.
Violation missed_value(const model_checker::Snapshot& at) {
  std::set<std::string> seen;
  for (const NodeId id : at.nodes()) {
    for (const GetResult& got : reads_at(at, id)) seen.insert(got.values.begin(), got.values.end());
  }

  for (const NodeId id : at.nodes()) {
    for (const GetResult& got : reads_at(at, id)) {
      const std::string value = sandbox_value(id, got.number - 1);
      if (!is_sandbox_read(got.number) || seen.contains(value)) continue;
      return describe("a read at node {} began after {} was Stored, but doesn't show it", id,
                      quote(value)) +
             cite("3e.3");
    }
  }
  return "";
}

model_checker::Model endless_writes() {
  model_checker::Model model = four_nodes({});
  for (const NodeId client : {NodeId(9), NodeId(21)}) {
    std::vector<Input> writes;
    for (std::uint64_t round = 1; round <= grading::sandbox_inputs; ++round) {
      const std::uint64_t number = round * steps_per_round;
      writes.emplace_back(Put{number, "x", sandbox_value(client, number)});
    }
    add_client(model, client, writes,
               [client](const Output& output) { return continue_round(client, output); });
  }

  check_request_numbers(model, is_sandbox_read, is_sandbox_write);
  return model.invariant("Stored values stay", missed_value);
}

const grading::NamedModel quorums_sandbox(
    "3e", "sandbox",
    "N = 3 and R = W = 2, and the key x lives on nodes 4, 21 and 37. What happens to writes that "
    "know nothing of each other?",
    endless_writes);

const grading::NamedModel overlapping_quorums(
    "3e", "overlap",
    "N = 3 and R = W = 2. Nodes 9 and 21 write x, and can read it after each Stored. Make siblings "
    "and replace them, or crash node 9 between two writes.",
    [] { return hikers(/*reads=*/2); });

const grading::NamedModel disjoint_quorums("3e", "no-overlap",
                                           "N = 3, W = 2 and R = 1. Even correct nodes can return "
                                           "a stale value here, so that is not an error.",
                                           [] { return hikers(/*reads=*/1); });

}  // namespace

model_checker::Model four_nodes(const Setup& setup) {
  Config config = config_of(setup);
  const std::vector<NodeId> nodes = nodes_of_size(4);
  if (setup.sloppy) {  // only nodes in the map can be fallbacks, so give node 9 a slot
    SlotMap& map = config.initial_map;
    map.owners = {21, 4, 37, 21, 4, 37};
    const slots::Partition other{1 - slots::number(slots::partition_of(map, "x"))};
    map.owners.at(slots::number(slots::slot_of(map, other, 0))) = nodes.back();
  }

  return {.nodes = nodes,
          .make = [config](NodeId) { return make_store_node(config); },
          .max_crashes = 1,
          .max_duplicates = 1};
}

void add_client(model_checker::Model& model, NodeId node, const std::vector<Input>& first,
                const NextRequests& next) {
  for (const Input& input : first) model.inputs.push_back({node, encode(input)});

  model.applications[node] = [next](const Bytes& bytes) {
    Output output;
    decode(bytes, output);
    std::vector<Bytes> requests;
    for (const Input& input : next(output)) requests.push_back(encode(input));
    return requests;
  };
}

void check_request_numbers(model_checker::Model& model, IsRequest is_read, IsRequest is_write) {
  model.invariant("responses match requests", [=](const model_checker::Snapshot& at) -> Violation {
    for (const NodeId id : at.nodes()) {
      for (const Output& output : at.outputs<Output>(id)) {
        const std::uint64_t number = number_of(output);
        const bool has_read = std::holds_alternative<GetResult>(output);
        if (!is_success(output) || (has_read ? is_read : is_write)(number)) continue;

        return describe("node {} responds with {} to request {}, but no {} has that number", id,
                        has_read ? "GetResult" : "Stored", number,
                        has_read ? "Get" : "Put or Delete") +
               cite("3e.6");
      }
    }
    return "";
  });
}

std::vector<GetResult> reads_at(const model_checker::Snapshot& at, NodeId node) {
  std::vector<GetResult> reads;
  for (const Output& output : at.outputs<Output>(node)) {
    if (const auto* const got = std::get_if<GetResult>(&output)) reads.push_back(*got);
  }
  return reads;
}

}  // namespace octet::store::grader
