#include "graders/stage4-raft/servers.h"

#include <algorithm>

namespace octet::raft::grader {
namespace {

std::shared_ptr<Traffic> measure_matching(
    World& world, const std::function<bool(const sim::SentMessage&)>& counts) {
  struct Measurement : Traffic {
    sim::Observation observation;
  };
  const auto measurement = std::make_shared<Measurement>();

  measurement->observation =
      world.observe([counts, traffic = measurement.get()](const sim::SentMessage& sent) {
        if (!counts(sent)) return;
        ++traffic->messages;
        traffic->bytes += sent.bytes.size();
        traffic->largest = std::max<std::uint64_t>(traffic->largest, sent.bytes.size());
      });
  return measurement;
}

}  // namespace

std::vector<NodeId> servers_of_size(std::size_t size) {
  return grading::first_of({21, 4, 9, 37, 2, 50, 13}, size);
}

Config with_long_timeouts() {
  return {.servers = {}, .election_timeout = 1min, .heartbeat_interval = 20s};
}

Config with_max_bytes(std::size_t bytes) {
  return {.servers = {}, .max_bytes = bytes};
}

Config with_reads(Reads reads, std::uint32_t max_drift_ppm) {
  return {.servers = {}, .reads = reads, .max_drift_ppm = max_drift_ppm};
}

bool contains(const std::vector<NodeId>& servers, NodeId id) {
  return std::ranges::find(servers, id) != servers.end();
}

std::optional<NodeId> latest_leader(const World& world, const std::vector<NodeId>& among,
                                    const std::function<Status(NodeId)>& status) {
  std::optional<NodeId> leader;
  Term latest{};
  for (const NodeId id : among) {
    if (!world.is_up(id)) continue;
    const Status now = status(id);
    if (now.term > latest) leader.reset();
    latest = std::max(latest, now.term);
    if (now.role == Role::leader && now.term == latest) leader = id;
  }
  return leader;
}

bool may_lose_state(const World& world, NodeId id, const std::vector<NodeId>& servers,
                    const std::function<Status(NodeId)>& status) {
  const auto remembers = [&](NodeId other) {
    return other != id && world.is_up(other) && !status(other).is_recovering;
  };
  const auto remember = static_cast<std::size_t>(std::ranges::count_if(servers, remembers));
  return world.is_durable(id) && remember > servers.size() / 2;
}

std::shared_ptr<Traffic> measure(World& world, const std::vector<NodeId>& receivers,
                                 std::optional<NodeId> sender) {
  return measure_matching(world, [=](const sim::SentMessage& sent) {
    return !sent.is_lost && contains(receivers, sent.to) && sent.from == sender.value_or(sent.from);
  });
}

std::shared_ptr<Traffic> measure_including_lost(World& world,
                                                const std::vector<NodeId>& receivers) {
  return measure_matching(world,
                          [=](const Envelope& sent) { return contains(receivers, sent.to); });
}

}  // namespace octet::raft::grader
