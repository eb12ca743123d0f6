// Backs up a store running as real processes, and restores the backup into another cluster.
#include <gtest/gtest.h>

#include <fstream>

#include "runtime/cluster/setup.h"
#include "runtime/read_file.h"
#include "runtime/resp/redis_client.h"
#include "runtime/temporary_folder.h"

namespace octet::cluster {
namespace {

/// Starts a store in `data` and returns node 1's port. Destroying the fleet sends SIGKILL.
std::uint16_t start_store(Fleet& fleet, const std::string& data, int nodes) {
  Setup setup{.program = OCTET_SNAPSHOTS_NODE, .data = data, .nodes = nodes, .serve = 1};
  choose_ports(setup);
  start(fleet, setup);
  return *setup.serve;
}

std::string ask_after_restart(const std::string& data, const std::string& command) {
  Fleet fleet;
  return resp::RedisClient(start_store(fleet, data, 2)).ask(command);
}

bool run_backup(std::vector<std::string> words) {
  words.insert(words.begin(), OCTET_BACKUP);
  return ChildProcess({.command = words}).wait() == ExitStatus{};
}

TEST(Backup, RestoresANewClusterWithoutOverwriting) {
  const TemporaryFolder folder;
  const std::string file = folder.path() / "file";
  const std::string restored = folder.path() / "restored";

  Fleet old;
  const std::uint16_t port = start_store(old, folder.path() / "old", 3);
  EXPECT_EQ(resp::RedisClient(port).ask("SET n 41"), "OK");
  ASSERT_TRUE(run_backup({"save", file, "--port", std::to_string(port + 1)}));
  EXPECT_EQ(resp::RedisClient(port).ask("DEL n"), "1");
  EXPECT_FALSE(run_backup({"save", file, "--port", std::to_string(port)}));

  std::string damaged = read_file(file);
  damaged.back() ^= 1;
  std::ofstream(file + ".damaged") << damaged;
  EXPECT_FALSE(run_backup({"restore", file + ".damaged", restored}));
  EXPECT_FALSE(run_backup({"restore", file, folder.path() / "old"}));
  ASSERT_TRUE(run_backup({"restore", file, restored}));
  EXPECT_EQ(ask_after_restart(restored, "INCR n"), "42");
  EXPECT_EQ(ask_after_restart(restored, "GET n"), "42");

  std::filesystem::remove(restored + "/origin");  // the records now belong to a different cluster
  EXPECT_THROW(ask_after_restart(restored, "GET n"), std::runtime_error);
}

}  // namespace
}  // namespace octet::cluster
