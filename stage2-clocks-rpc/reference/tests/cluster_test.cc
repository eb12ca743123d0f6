// Runs this stage's demos as real processes over TCP while injecting crashes and network
// partitions.
#include "runtime/cluster/cluster.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "runtime/temporary_folder.h"

namespace octet::cluster {
namespace {

/// Runs several nodes of one program and collects their output.
class TestCluster {
 public:
  TestCluster(const char* program, int nodes) {
    // Use ports below the ephemeral range, based on the PID to avoid colliding with parallel tests.
    const auto port = static_cast<std::uint16_t>(10'000 + getpid() % 1'500 * 8);
    cluster_ = std::make_unique<Cluster>(
        io_, Setup{.program = program, .data = folder_.path(), .nodes = nodes, .first_port = port},
        [this](const std::string& line) { output_.push_back(line); });
    cluster_->start();
    for (int id = 1; id <= nodes; ++id) await_ready(id, /*times=*/1);
  }

  void execute(const std::string& line) { cluster_->execute(line); }

  void restart(int id) {
    const std::size_t before = lines(id, "node ").size();
    execute("restart " + std::to_string(id));
    await_ready(id, before + 1);
  }

  /// Returns the output lines of node `id` that start with `begin`, with that prefix removed.
  std::vector<std::string> lines(int id, const std::string& begin) const {
    const std::string prefix = std::to_string(id) + " | " + begin;
    std::vector<std::string> found;
    for (const std::string& line : output_) {
      if (line.starts_with(prefix)) found.push_back(line.substr(prefix.size()));
    }
    return found;
  }

  /// Waits until `condition` holds, or returns false after a minute.
  bool wait_until(const std::function<bool()>& condition) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (!condition()) {
      if (std::chrono::steady_clock::now() > end) return false;
      io_.run_one_for(std::chrono::milliseconds(100));
      if (io_.stopped()) io_.restart();
    }
    return true;
  }

 private:
  void await_ready(int id, std::size_t times) {
    ASSERT_TRUE(wait_until([&] { return lines(id, "node ").size() >= times; })) << "node " << id;
  }

  TemporaryFolder folder_;
  asio::io_context io_{1};
  std::vector<std::string> output_;
  std::unique_ptr<Cluster> cluster_;
};

/// Returns the chat lines that node `id` has printed. Since a restarted node reprints its history,
/// `from` allows skipping the lines from before the restart.
std::vector<std::string> delivered_by(const TestCluster& cluster, int id, std::size_t from = 0) {
  std::vector<std::string> all = cluster.lines(id, "output Delivered ");
  all.erase(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(from));
  return all;
}

TEST(Chat, PreservesTotalOrderAcrossACrashAndAPartition) {
  TestCluster cluster(OCTET_CHAT_NODE, /*nodes=*/3);
  cluster.execute("input 1 one");
  cluster.execute("input 2 two");
  ASSERT_TRUE(cluster.wait_until([&] { return delivered_by(cluster, 2).size() == 2; }));

  cluster.execute("kill 2");
  cluster.execute("input 1 three");
  cluster.execute("input 3 four");
  cluster.restart(2);
  ASSERT_TRUE(cluster.wait_until([&] { return delivered_by(cluster, 2, /*from=*/2).size() == 4; }));

  cluster.execute("cut 1 3");
  cluster.execute("input 1 five");
  cluster.execute("input 3 six");
  cluster.execute("heal");

  for (const int id : {1, 3}) {
    ASSERT_TRUE(cluster.wait_until([&] { return delivered_by(cluster, id).size() == 6; }))
        << "node " << id;
  }
  ASSERT_TRUE(cluster.wait_until([&] { return delivered_by(cluster, 2, /*from=*/2).size() == 6; }));
  EXPECT_EQ(delivered_by(cluster, 1), delivered_by(cluster, 3));
  EXPECT_EQ(delivered_by(cluster, 1), delivered_by(cluster, 2, /*from=*/2));
}

TEST(UnorderedChat, AnAnswerIsReadBeforeItsQuestion) {
  TestCluster cluster(OCTET_UNORDERED_CHAT_NODE, /*nodes=*/3);

  cluster.execute("cut 1 3");
  cluster.execute("input 1 lunch?");
  ASSERT_TRUE(cluster.wait_until([&] { return delivered_by(cluster, 2).size() == 1; }));

  cluster.execute("input 2 yes");
  ASSERT_TRUE(cluster.wait_until([&] { return delivered_by(cluster, 3).size() == 1; }));

  cluster.execute("heal");
  ASSERT_TRUE(cluster.wait_until([&] { return delivered_by(cluster, 3).size() == 2; }));
  EXPECT_NE(delivered_by(cluster, 3), delivered_by(cluster, 2));
}

std::vector<std::string> results(const TestCluster& cluster, int id) {
  return cluster.lines(id, "output Returned ");
}

TEST(Queue, EveryCallIsExecutedOnceThroughAKillAndAPartition) {
  TestCluster cluster(OCTET_QUEUE_NODE, /*nodes=*/3);
  cluster.execute("input 2 enqueue first");
  ASSERT_TRUE(cluster.wait_until([&] { return results(cluster, 2).size() == 1; }));

  cluster.execute("kill 1");
  cluster.execute("input 2 enqueue second");
  cluster.restart(1);
  ASSERT_TRUE(cluster.wait_until([&] { return results(cluster, 2).size() == 2; }));

  cluster.execute("cut 1 3");
  cluster.execute("input 3 receive");
  cluster.execute("heal");
  ASSERT_TRUE(cluster.wait_until([&] { return results(cluster, 3).size() == 1; }));
  EXPECT_EQ(results(cluster, 3)[0], R"({"tag":1,"result":"\"first\", receipt 1"})");

  cluster.execute("input 3 ack 1");
  cluster.execute("input 3 receive");
  cluster.execute("input 3 receive");
  ASSERT_TRUE(cluster.wait_until([&] { return results(cluster, 3).size() == 4; }));

  std::vector<std::string> last = results(cluster, 3);
  last.erase(last.begin());
  const auto has = [&](const std::string& part) {
    return std::ranges::any_of(
        last, [&](const std::string& line) { return line.find(part) != std::string::npos; });
  };
  EXPECT_TRUE(has("\"result\":\"done\"")) << "acknowledged";
  EXPECT_TRUE(has("second")) << "expected one of the receive calls to return the second message";
  EXPECT_TRUE(has("\"result\":\"empty\""))
      << "expected one of the receive calls to find the queue empty";
}

}  // namespace
}  // namespace octet::cluster
