#include <map>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/world/models.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::queue::grader {
namespace {

constexpr NodeId model_queue = 9;
constexpr Config model_config{.visibility_timeout = std::chrono::seconds(10), .max_deliveries = 2};

// Enqueues use tags 1 and 2, and Receives use the tags after those.
const std::map<std::uint64_t, std::string> model_bodies = {{1, "a"}, {2, "b"}};
constexpr std::uint64_t first_receive_tag = 3;
constexpr std::uint64_t last_receive_tag = 10;

Violation check_deliveries(const model_checker::Snapshot& at) {
  std::set<std::uint64_t> receipts = {0};  // 0 is never valid, so it counts as used
  std::map<std::string, std::uint32_t> counts;
  for (const Output& output : at.outputs<Output>(model_queue)) {
    const auto* delivery = std::get_if<Delivery>(&output);
    if (delivery == nullptr) continue;
    if (!receipts.insert(delivery->receipt).second)
      return describe("a receipt must be new and not 0, but the queue gives out {}",
                      delivery->receipt) +
             cite("2h.3");
    if (++counts[delivery->body] > model_config.max_deliveries)
      return describe("the queue delivers {} more than max_deliveries times",
                      quote(delivery->body)) +
             cite("2h.5").as(FailureKind::safety);
  }
  return {};
}

/// Checks that the queue doesn't report Empty before delivering every accepted message. We stop at
/// a Receive whose response was lost in a crash, since it might have hidden a message.
Violation check_accepted(const model_checker::Snapshot& at) {
  std::set<std::string> undelivered;
  std::uint64_t next_tag = first_receive_tag;
  for (const Output& output : at.outputs<Output>(model_queue)) {
    if (const auto* accepted = std::get_if<Accepted>(&output)) {
      if (model_bodies.contains(accepted->tag)) undelivered.insert(model_bodies.at(accepted->tag));
    } else if (const auto* delivery = std::get_if<Delivery>(&output)) {
      if (delivery->tag != next_tag++) break;
      undelivered.erase(delivery->body);
    } else if (const auto* empty = std::get_if<Empty>(&output)) {
      if (empty->tag != next_tag++) break;
      if (undelivered.empty()) continue;
      return describe("the queue has accepted {} and never delivered it, but answers Empty",
                      quote(*undelivered.begin())) +
             cite("2h.1");
    }
  }
  return {};
}

std::vector<Bytes> acknowledgement_of(const Bytes& bytes) {
  Output output;
  decode(bytes, output);
  const auto* delivery = std::get_if<Delivery>(&output);
  if (delivery == nullptr) return {};
  return {encode(Input(Acknowledge{delivery->receipt}))};
}

model_checker::Model two_messages() {
  model_checker::Model model{.nodes = {model_queue},
                             .make = [](NodeId) { return make_queue(model_config); },
                             .applications = {{model_queue, acknowledgement_of}},
                             .max_crashes = 1};

  for (const auto& [tag, body] : model_bodies) {
    model.inputs.push_back({model_queue, encode(Input(Enqueue{tag, body}))});
  }
  for (std::uint64_t tag = first_receive_tag; tag <= last_receive_tag; ++tag) {
    model.inputs.push_back({model_queue, encode(Input(Receive{tag}))});
  }

  return model.invariant("deliveries", check_deliveries)
      .invariant("nothing is lost", check_accepted);
}

const grading::NamedModel queue_model(
    "2h", "queue",
    "You are the producer and the consumers of two messages, and max_deliveries is 2. Acknowledge "
    "too late, and crash the queue between a record and its response.",
    two_messages);

}  // namespace
}  // namespace octet::queue::grader
