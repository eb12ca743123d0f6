#include "graders/stage4-raft/cluster.h"

#include <algorithm>
#include <array>

#include "graders/stage4-raft/watched_node.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::raft::grader {
namespace {

Citations raft_paper() {
  return {.agreement = cite("4b.4").see("State Machine Safety, §5.4"),
          .majority = cite("4b.5").see("§5.3"),
          .leader = cite("4a.6").see("§5.2"),
          .progress = cite("4b.6").see("§5.3"),
          .refusal = cite("4b.8")};
}

Config with_servers(Config config, std::size_t size) {
  if (config.servers.empty()) config.servers = servers_of_size(size);
  return config;
}

/// Whether the running test is about a rule of log replication other than catching up (4b.6).
bool is_about_other_rule_of_replication() {
  constexpr std::array rules = {"4a.5", "4b.2", "4b.5", "4b.7", "4b.8"};
  return std::ranges::any_of(rules, grading::is_claimed) && !grading::is_claimed("4b.6");
}

}  // namespace

Cluster::Cluster(World& world, std::size_t size, const Config& config, std::size_t spares,
                 const ServerFactory& make)
    : LogCluster(
          world,
          {with_servers(config, size).servers, config.election_timeout, config.heartbeat_interval},
          spares, raft_paper()),
      config_(with_servers(config, size)),
      figure3_(world, start([this, make] { return watched(make(config_)); }), agreement_,
               /*min_votes=*/spares > 0 ? 1 : majority()) {
  if (is_about_other_rule_of_replication()) allow_lagging_followers();

  world.allow_playback<Input>({"4a.1", "4a.2", "4a.3", "4a.4", "4a.5", "4b.1", "4b.2", "4b.3",
                               "4b.4", "4b.5", "4b.8", "4c.1", "4c.2", "4c.3"},
                              [this](NodeId at, const Input& input) {
                                if (const auto* proposal = std::get_if<Propose>(&input))
                                  propose(at, proposal->command);
                              });
}

std::unique_ptr<AnyNode> Cluster::watched(std::unique_ptr<AnyNode> server) {
  return std::make_unique<WatchedNode<NoView>>(std::move(server), [this](const AnyStep& step) {
    if (step.cause == AnyStep::Cause::message) figure3_.note_message(step.from, step.id);
  });
}

Status Cluster::status(NodeId id) const {
  const View now = figure3_.view(id);
  return {.role = now.role,
          .term = now.term,
          .last_index = now.first + now.log.size() - 1,
          .commit_index = now.commit_index};
}

std::uint64_t Cluster::promise_fingerprint(NodeId id) const {
  return figure3_.view(id).voted_for.value_or(0).value;
}

bool Cluster::holds(NodeId id, const Committed& committed) const {
  return Figure3Checker::has(figure3_.view(id), committed);
}

bool Cluster::has_caught_up(NodeId id) const {
  return committed_at(id) == committed().size() && end_of_log(id) == end_of_log(servers_.front());
}

std::string Cluster::path_of(const std::string& field) const {
  return field == "last_index" ? "log" : field;
}

bool Cluster::has_in_log(NodeId id, const std::string& command) const {
  const View now = view(id);
  return std::ranges::contains(now.log, command, &Entry::command);
}

Index Cluster::end_of_log(NodeId id) const {
  const View now = view(id);
  return now.first + now.log.size();
}

void Cluster::wait_until_in_log(const std::string& command, NodeId id, Duration within) {
  if (world_.run_until([&] { return has_in_log(id, command); }, within)) return;
  grading::fail(
      about_replication({id}) +
      describe("the log of {} still lacks {} after {}, although it was proposed to a leader",
               name(id), in_quotes(command), codec::duration_text(within)) +
      cite("4b.6").see("§5.3"));
}

}  // namespace octet::raft::grader
