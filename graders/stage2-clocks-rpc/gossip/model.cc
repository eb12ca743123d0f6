#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/world/models.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::gossip::rumor::grader {
namespace {

Violation check_heard_once(const model_checker::Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    std::set<std::string> unheard = {"tea at four", "no milk"};
    for (const Output& output : at.outputs<Output>(id)) {
      const std::string& text = std::get<Delivered>(output).rumor;
      if (unheard.erase(text) == 1) continue;
      return describe("process {} reports {} more often than it was broadcast", id, quote(text)) +
             cite("2g.1");
    }
  }
  return {};
}

model_checker::Model two_rumors() {
  const Config config{
      .members = {1, 2, 3, 4}, .fanout = 2, .round_interval = std::chrono::milliseconds(100)};
  model_checker::Model model{.nodes = config.members,
                             .make = [config](NodeId) { return make_rumor(config); },
                             .inputs = {{1, encode(Input(Broadcast{"tea at four"}))},
                                        {2, encode(Input(Broadcast{"no milk"}))}},
                             .max_duplicates = 1};
  return model.invariant("exactly once", check_heard_once);
}

const grading::NamedModel rumor_model(
    "2g", "rumor",
    "Four processes spread two rumors with a fanout of 2. Let a process hear a rumor twice, and "
    "see whether both rumors share a round.",
    two_rumors);

}  // namespace
}  // namespace octet::gossip::rumor::grader

namespace octet::gossip::anti_entropy::grader {
namespace {

const std::vector<std::pair<NodeId, Put>> model_puts = {{1, {"limit", "50"}},
                                                        {1, {"color", "red"}},
                                                        {2, {"limit", "80"}},
                                                        {2, {"color", "blue"}},
                                                        {3, {"limit", "99"}}};

Violation check_values_were_put(const model_checker::Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    for (const auto& [key, value] : at.view<Contents>(id)->values) {
      if (std::ranges::contains(model_puts, Put{key, value}, &std::pair<NodeId, Put>::second))
        continue;
      return describe("process {} shows {} for the key {}, but no process has put that", id,
                      quote(value), quote(key)) +
             cite("2g.4");
    }
  }
  return {};
}

model_checker::Model three_copies() {
  const Config config{.members = {1, 2, 3}, .interval = std::chrono::milliseconds(100)};
  model_checker::Model model{.nodes = config.members,
                             .make = [config](NodeId) { return make_anti_entropy(config); },
                             .max_duplicates = 1};
  for (const auto& [id, put] : model_puts) model.inputs.push_back({id, encode(Input(put))});
  return model.invariant("values were put", check_values_were_put);
}

const grading::NamedModel entropy_model(
    "2g", "entropy",
    "Three processes compare their keys. Delay an old value until its receiver has a newer one, "
    "and watch the card: the old value must not return.",
    three_copies);

}  // namespace
}  // namespace octet::gossip::anti_entropy::grader
