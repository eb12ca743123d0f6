// Part 4b: log replication (§5.3). Start with this file, and continue with
// replication_majority_test.cc, replication_catch_up_test.cc, and the paper's examples in
// replication_figures_test.cc. The remaining files cover votes, delayed messages, traffic limits,
// random faults and model checking.

#include <algorithm>
#include <ranges>
#include <string>
#include <vector>

#include "graders/stage4-raft/cluster.h"
#include "runtime/text/untrusted_text.h"

namespace octet::raft::grader {
namespace {

std::ptrdiff_t times_committed(const Cluster& cluster, const std::string& command) {
  return std::ranges::count(cluster.committed(), command, &Committed::command);
}

GRADED_TEST(Replication, AllApplyTheSame, 1,
            "every server applies every command in the same order, within ten heartbeats" +
                cite("4b.4", "4b.6")) {
  for (const std::size_t size : {3U, 2U, 4U, 5U, 7U}) {
    simulate({.options = limited}, [&](World& world) {
      Cluster cluster(world, size);
      constexpr std::size_t commands = 10;
      const NodeId leader = cluster.wait_for_stable_leader();

      // If two of four servers lag behind, exactly half have each entry for a while (4b.5).
      if (size == 4) {
        for (const NodeId slow : cluster.others({leader}) | std::views::take(2))
          world.delay(sent_to(slow), cluster.heartbeats(1) / 2);
      }

      for (std::size_t i = 0; i < commands; ++i) {
        const std::string command = cluster.propose(leader);
        cluster.wait_until_committed(command, cluster.servers(), cluster.heartbeats(10));
      }

      cluster.expect_agreement();
      EXPECT_GE(cluster.committed().size(), commands)
          << cluster.about_replication({})
          << "too few commands are committed, although nothing failed" << cite("4b.6");
    });
  }
}

GRADED_TEST(Replication, ASingleServerCommits, 1,
            "the only server of a cluster commits commands without waiting for any reply" +
                cite("4b.6", "4b.4")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/1, with_max_bytes(200));
    const NodeId leader = cluster.wait_for_stable_leader();
    cluster.wait_until_committed(cluster.propose(leader), {leader}, cluster.heartbeats(10));

    constexpr std::size_t commands = 60;
    cluster.propose_many(leader, commands);
    cluster.expect_agreement();
    EXPECT_GT(cluster.committed().size(), commands)
        << cluster.about_replication({})
        << "too few commands are committed, although nothing failed" << cite("4b.6");
  });
}

GRADED_TEST(Replication, CommandsAreBytes, 1,
            "a command may be any sequence of bytes, and proposing it again appends another entry" +
                cite("4b.8")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/3, with_max_bytes(1'000));

    std::string every_byte;
    for (int byte = 0; byte < 256; ++byte) every_byte += static_cast<char>(byte);
    const std::vector<std::string> commands = {
        every_byte, std::string(1, '\0'),   std::string("a\0b", 3), std::string("a\0c", 3),
        "\xff\xfe", std::string(5'000, 'x')};

    const NodeId leader = cluster.wait_for_stable_leader();
    for (const std::string& command : commands) {
      for (int i = 0; i < 3; ++i) cluster.propose(leader, command);
    }

    cluster.expect_agreement();
    for (const std::string& command : commands) {
      EXPECT_EQ(times_committed(cluster, command), 3)
          << quote(printable(command.substr(0, 40)))
          << " was proposed three times, so it must be applied three times" << cite("4b.8");
    }
  });
}

GRADED_TEST(Replication, ConcurrentProposals, 1,
            "a leader accepts many proposals at once, and all servers apply all of them" +
                cite("4b.4", "4b.6")) {
  for (const std::size_t size : {3U, 5U}) {
    simulate({.options = limited}, [&](World& world) {
      Cluster cluster(world, size, with_max_bytes(200));
      constexpr std::size_t commands = 60;
      const NodeId leader = cluster.wait_for_stable_leader();

      cluster.propose_many(leader, commands);
      world.run_for(cluster.heartbeats(10));
      cluster.propose_many(leader, commands);

      cluster.expect_agreement();
      EXPECT_GE(cluster.committed().size(), 2 * commands)
          << cluster.about_replication({})
          << "too few of the commands that were proposed at once are committed, although nothing "
             "failed"
          << cite("4b.6", "4b.8");
    });
  }
}

}  // namespace
}  // namespace octet::raft::grader
