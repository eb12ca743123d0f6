#include "runtime/storage/rollback_detector.h"

#include <gtest/gtest.h>

#include "runtime/storage/disk_error.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"

namespace octet {
namespace {

using Origin = RollbackDetector::Origin;

/// Starts the nodes 1 to 3 of a group, each of which keeps its sightings across starts.
class Group {
 public:
  RollbackDetector start(NodeId id, LogPosition position, Origin origin = Origin::original) const {
    return RollbackDetector(options(id, position, origin));
  }

  /// Starts a node whose sightings have gone back in time together with its log.
  RollbackDetector restore(NodeId id, LogPosition position, Origin origin) const {
    remove(options(id, position, origin).file);
    return start(id, position, origin);
  }

  RollbackDetector::Options options(NodeId id, LogPosition position, Origin origin) const {
    std::set<NodeId> others = {1, 2, 3};
    others.erase(id);
    return {.file = folder_.path() / std::to_string(id.value),
            .self = id,
            .author = id,
            .position = position,
            .origin = origin,
            .group = others};
  }

 private:
  TemporaryFolder folder_;
};

/// Lets node 1 see node 2 go from byte 100 to `progress`.
void watch_node_2(const Group& group, RollbackDetector& one, LogProgress progress = {{1, 200}}) {
  RollbackDetector two = group.start(2, {1, 100});
  EXPECT_TRUE(one.admit(2, two.report_for(1)));
  one.observe(2, two.report_for(1).run, progress, {});

  // A new connection within the same run proves nothing.
  EXPECT_TRUE(one.admit(2, two.report_for(1)));
  EXPECT_TRUE(two.admit(1, one.report_for(2)));
}

TEST(RollbackDetector, BothSidesNoticeAShorterLogEvenAfterRestarts) {
  const Group group;
  RollbackDetector one = group.start(1, {1, 50});
  watch_node_2(group, one);

  one = group.start(1, {1, 50});
  RollbackDetector two = group.start(2, {1, 199});
  EXPECT_FALSE(one.admit(2, two.report_for(1)));
  EXPECT_THROW(two.admit(1, one.report_for(2)), LostRecords);
}

TEST(RollbackDetector, AcceptsAWholeACompactedOrAnAcceptedLog) {
  const std::vector<std::pair<LogPosition, Origin>> starts = {
      {{1, 200}, Origin::doubtful}, {{2, 50}, Origin::doubtful}, {{1, 50}, Origin::accepted}};
  for (const auto& [position, origin] : starts) {
    const Group group;
    RollbackDetector one = group.start(1, {1, 50});
    watch_node_2(group, one);

    RollbackDetector two = group.start(2, position, origin);
    EXPECT_TRUE(two.admit(1, one.report_for(2)));
    EXPECT_TRUE(one.admit(2, two.report_for(1)));
  }
}

TEST(RollbackDetector, OnlyTheOriginalFilesMayLackAWriteThatWasUnderWay) {
  const Group group;
  RollbackDetector one = group.start(1, {1, 50});
  watch_node_2(group, one, {.durable = {1, 200}, .is_writing = true});

  EXPECT_TRUE(group.start(2, {1, 200}, Origin::original).admit(1, one.report_for(2)));
  EXPECT_THROW(group.start(2, {1, 200}, Origin::doubtful).admit(1, one.report_for(2)), LostRecords);
}

TEST(RollbackDetector, AGatewayStopsNoServer) {
  const Group group;
  RollbackDetector::Options options = group.options(1, {1, 50}, Origin::original);
  options.is_gateway = true;
  RollbackDetector gateway(options);
  watch_node_2(group, gateway);

  EXPECT_TRUE(group.start(2, {1, 100}).admit(1, gateway.report_for(2)));
}

TEST(RollbackDetector, AWitnessStopsOnceAPeerReliesOnASnapshot) {
  const Group group;
  RollbackDetector one = group.start(1, {1, 50});
  watch_node_2(group, one);

  const RollbackDetector two = group.restore(2, {1, 100}, Origin::original);
  RollbackDetector three = group.start(3, {1, 50});
  EXPECT_TRUE(three.admit(2, two.report_for(3)));
  EXPECT_TRUE(one.admit(3, three.report_for(1))) << "node 2 hasn't promised anything yet";

  EXPECT_TRUE(three.observe(2, two.report_for(3).run, {{1, 120}}, {}));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "node 2 has restarted from an older state",
                      error_of<DiskError>([&] { one.check_runs(3, three.active_runs()); }));
}

}  // namespace
}  // namespace octet
