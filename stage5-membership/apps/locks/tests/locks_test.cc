// Tests the lock client against real server processes.
#include "stage5-membership/apps/locks/lock_service.h"

#include <gtest/gtest.h>

#include <chrono>
#include <thread>

#include "stage5-membership/apps/locks/servers.h"

namespace octet::locks::demo {
namespace {

std::size_t leader_of(LockServers& servers) {
  while (true) {
    if (const auto leader = servers.leader()) return *leader;
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
}

TEST(LockService, AClientLeavesAPausedLeader) {
  LockServers servers("octet", OCTET_LOCKS);
  const std::size_t leader = leader_of(servers);
  const auto client = connect("octet", servers.ports(), std::chrono::hours(1));
  const std::uint64_t token = client->acquire("a");

  servers.pause(leader);
  client->release("a");
  EXPECT_EQ(client->acquire("a"), token + 1);  // no request was executed twice
}

}  // namespace
}  // namespace octet::locks::demo
