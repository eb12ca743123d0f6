#include "runtime/storage/rollback_detector.h"

#include <gtest/gtest.h>

#include "runtime/storage/disk_error.h"

namespace octet {
namespace {

RollbackDetector server_at(std::optional<LogPosition> start) {
  return {start, /*is_gateway=*/false};
}

/// Lets node 1 see node 2 go from byte 100 to byte 200.
void watch_node_2(RollbackDetector& one) {
  RollbackDetector two = server_at(LogPosition{1, 100});
  EXPECT_TRUE(one.admit(2, two.report_for(1)));
  one.observe(2, {.run = two.report_for(1).run, .position = {1, 200}});

  // A new connection within the same run proves nothing.
  EXPECT_TRUE(one.admit(2, two.report_for(1)));
  EXPECT_TRUE(two.admit(1, one.report_for(2)));
}

TEST(RollbackDetector, BothSidesNoticeAShorterLog) {
  RollbackDetector one = server_at(LogPosition());
  watch_node_2(one);

  RollbackDetector two = server_at(LogPosition{1, 199});
  EXPECT_FALSE(one.admit(2, two.report_for(1)));
  EXPECT_THROW(two.admit(1, one.report_for(2)), LostRecords);
}

TEST(RollbackDetector, AcceptsAWholeACompactedOrACopiedLog) {
  const std::vector<std::optional<LogPosition>> starts = {LogPosition{1, 200}, LogPosition{2, 50},
                                                          std::nullopt};
  for (const auto& start : starts) {
    RollbackDetector one = server_at(LogPosition());
    watch_node_2(one);

    RollbackDetector two = server_at(start);
    EXPECT_TRUE(two.admit(1, one.report_for(2)));
    EXPECT_TRUE(one.admit(2, two.report_for(1)));
  }
}

TEST(RollbackDetector, AGatewayStopsNoServer) {
  RollbackDetector gateway(LogPosition(), /*is_gateway=*/true);
  watch_node_2(gateway);

  EXPECT_TRUE(server_at(LogPosition{1, 100}).admit(1, gateway.report_for(2)));
}

}  // namespace
}  // namespace octet
