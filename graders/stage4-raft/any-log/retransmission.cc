#include "graders/stage4-raft/any-log/retransmission.h"

#include "graders/harness/coverage.h"

namespace octet::raft::grader {
namespace {

enum class Lost : std::uint8_t { requests, requests_to_one, replies, replies_for_long };

/// Proposes `commands` commands while the `lost` messages are dropped, and expects all servers to
/// report the last one `within` this time after the network heals.
void lose_and_wait(World& world, LogCluster& cluster, Lost lost, std::size_t commands,
                   Duration within) {
  const NodeId leader = cluster.wait_for_committing_leader();
  const Term term = cluster.status(leader).term;
  const NodeId receiver = lost == Lost::requests_to_one ? cluster.others({leader}).back() : leader;

  world.run_for(cluster.heartbeats(2));
  world.drop(lost == Lost::requests ? sent_by(leader) : sent_to(receiver));
  cluster.propose_many(leader, commands - 1);
  const std::string last = cluster.propose(leader);
  world.run_for(lost == Lost::replies_for_long ? cluster.heartbeats(12) : 30ms);
  world.heal();

  const auto has_it = [&](NodeId id) { return cluster.has_executed(id, last); };
  world.run_until([&] { return std::ranges::all_of(cluster.servers(), has_it); }, within);

  // A new leader may legally have dropped the commands.
  if (cluster.leaders({leader}).empty() || cluster.status(leader).term != term) return;
  grading::mark("the leader stays after lost messages");

  const bool are_requests_lost = lost == Lost::requests || lost == Lost::requests_to_one;
  std::vector<NodeId> behind = grading::joined({leader}, cluster.others({leader}));
  std::erase_if(behind, has_it);
  if (behind.empty()) return;

  grading::fail(
      cluster.about_replication(behind) +
      describe("{} has not reported {} within {} after the loss of {}; the leader must "
               "retransmit until it gets an acknowledgment, even without another proposal",
               name(behind.front()), in_quotes(last), codec::duration_text(within),
               are_requests_lost ? "the leader's requests" : "the followers' replies") +
      cluster.citations().progress);
}

}  // namespace

void expect_retransmission(World& world, LogCluster& cluster, Duration within) {
  using enum Lost;
  grading::expect_marks({"the leader stays after lost messages"});
  for (const Lost lost : {requests, requests_to_one, replies, replies_for_long}) {
    // We also try a single command, since later commands can mask a lost acknowledgment.
    for (const std::size_t commands : {1U, 3U})
      lose_and_wait(world, cluster, lost, commands, within);
  }
}

}  // namespace octet::raft::grader
