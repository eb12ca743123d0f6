#include "graders/stage4-raft/workload_checks.h"

#include <algorithm>

#include "graders/harness/world/shadow_restart.h"
#include "graders/stage4-raft/basic_rules.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::raft::grader {
namespace {

// 4b.7 allows three times the necessary traffic, and an exchange is a request and its reply.
constexpr std::uint64_t max_traffic_factor = 3;
constexpr std::uint64_t max_messages_per_exchange = 2 * max_traffic_factor;

/// Without faults, a command is applied within this many heartbeat intervals (4b.6).
constexpr int heartbeats_per_command = 10;

/// What a server would recover after a crash.
struct Recovered {
  Term term{};
  std::optional<NodeId> vote = {};
  Index end{};                         // the index after the last entry
  std::optional<Term> last_term = {};  // unknown if the log is empty
};

Recovered recovered_from(const View& view) {
  Recovered state{view.term, view.voted_for, view.first + view.log.size()};
  if (!view.log.empty()) state.last_term = view.log.back().term;
  return state;
}

/// Describes what has vanished from the disk although the running server still has it, if anything.
Description lost_between(NodeId id, const Recovered& before, const Recovered& now,
                         const View& running) {
  if (now.term < std::min(before.term, running.term))
    return about_field(id, "term") + describe("its term {}", number(before.term));

  const bool owes_vote =
      before.vote && before.term == running.term && before.vote == running.voted_for;
  if (owes_vote && now.term == before.term && now.vote != before.vote)
    return about_field(id, "voted_for") +
           describe("its vote for {} in term {}", name(*before.vote), number(before.term));

  if (now.end >= before.end) return "";
  const Committed last{
      .index = before.end - 1, .term = before.last_term.value_or(Term{}), .command = {}};
  if (before.last_term && !Figure3Checker::has(running, last)) return "";  // it was replaced
  return about_entry(id, last.index) + describe("the entry at index {}", number(last.index));
}

/// Returns the length of each padding in a message, ignoring short ones, which can be accidental.
std::vector<std::size_t> paddings_in(std::string_view message) {
  constexpr std::size_t min_length = 4;
  const std::string start(min_length, grading::DrawnWorkload::padding);
  std::vector<std::size_t> lengths;
  for (std::size_t at = message.find(start); at != message.npos; at = message.find(start, at)) {
    const std::size_t end = std::min(message.find_first_not_of(start[0], at), message.size());
    lengths.push_back(end - at);
    at = end;
  }
  return lengths;
}

/// Waits for a leader that all servers follow in its term, as 4a.7 assumes.
NodeId wait_for_undisputed_leader(World& world, Cluster& cluster) {
  cluster.wait_for_stable_leader();
  world.run_for(2 * cluster.election_timeout());
  return cluster.wait_for_stable_leader();
}

/// Proposes a burst of commands at the leader, waits for all of them, and returns their total size.
std::size_t commit_burst(World& world, Cluster& cluster, grading::DrawnWorkload& workload,
                         std::size_t count, Random& random) {
  const NodeId leader = cluster.wait_for_leader();
  const std::size_t before = cluster.committed_at(leader);

  std::size_t bytes = 0;
  for (std::size_t i = 0; i < count; ++i)
    bytes += propose_drawn(cluster, leader, workload, random).size();

  const auto committed = [&] { return cluster.committed_at(leader) - before; };
  const Duration limit = cluster.heartbeats(heartbeats_per_command * static_cast<int>(count));
  if (world.run_until([&] { return committed() >= count; }, limit)) return bytes;
  grading::fail(cluster.about_replication({leader}) +
                describe("{} reports only {} of the {} commands that were proposed to it as leader "
                         "after all faults had ended",
                         name(leader), committed(), count) +
                cite("4b.6", "4b.8"));
}

void expect_an_answer_to_a_proposal(World& world, Cluster& cluster, NodeId at) {
  const std::string command = cluster.propose(at);
  const auto is_answered = [&] {
    return cluster.is_committed(command) ||
           std::ranges::contains(refusals(world, at), command, &NotLeader::command);
  };

  // A forwarded proposal gets twice the usual time.
  for (int i = 0; i < 2 * heartbeats_per_command && !is_answered(); ++i) {
    world.run_for(cluster.heartbeats(1));
  }
  EXPECT_TRUE(is_answered()) << in_quotes(command) << " was proposed at " << name(at)
                             << ", but has been neither rejected nor committed"
                             << cite("4b.8").as(FailureKind::progress);
}

const char* description_of(LinkFault fault) {
  if (fault == LinkFault::duplicates) return "whose messages are duplicated";
  return fault == LinkFault::lost_replies ? "whose replies are lost" : "whose replies are slow";
}

}  // namespace

std::string propose_drawn(LogCluster& cluster, NodeId at, grading::DrawnWorkload& workload,
                          Random& random) {
  std::string command = workload.value(random);
  if (command.empty()) command += static_cast<char>(random.below(256));  // as 4b.8 requires
  cluster.propose(at, command);
  return command;
}

void run_with_drawn_commands(World& world, LogCluster& cluster, grading::Nemesis nemesis,
                             grading::DrawnWorkload& workload) {
  for (grading::Nemesis::Operation& operation : nemesis.workload) {
    operation = [&, usual = operation](NodeId at, Random& random) {
      if (grading::one_in(random, 2)) {
        usual(at, random);
      } else {
        propose_drawn(cluster, at, workload, random);
      }
    };
  }
  run_nemesis(world, nemesis, workload);
}

std::size_t bytes_for_a_quick_catch_up(const grading::DrawnWorkload& workload) {
  const grading::Magnitudes& drawn = workload.magnitudes();
  constexpr std::size_t extra_bytes_per_command = 30;  // the longest of the nemesis's own commands
  constexpr std::size_t messages = 10;
  return (drawn.age + drawn.burst) * (drawn.bytes + extra_bytes_per_command) / messages;
}

void check_recovery_throughout(World& world, const Cluster& cluster, const Citation& rule) {
  const auto make = [&] { return make_server(cluster.config()); };
  auto check = [&cluster, rule, latest = std::map<NodeId, Recovered>()](
                   NodeId id, const AnyNode& shadow) mutable -> Violation {
    const Recovered now = recovered_from(std::any_cast<View>(shadow.view()));

    const Description lost =
        lost_between(id, std::exchange(latest[id], now), now, cluster.view(id));
    if (lost.empty()) return "";
    return describe("if {} crashed now, it would restart without {}, which was on its disk earlier",
                    name(id), lost) +
           rule;
  };

  grading::check_shadow_restarts(world, cluster.servers(), make, std::move(check));
}

sim::Observation check_message_sizes(World& world, const Cluster& cluster) {
  return world.observe([&world, max_bytes = cluster.config().max_bytes](const Envelope& sent) {
    const std::vector<std::size_t> paddings = paddings_in(sent.bytes);
    std::size_t bytes = 0;
    for (const std::size_t length : paddings) bytes += length;
    if (paddings.size() < 2 || bytes <= max_bytes) return;

    const std::uint64_t send_event = world.trace().size();
    world.fail("messages are small", describe("{} sends {} several commands with at least {} bytes "
                                              "in one message, but max_bytes is {}",
                                              name(sent.from), name(sent.to), bytes, max_bytes) +
                                         cite("4b.7") + witnessed_by({send_event}));
  });
}

void expect_a_quiet_cluster(World& world, Cluster& cluster) {
  constexpr int intervals = 20;
  constexpr int max_missed_intervals = 3;  // the same tolerance as in invariants.cc
  const NodeId leader = wait_for_undisputed_leader(world, cluster);
  const Term term = cluster.status(leader).term;
  const std::vector<NodeId> followers = cluster.others({leader});

  const auto traffic = measure(world, cluster.servers());
  const auto requests = measure(world, followers, leader);
  world.run_for(cluster.heartbeats(intervals));

  EXPECT_TRUE(cluster.status(leader).role == Role::leader && cluster.status(leader).term == term)
      << about_field(leader, "role") << name(leader) << " no longer leads term " << number(term)
      << ", although all faults have ended" << cite("4a.7");
  EXPECT_GE(requests->messages, followers.size() * (intervals - max_missed_intervals))
      << about_messages(requests->scope) << name(leader) << " sent too few heartbeats during "
      << intervals << " intervals" << cite("4a.7");

  if (cluster.committed().empty()) return;
  EXPECT_LE(traffic->messages,
            max_messages_per_exchange * cluster.servers().size() * (intervals + 1))
      << about_messages(traffic->scope) << "idle servers sent too many messages in " << intervals
      << " heartbeat intervals" << cite("4b.7");
  EXPECT_LE(traffic->bytes, overhead * traffic->messages)
      << about_messages(traffic->scope) << "too many bytes in " << traffic->messages
      << " messages between idle servers" << cite("4b.7");
}

void expect_steady_replication(World& world, Cluster& cluster, grading::DrawnWorkload& workload) {
  constexpr std::uint64_t commands = 4;
  Random random(world.seed(), "steady replication");

  const auto traffic = measure(world, cluster.servers());
  const Duration begin = world.now();
  std::size_t bytes = 0;
  for (std::uint64_t i = 0; i < commands; ++i)
    bytes += commit_burst(world, cluster, workload, /*count=*/1, random) + overhead;

  const auto intervals = static_cast<std::uint64_t>((world.now() - begin) / cluster.heartbeats(1));
  const std::uint64_t servers = cluster.servers().size();
  const std::uint64_t max_messages =
      max_messages_per_exchange * servers * (commands + intervals + 1);
  // With so few commands, we allow twice what 4b.7 allows on average.
  const std::uint64_t max_command_bytes = 2 * max_traffic_factor * servers * bytes;
  EXPECT_LE(traffic->bytes, max_command_bytes + max_messages * overhead)
      << about_messages(traffic->scope) << "the servers sent too many bytes for " << commands
      << " commands" << cite("4b.7");

  commit_burst(world, cluster, workload, workload.magnitudes().burst, random);
  expect_an_answer_to_a_proposal(world, cluster, grading::one_of(random, cluster.servers()));
}

void expect_few_requests(World& world, Cluster& cluster, LinkFault fault, std::uint64_t commands) {
  const NodeId leader = wait_for_undisputed_leader(world, cluster);
  const NodeId follower = cluster.others({leader}).front();
  if (fault == LinkFault::duplicates) world.duplicate(every_message);
  if (fault == LinkFault::lost_replies) world.drop(sent_by(follower));
  if (fault == LinkFault::slow_replies) world.delay(sent_by(follower), cluster.heartbeats(5));

  std::uint64_t requests = 0;
  const sim::Observation observation = world.observe([&](const Envelope& sent) {
    if (sent.from == leader && sent.to == follower) ++requests;
  });

  const Duration begin = world.now();
  const std::size_t command_bytes = std::min<std::size_t>(cluster.config().max_bytes, 2'000);
  for (std::uint64_t i = 0; i < commands; ++i)
    cluster.propose(leader, std::string(command_bytes, 'x') + std::to_string(i));

  // 4b.7 allows three requests per command and per heartbeat, which we double to allow for the
  // fault. If requests overtake each other, a leader that pipelines them may also resend all the
  // others after each success (go-back-N), as etcd does.
  const std::uint64_t resent = commands * (commands - 1) / 2;
  const auto intervals = [&] {
    return static_cast<std::uint64_t>((world.now() - begin) / cluster.heartbeats(1)) + 1;
  };
  const auto is_too_much = [&] {
    return requests > 2 * max_traffic_factor * (commands + intervals()) + resent;
  };
  if (!world.run_until(is_too_much, cluster.heartbeats(30))) return;

  grading::fail(about_messages({.from = leader, .to = follower, .since = begin}) +
                describe("{} sent {} requests to {}, {}, for {} within {}", name(leader), requests,
                         name(follower), description_of(fault), count_of(commands, "command"),
                         count_of(intervals(), "heartbeat interval")) +
                cite("4b.7"));
}

void expect_a_cheap_failover(World& world, Cluster& cluster) {
  cluster.expect_agreement();
  world.run_for(cluster.heartbeats(heartbeats_per_command));

  const NodeId leader = cluster.wait_for_leader();
  const std::vector<NodeId> others = cluster.others({leader});
  const auto traffic = measure(world, others);
  world.crash(leader);
  cluster.wait_for_stable_leader(others);

  EXPECT_LE(traffic->bytes, overhead * traffic->messages)
      << about_messages(traffic->scope) << "too many bytes in " << traffic->messages
      << " messages after an election, although all logs are equal" << cite("4b.7");
}

}  // namespace octet::raft::grader
