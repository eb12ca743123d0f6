// Simulates the controller and three brokers using the reference replicas.
#include <gtest/gtest.h>

#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "runtime/sim/world.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage6-mapreduce/api/solution.h"
#include "stage6-mapreduce/apps/kafka/broker.h"
#include "stage6-mapreduce/apps/kafka/controller.h"

namespace octet::kafka {
namespace {

using std::chrono::seconds;

class Cluster {
 public:
  static constexpr std::uint32_t controller = 100;
  const std::vector<NodeId> brokers = {1, 2, 3};

  Cluster() {
    world.add(controller, [this] { return make_node(Controller(brokers)); });
    for (const NodeId id : brokers) {
      world.add(id, [] { return make_node(Broker([] { return topics::make_replica({}); })); });
      world.listen<Broker::Protocol::Output>(id, [this](const Broker::Protocol::Output& output) {
        if (const auto* const response = std::get_if<ReplicaResponse>(&output))
          last_ = response->what;
      });
    }

    world.run_for(seconds(3));
    world.input(1, Broker::Protocol::Input(CreateTopic{"orders", 3}));
    world.run_for(seconds(1));
    map_ = world.view<ClusterMap>(controller);
  }

  const topics::LeaderAndIsr& decision(std::size_t partition) {
    if (world.is_up(controller)) map_ = world.view<ClusterMap>(controller);
    return map_.partitions.at(map_.topics.at("orders").at(partition));
  }

  /// Sends a request to the partition's leader and waits for the response.
  template <class Answer>
  Answer ask(std::size_t partition, const topics::Input& what) {
    const NodeId leader = decision(partition).leader;
    const PartitionId id = map_.topics.at("orders").at(partition);
    last_ = topics::HighWatermarkAdvanced();
    world.input(leader, Broker::Protocol::Input(ReplicaRequest{id, what}));
    const auto is_answered = [&] { return std::holds_alternative<Answer>(last_); };
    EXPECT_TRUE(world.run_until(is_answered, seconds(10)));
    return is_answered() ? std::get<Answer>(last_) : Answer();
  }

  void append(const std::string& records) {
    topics::Batch batch;
    batch.records = records;
    ask<topics::Appended>(0, topics::Append{1, topics::Acks::all, batch});
  }

  std::string read() {
    std::string all;
    const auto found = ask<topics::Records>(0, topics::Read{2, 0, 1'000});
    for (const topics::Batch& batch : found.batches) all += batch.records;
    return all;
  }

  sim::World world{1};

 private:
  ClusterMap map_;
  topics::Output last_;
};

TEST(Brokers, LeadDifferentPartitions) {
  Cluster cluster;
  std::set<NodeId> leaders;
  for (std::size_t i = 0; i < 3; ++i) leaders.insert(cluster.decision(i).leader);
  EXPECT_EQ(leaders.size(), 3);
}

TEST(Brokers, AnotherOneLeadsAfterACrash) {
  Cluster cluster;
  std::string written;
  for (const char* const letter : {"a", "b", "c"}) {
    cluster.append(letter);
    written += letter;

    const NodeId leader = cluster.decision(0).leader;
    cluster.world.crash(leader);
    cluster.world.run_for(seconds(3));
    EXPECT_NE(cluster.decision(0).leader, leader);
    EXPECT_EQ(cluster.read(), written);

    cluster.world.restart(leader);
    cluster.world.run_for(seconds(3));
    EXPECT_EQ(cluster.decision(0).in_sync.size(), 3);
  }
  EXPECT_EQ(cluster.world.failure(), "");
}

TEST(Brokers, GoOnWithoutTheController) {
  Cluster cluster;
  cluster.world.crash(Cluster::controller);
  cluster.append("a");
  cluster.world.restart(Cluster::controller).run_for(seconds(3));
  cluster.append("b");
  EXPECT_EQ(cluster.read(), "ab");
}

TEST(Brokers, ADamagedLogDoesNotLead) {
  for (const bool controller_crashes : {false, true}) {
    Cluster cluster;
    cluster.append("a");
    cluster.append("b");

    for (const NodeId id : cluster.brokers) cluster.world.crash(id);
    if (controller_crashes) cluster.world.crash(Cluster::controller);

    cluster.world.restart_without_last(1, 2).restart(Cluster::controller).run_for(seconds(5));
    cluster.world.restart_without_last(3, 1).restart(2).run_for(seconds(5));

    EXPECT_EQ(cluster.read(), "ab");
    EXPECT_EQ(cluster.decision(0).in_sync.size(), 3);
  }
}

TEST(Brokers, ASingleReplicaLeadsAfterTheReturnTimeout) {
  Cluster cluster;
  cluster.append("a");
  for (const NodeId id : cluster.brokers) cluster.world.crash(id);
  cluster.world.run_for(seconds(5)).restart(2).run_for(seconds(15));
  EXPECT_EQ(cluster.read(), "a");
}

}  // namespace
}  // namespace octet::kafka
