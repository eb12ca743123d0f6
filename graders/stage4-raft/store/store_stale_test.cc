#include "graders/stage4-raft/store/isolated_reads.h"

/// Tests calls at servers that have missed the latest writes.
namespace octet::kv::grader {
namespace {

GRADED_TEST(
    Store, NoStaleReads, 1,
    "an isolated server never returns a stale value, whether it was the leader or a follower" +
        cite("4d.1")) {
  simulate({.options = limited, .runs = 3}, read_at_isolated_servers, raft::Reads::log);
}

/// To the isolated leader, which still holds "old", both operations look like no-ops.
GRADED_TEST(Store, NoWriteIsJudgedByStaleState, 1,
            "a deposed leader does not answer a Put or a Cas from its stale state, even if the "
            "operation seems to change nothing" +
                cite("4d.1")) {
  for (const Operation& operation :
       {Operation(Put{"x", "old"}), Operation(Cas{"x", "new", "old"})}) {
    simulate({.options = limited}, [&](World& world) {
      KvCluster cluster(world, /*servers=*/3, /*clients=*/2);
      const NodeId client = cluster.clients().front();
      const NodeId other = cluster.clients().back();
      cluster.execute(client, Put{"x", "old"});

      world.cut_off({cluster.wait_for_leader(), client});
      cluster.execute(other, Put{"x", "new"});
      const std::size_t call = cluster.call(client, operation);

      world.run_for(1s);
      world.heal();
      cluster.wait_until_done(call);
      cluster.expect_value(other, "x", "old");
    });
  }
}

}  // namespace
}  // namespace octet::kv::grader
