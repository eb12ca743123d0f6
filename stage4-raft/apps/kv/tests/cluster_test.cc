// Tests the store as real processes, using a Redis client, under kill -9, pauses and partitions.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <asio/ip/tcp.hpp>
#include <fstream>
#include <list>
#include <map>
#include <set>
#include <string>

#include "runtime/cluster/tests/fixture.h"
#include "runtime/read_file.h"
#include "runtime/resp/redis_client.h"

namespace octet::cluster {
namespace {

using resp::RedisClient;

/// Cluster of three server processes and one gateway.
class Store : public Fixture {
 public:
  explicit Store(const std::string& protocol = "raft")
      : Fixture({.program = OCTET_KV_NODE,
                 .nodes = 3,
                 .options = {"--protocol", protocol},
                 .gateway = Gateway{.program = OCTET_KV_GATEWAY, .port = std::uint16_t{0}}}) {
    // Three servers and the gateway each report that they are ready.
    for (int ready = 0; ready < 4; ++ready) EXPECT_TRUE(wait_for_text("is ready"));
  }

  std::uint16_t resp() const { return setup().gateway->port.value(); }

  bool has_recovered(int server) const { return shows(server, R"("is_recovering":false)"); }

  /// Whether the server's view, as JSON, contains `text`.
  bool shows(int server, const std::string& text) const {
    asio::ip::tcp::iostream control("127.0.0.1", std::to_string(control_port_of(setup(), server)));
    control << "view\n" << std::flush;
    std::string line;
    while (std::getline(control, line) && !line.starts_with("{")) {
    }
    return line.find(text) != std::string::npos;
  }
};

class StoreOn : public testing::TestWithParam<std::string> {};

TEST_P(StoreOn, SurvivesAKillAPauseAndACutOfEachServer) {
  Store store(GetParam());
  RedisClient client(store.resp());
  std::string written;
  const auto append = [&](const std::string& text) {
    EXPECT_EQ(client.ask("APPEND x " + text), "OK");
    written += text;
  };
  append(".");
  for (int server = 1; server <= 3; ++server) {
    // Each round kills one server, pauses the next in cyclic order, and cuts off the third.
    const int next = server % 3 + 1;
    const int last = next % 3 + 1;

    store.type(fmt::format("kill {}", server));
    append("k");
    store.restart(std::to_string(server));
    // Wait for recovery, because the next fault makes this server necessary for a majority.
    while (!store.has_recovered(server)) append("r");

    store.type(fmt::format("pause {}", next));
    append("p");
    store.type(fmt::format("resume {}", next));

    store.type(fmt::format("cut {} {}", last, server));
    store.type(fmt::format("cut {} {}", last, next));
    append("c");
    store.type("heal");

    EXPECT_EQ(client.ask("GET x"), written);
  }
}

INSTANTIATE_TEST_SUITE_P(AnyLog, StoreOn, testing::Values("raft", "multi-paxos", "vr", "zab"));

class LostDisk : public testing::TestWithParam<std::string> {};

TEST_P(LostDisk, StopsAServerUntilItGetsACopyOfTheLeadersFolder) {
  Store store(GetParam());
  RedisClient client(store.resp());
  const auto folder_of = [&](int server) { return store.setup().data / std::to_string(server); };
  const auto recover = [&] {
    store.restart("3");
    while (!store.has_recovered(3)) client.ask("GET x");
  };
  for (int start = 0; start < 2; ++start) {  // give server 3 more restarts than the leader
    store.type("kill 3");
    recover();
  }
  for (const std::string other : {"1", "2"}) {  // ensure that both peers have talked to server 3
    store.type("pause " + other);
    ASSERT_EQ(client.ask("APPEND x " + other), "OK");
    store.type("resume " + other);
  }

  // Server 3 loses its disk, and must refuse to rejoin.
  store.type("kill 3");
  remove(folder_of(3) / "records");
  store.type("restart 3");
  ASSERT_TRUE(store.wait_for_text("must not take part; let its group commit a write"));
  ASSERT_TRUE(store.wait_for_line("3 | ended with exit code 1"));

  // Follow its advice: commit a write, then copy the leader's folder.
  ASSERT_EQ(client.ask("APPEND x 3"), "OK");
  int leader = 1;
  while (!store.shows(leader, R"("role":"leader")")) leader = 3 - leader;  // tries 1 and 2 in turn
  remove_all(folder_of(3));
  store.type(fmt::format("pause {}", leader));  // a concurrent write could corrupt the copy
  copy(folder_of(leader), folder_of(3), std::filesystem::copy_options::recursive);
  store.type(fmt::format("resume {}", leader));

  // Without the leader, a majority has to include the repaired server.
  recover();
  store.type(fmt::format("kill {}", leader));
  EXPECT_EQ(client.ask("GET x"), "123");
}

INSTANTIATE_TEST_SUITE_P(AnyLog, LostDisk, testing::Values("raft", "multi-paxos", "vr", "zab"));

/// Calls `back_up`, and then has servers 2 and 3 acknowledge writes that server 1 doesn't get.
/// Leaves all three down.
void write_after_backup(Store& store, const std::function<void()>& back_up) {
  RedisClient client(store.resp());
  ASSERT_EQ(client.ask("SET x old"), "OK");
  store.type("kill 1");
  store.type("kill 3");
  back_up();

  store.restart("3");
  ASSERT_EQ(client.ask("SET x acknowledged"), "OK");
  ASSERT_EQ(client.ask("SET y acknowledged"), "OK");
  store.type("kill 2");
  store.type("kill 3");
}

TEST(Store, AServerWithABackupOfItsOwnFolderWaitsForItsPeersAndStops) {
  Store store;
  const std::filesystem::path folder = store.setup().data / "3";
  const std::filesystem::path backup = store.setup().data / "backup";
  write_after_backup(store,
                     [&] { copy(folder, backup, std::filesystem::copy_options::recursive); });

  remove_all(folder);
  rename(backup, folder);
  store.restart("1");
  store.type("restart 3");
  ASSERT_TRUE(store.wait_for_text("has been copied, so this node waits for nodes 1, 2"));

  store.type("restart 2");
  ASSERT_TRUE(store.wait_for_text("has lost its last records and must not take part"));
  EXPECT_EQ(RedisClient(store.resp()).ask("GET x"), "acknowledged");
}

TEST(Store, AServerStopsIfItsPeersHaveGoneOnWithASnapshot) {
  Store store;
  const std::filesystem::path folder = store.setup().data / "3";
  std::map<std::filesystem::path, std::string> snapshot;
  write_after_backup(store, [&] {
    for (const char* const name : {"records", "records.flushed", "sightings"}) {
      snapshot[folder / name] = read_file(folder / name);
    }
  });

  // Like a snapshot of the disk, this leaves no trace in the folder.
  for (const auto& [file, contents] : snapshot) std::ofstream(file) << contents;
  store.restart("1");
  store.restart("3");
  ASSERT_EQ(RedisClient(store.resp()).ask("SET z diverged"), "OK");

  store.type("restart 2");
  ASSERT_TRUE(store.wait_for_text("node 3 has restarted from an older state of its disk"));
  ASSERT_TRUE(store.wait_for_line("2 | ended with exit code 1"));
  EXPECT_TRUE(read_file(store.setup().data / "2/records").contains("acknowledged"));
}

TEST(Store, RunsOnACopyOfAllItsFolders) {
  Store store;
  ASSERT_EQ(RedisClient(store.resp()).ask("SET x kept"), "OK");
  for (const std::string node : {"1", "2", "3", "gateway"}) store.type("kill " + node);

  const TemporaryFolder backup;
  copy(store.setup().data, backup.path(), std::filesystem::copy_options::recursive);
  remove_all(store.setup().data);
  copy(backup.path(), store.setup().data, std::filesystem::copy_options::recursive);

  for (const std::string node : {"1", "2", "3", "gateway"}) store.restart(node);
  EXPECT_EQ(RedisClient(store.resp()).ask("GET x"), "kept");
}

class FoldersOf : public testing::TestWithParam<std::string> {};

TEST_P(FoldersOf, AnOlderReleaseOpenWhole) {
  Store store;
  const std::vector<std::string> nodes = {"1", "2", "3", "gateway"};
  for (const std::string& node : nodes) store.type("kill " + node);
  remove_all(store.setup().data);
  std::filesystem::copy(OCTET_FIXTURES "/" + GetParam(), store.setup().data,
                        std::filesystem::copy_options::recursive);

  // The first start migrates the folders.
  for (const std::string count : {"4", "5"}) {
    for (const std::string& node : nodes) store.restart(node);
    RedisClient client(store.resp());
    EXPECT_EQ(client.ask("GET text"), "written by " + GetParam());
    EXPECT_EQ(client.ask("INCR count"), count);
    for (const std::string& node : nodes) store.type("kill " + node);
  }
}

INSTANTIATE_TEST_SUITE_P(Store, FoldersOf, testing::Values("5.3.0", "5.4.0"));

TEST(Store, AnswersComeInTheOrderOfTheRequests) {
  Store store;
  RedisClient client(store.resp());
  std::string written;
  for (int i = 0; i < 50; ++i) {
    client.pipeline(fmt::format("APPEND x {},", i));
    client.pipeline("GET x");
    client.pipeline(fmt::format("PING {}", i));
  }

  for (int i = 0; i < 50; ++i) {
    written += fmt::format("{},", i);
    EXPECT_EQ(client.next(), "OK");
    EXPECT_EQ(client.next(), written);
    EXPECT_EQ(client.next(), std::to_string(i));
  }
}

TEST(Store, ConcurrentIncrementsAreAtomic) {
  Store store;
  std::list<RedisClient> clients;
  for (int i = 0; i < 20; ++i) clients.emplace_back(store.resp());

  std::set<std::string> replies;
  for (int round = 0; round < 2; ++round) {
    for (RedisClient& client : clients) client.pipeline("INCR x");
    for (RedisClient& client : clients) replies.insert(client.next());
  }
  EXPECT_EQ(replies.size(), 40);

  EXPECT_EQ(clients.front().ask("INCRBY x -40"), "0");
  EXPECT_EQ(clients.front().ask("SET x word"), "OK");
  EXPECT_TRUE(clients.front().ask("INCR x").starts_with("ERR "));
  EXPECT_EQ(clients.front().ask("GET x"), "word");
}

}  // namespace
}  // namespace octet::cluster
