#include "graders/stage4-raft/store/kv_nemesis.h"

/// Tests the key-value store with Get requests that bypass the log.
namespace octet::kv::grader {
namespace {

using raft::Reads;

std::size_t entries_at(const KvCluster& cluster, NodeId server) {
  return number(cluster.view(server).log.last_index);
}

/// Without any client write after the crash, the new leader has to commit a no-op before reading.
void only_read_after_a_crash(World& world, Reads reads) {
  KvCluster cluster(world, /*servers=*/3, /*clients=*/1,
                    with_reads(reads, /*max_drift_ppm=*/100'000));
  const NodeId client = cluster.clients().front();
  cluster.execute(client, Put{"x", "a"});
  world.crash(cluster.wait_for_leader());
  cluster.expect_value(client, "x", "a");
}

GRADED_TEST(StoreReads, ReadsBypassTheLog, 1,
            "a Get sees all earlier writes and adds no log entry" + cite("4e.1", "4e.5")) {
  grading::expect_marks({"the leader stays during twenty reads"});
  for (const Reads reads : read_modes) {
    for (const std::size_t size : {1U, 3U}) {
      simulate({.options = limited}, [=](World& world) {
        KvCluster cluster(world, size, /*clients=*/2, with_reads(reads, /*max_drift_ppm=*/100'000));
        const NodeId client = cluster.clients().front();
        std::string written;
        for (int i = 0; i < 5; ++i) {
          cluster.execute(client, Append{"x", "a"});
          written += "a";
          cluster.expect_value(cluster.clients().back(), "x", written);
        }
        cluster.expect_value(client, "y", "");

        const NodeId leader = cluster.wait_for_leader();
        const raft::Term term = cluster.view(leader).log.term;
        const std::size_t before = entries_at(cluster, leader);
        for (int i = 0; i < 20; ++i) cluster.expect_value(client, "x", written);

        const View after = cluster.view(leader);
        if (after.log.term != term) return;  // a new leader may append an entry
        grading::mark("the leader stays during twenty reads");
        EXPECT_EQ(entries_at(cluster, leader), before)
            << "twenty reads added entries to the log" << cite("4e.5");
      });
    }
  }
}

GRADED_TEST(StoreReads, AGetAfterAFailover, 1,
            "a Get completes after a failover, even if no client writes anything" + cite("4e.2")) {
  for (const Reads reads : read_modes) {
    simulate({.options = limited, .runs = 3}, only_read_after_a_crash, reads);
  }
}

GRADED_TEST(StoreReads, WaitsForTheReadIndex, 1,
            "a server answers a read only after it has applied the log up to the read's index" +
                cite("4e.3")) {
  for (const Reads reads : read_modes) {
    simulate({.options = limited, .runs = 3}, [=](World& world) {
      KvCluster cluster(world, /*servers=*/3, /*clients=*/2,
                        with_reads(reads, /*max_drift_ppm=*/100'000));
      const NodeId reader = cluster.clients().front();
      const NodeId writer = cluster.clients().back();
      std::string written;
      for (int round = 0; round < 10; ++round) {
        const NodeId leader = cluster.wait_for_leader();
        const NodeId follower = cluster.others(leader).front();
        cut(world, {reader}, cluster.others(follower));

        // In alternate rounds, the follower misses several writes and has to apply them together.
        const int writes = round % 2 == 0 ? 1 : 3;
        if (writes > 1) world.cut_one_way(leader, follower);
        for (int i = 0; i < writes; ++i) {
          cluster.execute(writer, Append{"x", "a"});
          written += "a";
        }

        world.heal_one_way(leader, follower);
        const std::size_t read = cluster.call(reader, Get{"x"});
        world.run_for(1s);
        world.heal();
        EXPECT_EQ(cluster.wait_until_done(read), Result(Value{written}))
            << "a Get at a follower misses a write that was done before the Get began"
            << cite("4e.3");
      }
    });
  }
}

GRADED_TEST(StoreReads, RandomFaults, 3,
            "results are linearizable when reads bypass the log, despite faults and clock drift" +
                cite("4e.1", "4e.2", "4e.3", "4e.4")) {
  grading::expect_marks({"a call is done after a retry"});
  for (const Reads reads : read_modes) simulate_random_calls({.reads = reads, .runs = 20});
  for (const Reads reads : read_modes) simulate_drawn_calls({.reads = reads, .runs = 10});
}

}  // namespace
}  // namespace octet::kv::grader
