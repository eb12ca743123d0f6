// Tests the brokers' consumer group state using the reference Group.
#include "stage6-mapreduce/apps/kafka/groups.h"

#include <gtest/gtest.h>

#include <chrono>

namespace octet::kafka {
namespace {

using Operation = decltype(topics::Command::what);

class Log {
 public:
  void run(const TopicSizes& topic_sizes, const Operation& what) {
    now += std::chrono::seconds(1);
    groups.apply({/*call=*/0, "readers", topic_sizes, {now, what}});
  }

  /// Returns how many of the topic's partitions are assigned to the member.
  std::size_t share(const std::string& member, const std::string& topic) const {
    return groups.find("readers", member)->assigned.at(topic).partitions.size();
  }

  Time now{};
  Groups groups;
};

constexpr std::int64_t no_position = -1;

const TopicSizes orders = {{"orders", 4}};
const TopicSizes payments = {{"payments", 4}};
const TopicSizes both = {{"orders", 4}, {"payments", 4}};

TEST(KafkaGroups, ReadersOfDifferentTopicsShareNothing) {
  Log log;
  log.run(orders, topics::Join{"ann"});
  log.run(payments, topics::Join{"bob"});
  EXPECT_EQ(log.share("ann", "orders"), 4);
  EXPECT_EQ(log.share("bob", "payments"), 4);
}

TEST(KafkaGroups, AMemberMayReadSeveralTopics) {
  Log log;
  log.run(both, topics::Join{"ann"});
  log.run(payments, topics::Join{"bob"});
  EXPECT_TRUE(log.groups.find("readers", "bob")->is_waiting());

  log.run(both, topics::Join{"ann"});
  EXPECT_FALSE(log.groups.find("readers", "ann")->is_waiting());
  EXPECT_EQ(log.share("ann", "orders"), 4);
  EXPECT_EQ(log.share("ann", "payments"), 2);
  EXPECT_EQ(log.share("bob", "payments"), 2);

  log.run(payments, topics::Commit{.member = "ann", .partition = 0, .position = 7});
  log.run(orders, topics::Commit{.member = "ann", .partition = 0, .position = 8});
  EXPECT_EQ(log.groups.position("readers", "payments", /*partition=*/0), 7);
  EXPECT_EQ(log.groups.position("readers", "orders", /*partition=*/0), 8);
}

TEST(KafkaGroups, AMemberCanWaitForATopic) {
  Log log;
  log.run({{"orders", 0}}, topics::Join{"ann"});
  const Groups::Member* const ann = log.groups.find("readers", "ann");
  ASSERT_TRUE(ann);
  EXPECT_FALSE(ann->is_waiting());
  EXPECT_TRUE(ann->assigned.empty());
}

TEST(KafkaGroups, APartitionHasNoPositionUntilACommit) {
  Log log;
  log.run(orders, topics::Join{"ann"});
  log.run(orders, topics::Commit{.member = "ann", .partition = 1, .position = 0});
  log.run(orders, topics::Join{"ann"});
  EXPECT_EQ(log.groups.position("readers", "orders", /*partition=*/0), no_position);
  EXPECT_EQ(log.groups.position("readers", "orders", /*partition=*/1), 0);
}

TEST(KafkaGroups, OnlyAnEmptyGroupAcceptsStandaloneCommits) {
  Log log;
  log.run(orders, topics::Commit{.member = "", .partition = 3, .position = 17});
  EXPECT_EQ(log.groups.position("readers", "orders", /*partition=*/3), 17);
  EXPECT_EQ(log.groups.position("readers", "orders", /*partition=*/2), no_position);
  EXPECT_EQ(log.groups.position("others", "orders", /*partition=*/3), no_position);

  log.run(orders, topics::Join{"ann"});
  EXPECT_EQ(log.groups.position("readers", "orders", /*partition=*/3), 17);

  log.run(orders, topics::Commit{.member = "", .partition = 3, .position = 5});
  EXPECT_EQ(log.groups.position("readers", "orders", /*partition=*/3), 17);
  EXPECT_EQ(log.share("ann", "orders"), 4);

  log.now += topics::GroupConfig().session_timeout;
  log.run(orders, topics::Commit{.member = "", .partition = 3, .position = 5});
  EXPECT_EQ(log.groups.position("readers", "orders", /*partition=*/3), 5);
  EXPECT_EQ(log.groups.find("readers", "ann"), nullptr);
}

}  // namespace
}  // namespace octet::kafka
