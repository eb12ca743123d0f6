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

using namespace std::chrono_literals;

constexpr std::uint32_t partition_count = 3;

/// Long enough for the controller to notice that a broker has come or gone, and to act on it.
constexpr Duration reaction_time = Controller::broker_timeout + 1s;

/// Half of the time for which the controller waits for an in-sync replica to return.
constexpr Duration short_outage = Controller::return_timeout / 2;

/// Three brokers that all replicate the topic "orders". Records go to its partition 0.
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

    world.run_for(reaction_time);
    const CreateTopic orders{.name = "orders", .partitions = partition_count};
    world.input(brokers.front(), Broker::Protocol::Input(orders));
    world.run_for(1s);
    map_ = world.view<ClusterMap>(controller);
  }

  /// Returns the controller's decision, or the last one that we saw if the controller is down.
  const topics::LeaderAndIsr& decision(std::size_t partition) {
    if (world.is_up(controller)) map_ = world.view<ClusterMap>(controller);
    return map_.partitions.at(map_.topics.at("orders").at(partition));
  }

  /// Sends a request to the partition's leader and waits for the response.
  template <class Answer>
  Answer ask(std::size_t partition, const topics::Input& what) {
    const NodeId leader = decision(partition).leader;
    const PartitionId id = map_.topics.at("orders").at(partition);
    last_ = topics::HighWatermarkAdvanced();  // forgets the previous answer
    world.input(leader, Broker::Protocol::Input(ReplicaRequest{id, what}));

    const auto is_answered = [&] { return std::holds_alternative<Answer>(last_); };
    EXPECT_TRUE(world.run_until(is_answered, 10s));
    return is_answered() ? std::get<Answer>(last_) : Answer();
  }

  void append(const std::string& records) {
    topics::Batch batch;
    batch.records = records;
    const topics::Append request{.call = 1, .acks = topics::Acks::all, .batch = batch};
    ask<topics::Appended>(/*partition=*/0, request);
  }

  std::string read() {
    const topics::Read request{.call = 2, .offset = 0, .max_bytes = 1'000};
    const auto found = ask<topics::Records>(/*partition=*/0, request);

    std::string all;
    for (const topics::Batch& batch : found.batches) all += batch.records;
    return all;
  }

  sim::World world{/*seed=*/1};

 private:
  ClusterMap map_;
  topics::Output last_;
};

TEST(Brokers, LeadDifferentPartitions) {
  Cluster cluster;
  std::set<NodeId> leaders;
  for (std::size_t i = 0; i < partition_count; ++i) leaders.insert(cluster.decision(i).leader);
  EXPECT_EQ(leaders.size(), partition_count);
}

TEST(Brokers, AnotherOneLeadsAfterACrash) {
  Cluster cluster;
  std::string written;
  for (const char* const letter : {"a", "b", "c"}) {
    cluster.append(letter);
    written += letter;

    const NodeId leader = cluster.decision(/*partition=*/0).leader;
    cluster.world.crash(leader);
    cluster.world.run_for(reaction_time);
    EXPECT_NE(cluster.decision(/*partition=*/0).leader, leader);
    EXPECT_EQ(cluster.read(), written);

    cluster.world.restart(leader);
    cluster.world.run_for(reaction_time);
    EXPECT_EQ(cluster.decision(/*partition=*/0).in_sync.size(), cluster.brokers.size());
  }
  EXPECT_EQ(cluster.world.failure(), "");
}

TEST(Brokers, GoOnWithoutTheController) {
  Cluster cluster;
  cluster.world.crash(Cluster::controller);
  cluster.append("a");

  cluster.world.restart(Cluster::controller);
  cluster.world.run_for(reaction_time);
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

    // The first broker to return has lost the end of its log, so it must not be elected yet.
    cluster.world.restart_without_last(1, /*records=*/2);
    cluster.world.restart(Cluster::controller);
    cluster.world.run_for(short_outage);

    // Of the other two, only broker 2 still has everything.
    cluster.world.restart_without_last(3, /*records=*/1);
    cluster.world.restart(2);
    cluster.world.run_for(short_outage);

    EXPECT_EQ(cluster.read(), "ab");
    EXPECT_EQ(cluster.decision(/*partition=*/0).in_sync.size(), cluster.brokers.size());
  }
}

TEST(Brokers, ASingleReplicaLeadsAfterTheReturnTimeout) {
  Cluster cluster;
  cluster.append("a");

  for (const NodeId id : cluster.brokers) cluster.world.crash(id);
  cluster.world.run_for(short_outage);

  // Broker 2 returns alone, and the controller eventually stops waiting for the others.
  cluster.world.restart(2);
  cluster.world.run_for(Controller::return_timeout + 5s);
  EXPECT_EQ(cluster.read(), "a");
}

}  // namespace
}  // namespace octet::kafka
