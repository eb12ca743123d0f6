// Part 4e: reads that bypass the log (dissertation, §6.4). Start with this file, and continue with
// reads_stale_test.cc for deposed leaders, reads_lease_test.cc for leases, reads_follower_test.cc
// for followers, and store_reads_test.cc for the store from 4d. Reader (reads.h) checks every
// response.

#include <algorithm>
#include <vector>

#include "graders/stage4-raft/reads.h"
#include "graders/stage4-raft/reads/confirmation.h"

namespace octet::raft::grader {
namespace {

/// Time limit for a response from a connected cluster, which is ample even for a failover.
constexpr Duration response_limit = 5s;

bool have_ended(const Reader& reader, const std::vector<Reader::Request>& requests) {
  return std::ranges::all_of(requests, [&](const auto& each) { return reader.has_ended(each); });
}

/// Reads first at every server, next with a bare majority running, and finally with message loss.
void read_under_faults(World& world, std::size_t size, Reads reads) {
  Cluster cluster(world, size, with_reads(reads));
  Reader reader(world, cluster);

  // 1. Read at every server, both before and after the first election.
  std::vector<Reader::Request> early;
  for (const NodeId id : cluster.servers()) early.push_back(reader.read(id));
  const NodeId leader = cluster.wait_for_stable_leader();
  reader.expect_read(cluster.servers());
  EXPECT_TRUE(world.run_until([&] { return have_ended(reader, early); }, response_limit))
      << "some reads before the first election got no answer, although no message was lost"
      << cite("4e.5");

  for (const NodeId id : cluster.servers()) {
    const auto requests = reader.read_many(id, 5);
    EXPECT_TRUE(world.run_until([&] { return have_ended(reader, requests); }, response_limit))
        << "some reads at " << name(id) << " got no answer, although no message was lost"
        << cite("4e.5");
  }

  // 2. Crash followers, starting with the last, until a bare majority is left.
  const auto others = cluster.others({leader});
  for (std::size_t up = size; up > cluster.majority(); --up) {
    const std::size_t followers_up = up - 1;
    world.crash(others[followers_up - 1]);
  }
  std::vector<NodeId> rest = cluster.servers();
  std::erase_if(rest, [&](NodeId id) { return !world.is_up(id); });
  reader.expect_read(rest);

  // 3. Briefly lose the leader's requests, and then the replies.
  const NodeId last = cluster.wait_for_stable_leader(rest);
  cluster.expect_progress(rest);
  for (const sim::Filter& lost : {sent_by(last), sent_to(last)}) {
    world.run_for(cluster.heartbeats(3));
    world.drop(lost);
    const auto request = reader.read(last);
    world.run_for(50ms);
    world.heal();
    const auto is_over = [&] {
      return reader.is_answered(request) || cluster.leaders({last}).empty();
    };
    EXPECT_TRUE(world.run_until(is_over, response_limit))
        << name(last)
        << " still leads, but does not serve a read after messages were lost for 50 ms"
        << cite("4e.5");
  }
}

/// Returns the total number of log entries and disk records across all servers.
std::uint64_t entries_and_records(const World& world, const Cluster& cluster) {
  std::uint64_t count = 0;
  for (const NodeId id : cluster.servers()) {
    count += cluster.view(id).log.size() + world.durable_records(id).size();
  }
  return count;
}

/// Measures the cost of 100 simultaneous reads followed by 100 sequential ones.
void read_in_bulk(World& world, Reads reads) {
  Cluster cluster(world, /*size=*/5, with_reads(reads));
  Reader reader(world, cluster);
  reader.expect_read(cluster.servers());
  const NodeId leader = cluster.wait_for_stable_leader();
  cluster.expect_agreement();
  world.run_for(cluster.heartbeats(10));

  const std::uint64_t before = entries_and_records(world, cluster);
  const std::size_t answered_before = reader.answered(leader);
  const auto traffic = measure(world, cluster.servers());
  const Duration begin = world.now();

  constexpr std::uint64_t count = 100;
  reader.read_many(leader, count);
  world.run_for(cluster.heartbeats(5));
  EXPECT_EQ(reader.answered(leader), answered_before + count)
      << "the leader did not answer all of 100 reads that arrived together" << cite("4e.5");

  for (std::uint64_t i = 0; i < count; ++i) {
    const auto request = reader.read(leader);
    EXPECT_TRUE(world.run_until([&] { return reader.is_answered(request); }, response_limit))
        << name(leader) << " does not answer a read, although it reaches all servers"
        << cite("4e.5");
  }

  EXPECT_LE(entries_and_records(world, cluster), before)
      << "reads added entries to logs or records to disks" << cite("4e.5");

  // 4e.5 allows three rounds of requests and replies for each read, and 4b.7 for each heartbeat.
  constexpr std::uint64_t max_rounds = 3;
  const std::uint64_t messages_per_round = 2 * (cluster.servers().size() - 1);
  const auto beats = static_cast<std::uint64_t>((world.now() - begin) / cluster.heartbeats(1));
  EXPECT_LE(traffic->messages, max_rounds * messages_per_round * (2 * count + beats + 1))
      << "too many messages for " << 2 * count << " reads and " << beats << " heartbeats"
      << cite("4e.5");
}

/// Uses a fifth of the usual event limit to detect message storms sooner.
const sim::WorldOptions few_events = {.max_events = 20'000};

GRADED_TEST(Reads, ALeaderAnswers, 2,
            "a leader that reaches a majority answers every read, despite crashed followers and "
            "lost messages" +
                cite("4e.5")) {
  for (const Reads reads : read_modes) {
    for (const std::size_t size : {1U, 2U, 3U, 5U}) {
      simulate({.options = few_events, .runs = 2}, read_under_faults, size, reads);
    }
  }
  expect_reads_to_need_a_majority();
}

GRADED_TEST(Reads, ReadsAreCheap, 1,
            "reads need only a few messages, and add no log entries or disk records" +
                cite("4e.5")) {
  for (const Reads reads : read_modes) simulate({.options = few_events}, read_in_bulk, reads);
  expect_reads_to_need_a_majority();
}

GRADED_TEST(Reads, ThousandsOfReadsAtOnce, 1,
            "a leader answers any number of concurrent reads up to max_waiting_reads" +
                cite("4e.5", "4e.6")) {
  grading::simulate_untraced(limited, [](World& world) {
    constexpr std::size_t count = 2'000;
    Cluster cluster(world, /*size=*/2,
                    {.servers = {}, .reads = Reads::index, .max_waiting_reads = count});
    Reader reader(world, cluster);
    const NodeId leader = cluster.wait_for_committing_leader();
    reader.read_many(leader, count);
    world.run_for(cluster.election_bound());
    EXPECT_EQ(reader.answered(leader), count)
        << "the leader did not answer all reads that arrived together, although max_waiting_reads "
        << "admits them" << cite("4e.5", "4e.6");
  });
  expect_reads_to_need_a_majority();
}

/// Floods a leader and its one remaining follower with reads that they can't serve.
void flood_with_reads(World& world, bool hears_the_follower) {
  Config config = with_reads(Reads::index);
  config.max_waiting_reads = 5;
  Cluster cluster(world, /*size=*/5, config);
  Reader reader(world, cluster);
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId follower = cluster.others({leader}).front();

  cluster.connect({{leader, follower}});
  if (!hears_the_follower) world.cut_one_way(follower, leader);

  constexpr std::size_t max_growth = 2'000;  // ample for five reads, but not for a thousand
  const std::size_t before = world.node(leader).state().size();
  for (const NodeId id : {follower, leader}) {
    std::vector<Reader::Request> waiting = reader.read_many(id, 1'000);
    world.run_for(50ms);
    std::erase_if(waiting, [&](const auto& each) { return reader.has_ended(each); });
    EXPECT_LE(waiting.size(), config.max_waiting_reads)
        << "too many reads are waiting at " << name(id) << ": max_waiting_reads is 5"
        << cite("4e.6");
    EXPECT_LE(world.node(leader).state().size(), before + max_growth)
        << "the leader's state grows with the number of reads at " << name(id) << cite("4e.6");
  }

  cluster.connect_all();
  reader.expect_read(cluster.servers());
}

GRADED_TEST(Reads, WaitingReadsAreLimited, 1,
            "a server that cannot answer keeps at most max_waiting_reads reads" + cite("4e.6")) {
  for (const bool hears : {false, true}) simulate({.options = limited}, flood_with_reads, hears);
  expect_reads_to_need_a_majority();
}

}  // namespace
}  // namespace octet::raft::grader
