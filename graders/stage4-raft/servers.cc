#include "graders/stage4-raft/servers.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "graders/harness/world/about.h"
#include "runtime/codec/json.h"

namespace octet::raft::grader {
namespace {

std::shared_ptr<Traffic> measure_matching(
    World& world, const std::vector<NodeId>& receivers, std::optional<NodeId> sender,
    const std::function<bool(const sim::SentMessage&)>& counts) {
  struct Measurement : Traffic {
    sim::Observation observation;
  };
  const auto measurement = std::make_shared<Measurement>();
  measurement->scope = {.from = sender, .since = world.now()};
  if (receivers.size() == 1) measurement->scope.to = receivers.front();

  measurement->observation =
      world.observe([counts, traffic = measurement.get()](const sim::SentMessage& sent) {
        if (!counts(sent)) return;
        ++traffic->messages;
        traffic->bytes += sent.bytes.size();
        traffic->largest = std::max<std::uint64_t>(traffic->largest, sent.bytes.size());
      });
  return measurement;
}

/// Formats a group such as "servers 4 and 9 are followers in term 3".
Description describe_role(const std::set<NodeId>& ids, Role role, Term term) {
  const std::string noun = name_of(role);
  return describe("{} {} in term {}", names(ids),
                  ids.size() == 1 ? "is a " + noun : "are " + noun + "s", number(term));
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

Violation no_leader(const World& world, const std::vector<NodeId>& among,
                    const std::function<Status(NodeId)>& status, const std::string& role_path,
                    Duration within, const Citation& rule) {
  const Violation expected =
      fmt::format("expected a leader in the latest term within {}", codec::duration_text(within)) +
      rule;

  std::vector<NodeId> running = among;
  std::erase_if(running, [&](NodeId id) { return !world.is_up(id); });
  if (running.empty()) return expected + ", but no server is up";

  std::map<std::pair<Term, Role>, std::set<NodeId>> groups;
  for (const NodeId id : running) groups[{status(id).term, status(id).role}].insert(id);
  Description roles;
  for (const auto& [standing, ids] : groups) {
    roles += roles.empty() ? ", but " : "; ";
    roles += describe_role(ids, standing.second, standing.first);
  }
  if (const std::vector<NodeId> down = without(among, running); !down.empty()) {
    roles += describe("; {} {} down", names({down.begin(), down.end()}),
                      down.size() == 1 ? "is" : "are");
  }

  const NodeId subject = std::ranges::max(running, {}, [&](NodeId id) {
    const Status now = status(id);
    return std::tuple(now.role == Role::leader, now.role == Role::candidate, now.term);
  });
  const NodeId farthest_behind = *groups.begin()->second.begin();
  return grading::about({subject, farthest_behind}) + about_field(subject, role_path) + expected +
         roles;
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
  return measure_matching(world, receivers, sender, [=](const sim::SentMessage& sent) {
    return !sent.is_lost && std::ranges::contains(receivers, sent.to) &&
           sent.from == sender.value_or(sent.from);
  });
}

std::shared_ptr<Traffic> measure_including_lost(World& world,
                                                const std::vector<NodeId>& receivers) {
  return measure_matching(world, receivers, /*sender=*/{}, [=](const Envelope& sent) {
    return std::ranges::contains(receivers, sent.to);
  });
}

}  // namespace octet::raft::grader
