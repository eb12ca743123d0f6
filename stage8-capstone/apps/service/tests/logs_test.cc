// Tests the parts of the logs and the gossip that need no other process of the service.
#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/gossip/gossip_socket.h"
#include "stage8-capstone/apps/service/stages/1-sockets/log_file.h"

namespace octet::service::app {
namespace {

TEST(Seal, OpensOnlyWithTheSameSecretAndProtocol) {
  const std::string sealed = Seal("secret", "logs").close("append a record");

  EXPECT_EQ(Seal("secret", "logs").open(sealed), "append a record");
  EXPECT_FALSE(Seal("guess", "logs").open(sealed));
  EXPECT_FALSE(Seal("secret", "gossip").open(sealed));
  EXPECT_FALSE(Seal("secret", "logs").open(sealed + "s"));
  EXPECT_FALSE(Seal("secret", "logs").open("short"));
}

TEST(GossipSocket, NeedsASecretBeyondTheLoopback) {
  asio::io_context io;
  EXPECT_THROW(GossipSocket(io, {.gossip = {"frontend-1", 7946}}, ""), std::invalid_argument);
}

TEST(LogFile, KeepsOnlyTheLatestLines) {
  const TemporaryFolder folder;
  const std::string filler(4000, 'x');
  {
    LogFile file(folder.path());
    file.append({"first"});
    const LogFile::Lines batch(100, filler);
    for (std::size_t size = 0; size < 2 * LogFile::max_bytes;
         size += batch.size() * filler.size()) {
      file.append(batch);
    }
    file.append({"last"});
    EXPECT_EQ(file.tail(100), "last\n");
  }

  const std::string lines = LogFile(folder.path()).tail(2 * LogFile::max_bytes);
  EXPECT_LE(lines.size(), LogFile::max_bytes);
  EXPECT_GE(lines.size(), LogFile::max_bytes / 2);
  EXPECT_TRUE(lines.starts_with(filler));
}

}  // namespace
}  // namespace octet::service::app
