#include "graders/stage3-partitioning/quorums/model.h"

#include <algorithm>
#include <array>

#include "graders/harness/world/models.h"
#include "runtime/contains.h"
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

Description missed_item(const model_checker::Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    for (const GetResult& got : reads_at(at, id)) {
      if (!reads_an_item(got.number)) continue;  // check_request_numbers() reports it
      const auto shows = [&](const char* item) { return contains(got.values, item); };
      const char* const item = packing_list.at(got.number / 2 - 1);
      if (shows(item) || shows(packing_list.back())) continue;
      return describe(
          "read {} at node {} began after \"{}\" was Stored, but shows neither it nor a value that "
          "replaced it (3e.3)",
          got.number, id, item);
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
                NextRequests next) {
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
  model.invariant(
      "responses match requests", [=](const model_checker::Snapshot& at) -> Description {
        for (const NodeId id : at.nodes()) {
          for (const Output& output : at.outputs<Output>(id)) {
            const std::uint64_t number = number_of(output);
            const bool has_read = std::holds_alternative<GetResult>(output);
            if (!is_success(output) || (has_read ? is_read : is_write)(number)) continue;

            return describe(
                "node {} responds with {} to request {}, but no {} has that number (3e.6)", id,
                has_read ? "GetResult" : "Stored", number, has_read ? "Get" : "Put or Delete");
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
