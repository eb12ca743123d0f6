// Tests SWIM members as real processes by watching the operator's membership table.
#include "runtime/cluster/cluster.h"

#include <gtest/gtest.h>

#include "runtime/cluster/tests/fixture.h"

namespace octet::cluster {
namespace {

/// Cluster of three members, a spare that can join later, and the operator. The table has one
/// letter per member: a for alive, S for suspected, F for failed and L for left.
class Members : public Fixture {
 public:
  Members()
      : Fixture({.program = OCTET_SWIM_NODE,
                 .nodes = 3,
                 .spares = 1,
                 .operator_program = Operator{.program = OCTET_SWIM_OPERATOR}}) {
    for (int ready = 0; ready < 4; ++ready) EXPECT_TRUE(wait_for_text("is ready"));
    type("watch");
  }
};

TEST(Members, AKilledMemberIsSuspectedAndFails) {
  Members members;
  ASSERT_TRUE(members.wait_for_line("node 1 believes a a a  "));

  members.type("kill 3");
  EXPECT_TRUE(members.wait_for_line("node 1 believes a a S  "));
  EXPECT_TRUE(members.wait_for_line("node 3 is down"));
  EXPECT_TRUE(members.wait_for_line("node 1 believes a a F  "));

  members.type("restart 3");
  EXPECT_TRUE(members.wait_for_line("node 1 believes a a a  "));
}

TEST(Members, ASpareJoinsAndLeaves) {
  Members members;
  ASSERT_TRUE(members.wait_for_line("node 1 believes a a a  "));
  EXPECT_TRUE(members.wait_for_line("node 4 is a spare; to start it, type: join 4"));

  members.type("join 4");
  EXPECT_TRUE(members.wait_for_line("node 1 believes a a a a"));

  members.type("leave 4");
  EXPECT_TRUE(members.wait_for_line("node 1 believes a a a L"));
}

TEST(Members, APausedMemberRefutes) {
  Members members;
  ASSERT_TRUE(members.wait_for_line("node 1 believes a a a  "));

  members.type("pause 2");
  EXPECT_TRUE(members.wait_for_line("node 1 believes a S a  "));

  members.type("resume 2");
  EXPECT_TRUE(members.wait_for_line("node 1 believes a a a  "));
}

}  // namespace
}  // namespace octet::cluster
