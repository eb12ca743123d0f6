// Tests the parts of the logs and the gossip that need no other process of the service.
#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/gossip/gossip_socket.h"
#include "stage8-capstone/apps/service/stages/1-sockets/log_file.h"
#include "stage8-capstone/apps/service/stages/6-mapreduce/books_job.h"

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
  LogFile file(folder.path());
  const std::string filler(4000, 'x');

  file.append("first");
  for (std::size_t size = 0; size < 2 * LogFile::max_bytes; size += filler.size()) {
    file.append(filler);
  }
  file.append("last");

  const std::string lines = LogFile(folder.path()).tail(2 * LogFile::max_bytes);
  EXPECT_LE(lines.size(), LogFile::max_bytes);
  EXPECT_TRUE(lines.starts_with(filler));
  EXPECT_EQ(file.tail(100), "last\n");
}

/// Runs the job of the books in memory, and adds up its counts.
std::map<std::string, int> totals_of(const std::vector<std::string>& lines) {
  std::map<std::string, std::vector<std::string>> groups;
  for (const std::string& line : lines) {
    books::map_line(line,
                    [&](auto key, auto value) { groups[std::string(key)].emplace_back(value); });
  }

  std::map<std::string, int> totals;
  for (const auto& group : groups) {
    auto next = group.second.begin();
    const auto values = [&]() -> std::optional<std::string_view> {
      if (next == group.second.end()) return std::nullopt;
      return *next++;
    };
    const nlohmann::json counts = books::reduce_key(group.first, values);
    for (const auto& count : counts.items()) totals[count.key()] += count.value().get<int>();
  }
  return totals;
}

std::string sale(std::uint64_t sequence, std::uint64_t order) {
  return to_line({.server = "gateway-1",
                  .sequence = sequence,
                  .event = OrderEvent::confirmed,
                  .order = order});
}

TEST(Books, CountADuplicateOnceAndAGapAsLost) {
  auto totals = totals_of({sale(1, 600), sale(1, 600), sale(4, 601)});

  EXPECT_EQ(totals["sales"], 2);
  EXPECT_EQ(totals["records"], 2);
  EXPECT_EQ(totals["lost"], 2);
}

TEST(Books, FindEachKindOfDiscrepancy) {
  EXPECT_EQ(totals_of({sale(1, 600)})["unpaid"], 1);
  EXPECT_EQ(totals_of({"ledger 600 1 settled"})["unlogged"], 1);
  EXPECT_EQ(totals_of({sale(1, 600), "ledger 600 2 settled"})["chargedTwice"], 1);
  EXPECT_EQ(totals_of({sale(1, 600), sale(2, 600 + seat_count)})["soldTwice"], 1);
}

TEST(Books, LeaveARecentChargeForTheNextReport) {
  EXPECT_TRUE(totals_of({"ledger 600 1 recent"}).empty());
}

}  // namespace
}  // namespace octet::service::app
