#include <gtest/gtest.h>

#include "runtime/cluster/tests/fixture.h"

namespace octet::cluster {
namespace {

class Planners : public Fixture {
 public:
  Planners() : Fixture({.program = OCTET_PARTY_NODE, .nodes = 2}) {
    for (int ready = 0; ready < 2; ++ready) EXPECT_TRUE(wait_for_text("is ready"));
  }
};

TEST(Party, ReplicasDivergeAndMerge) {
  Planners planners;

  planners.type("cut 1 2");
  planners.type("input 1 add cake");
  ASSERT_TRUE(planners.wait_for_line(R"(1 | output Party {"guests":0,"list":["cake"]})"));
  planners.type("input 2 invite 3");
  ASSERT_TRUE(planners.wait_for_line(R"(2 | output Party {"guests":3,"list":[]})"));

  // Each of the two nodes prints the merged state.
  planners.type("heal");
  EXPECT_TRUE(planners.wait_for_text(R"({"guests":3,"list":["cake"]})"));
  EXPECT_TRUE(planners.wait_for_text(R"({"guests":3,"list":["cake"]})"));
}

}  // namespace
}  // namespace octet::cluster
