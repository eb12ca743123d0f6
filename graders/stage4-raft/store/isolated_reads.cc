#include "graders/stage4-raft/store/isolated_reads.h"

namespace octet::kv::grader {
namespace {

/// Waits for a read to complete. We write to another key in the meantime, because a new leader
/// might not serve reads until it has committed an entry in its own term.
Result read_beside_writes(World& world, KvCluster& cluster, std::size_t call) {
  constexpr int max_writes = 20;
  for (int i = 0; i < max_writes && !cluster.is_done(call); ++i) {
    cluster.execute(cluster.clients().back(), Put{"y", "."});
    world.run_for(500ms);
  }
  return cluster.wait_until_done(call);
}

/// Isolates a server together with one client, which reads after another client has written. The
/// read is allowed to block until the partition heals.
void read_at(World& world, KvCluster& cluster, NodeId server) {
  const NodeId reader = cluster.clients().front();
  const NodeId writer = cluster.clients().back();
  cut(world, {server}, cluster.others(server));
  cut(world, {reader}, cluster.others(server));
  cut(world, {writer}, {server});

  cluster.execute(writer, Append{"x", "."});
  const std::size_t call = cluster.call(reader, Get{"x"});
  world.run_for(3s);  // ample time for the isolated server to answer with a stale value
  world.heal();

  const Result read = read_beside_writes(world, cluster, call);
  EXPECT_EQ(read, read_beside_writes(world, cluster, cluster.call(writer, Get{"x"})))
      << "two clients read different values, although nobody wrote this key in between"
      << cite("4d.1");
}

}  // namespace

void read_at_isolated_servers(World& world, raft::Reads reads) {
  KvCluster cluster(world, /*servers=*/3, /*clients=*/2, with_reads(reads));
  for (int round = 0; round < 3; ++round) {
    const NodeId leader = cluster.wait_for_leader();
    cluster.execute(cluster.clients().front(), Append{"x", "a"});
    read_at(world, cluster, leader);
    read_at(world, cluster, cluster.others(cluster.wait_for_leader()).front());
  }
}

}  // namespace octet::kv::grader
