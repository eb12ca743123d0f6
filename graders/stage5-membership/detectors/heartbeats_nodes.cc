#include "graders/stage5-membership/detectors/heartbeats_nodes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "runtime/describe.h"
#include "testing/node_lists.h"

namespace octet::membership::grader {
namespace {

std::string format_nodes(const std::set<NodeId>& nodes) {
  std::vector<std::uint32_t> numbers;
  for (const NodeId node : nodes) numbers.push_back(node.value);
  return nodes.empty() ? "nobody" : fmt::format("{}", fmt::join(numbers, ", "));
}

}  // namespace

HeartbeatNodes::HeartbeatNodes(sim::World& world, std::size_t size, HeartbeatConfig config,
                               bool absent)
    : world_(world), config_(std::move(config)) {
  config_.nodes = {4, 35, 66, 97, 1, 0xffff'ffff};
  config_.nodes.resize(size + (absent ? 1 : 0));
  for (std::size_t i = 0; i < size; ++i) {
    const NodeId id = ids()[i];
    world.add(id, [config = config_] {
      return grading::audited<make_heartbeats, HeartbeatView>(config);
    });
    world.listen<HeartbeatOutput>(
        id, [this, id](const HeartbeatOutput& output) { on_output(id, output); });
  }
}

std::set<NodeId>& HeartbeatNodes::reported(NodeId id) {
  return reported_[{id, world_.incarnation(id)}];
}

void HeartbeatNodes::on_output(NodeId id, const HeartbeatOutput& output) {
  const auto* const suspicion = std::get_if<Suspected>(&output);
  const NodeId about = suspicion != nullptr ? suspicion->node : std::get<Trusted>(output).node;
  const bool is_new =
      suspicion != nullptr ? reported(id).insert(about).second : reported(id).erase(about) > 0;
  if (is_new) return;
  world_.fail(
      "a node reports changes",
      describe(
          "node {} must report each change once, but it reports twice in a row that it {} node {}",
          id, suspicion != nullptr ? "suspects" : "trusts", about) +
          cite("5a.3"));
}

sim::Observation HeartbeatNodes::expect_steady_heartbeats() {
  return world_.observe([this, last = std::map<std::pair<NodeId, NodeId>, Duration>()](
                            const sim::SentMessage& sent) mutable {
    Duration& before = last.try_emplace({sent.from, sent.to}, world_.now()).first->second;
    const Duration pause = world_.now() - std::exchange(before, world_.now());
    if (pause > config_.heartbeat_interval * 21 / 20) {  // 5% slack for disk latency
      world_.fail(
          "a node sends in every interval",
          describe(
              "node {} must send to node {} once per heartbeat_interval, but it has paused for {}",
              sent.from, sent.to, codec::duration_text(pause)) +
              cite("5a.2"));
    }
  });
}

void HeartbeatNodes::expect_suspected(const std::set<NodeId>& nodes, const Violation& because,
                                      const std::vector<NodeId>& cut_off) {
  for (const NodeId id : grading::without(world_.ids(), cut_off)) {
    if (!world_.is_up(id)) continue;
    std::set<NodeId> expected = nodes;
    expected.erase(id);

    const std::set<NodeId> shown = world_.view<HeartbeatView>(id).suspected;
    if (shown != expected) {
      grading::fail(describe("node {} must suspect {}, because ", id, format_nodes(expected)) +
                    because + "; but it suspects " + format_nodes(shown));
    }
    if (reported(id) != expected) {
      grading::fail(describe("the view of node {} says that it suspects {}, but its outputs say "
                             "that it suspects {}",
                             id, format_nodes(expected), format_nodes(reported(id))) +
                    cite("5a.3"));
    }
  }
}

}  // namespace octet::membership::grader
