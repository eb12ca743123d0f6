#include "runtime/violation.h"

#include <gtest/gtest.h>

#include "runtime/describe.h"

namespace octet {
namespace {

TEST(Violation, FormatsItsCitation) {
  const Violation violation = "an entry is lost" + cite("4b.3", "4b.4").see("§5.4");
  EXPECT_EQ(violation.text, "an entry is lost (4b.3, 4b.4, §5.4)");
  EXPECT_EQ(violation.rule(), "4b.3");
}

TEST(Violation, ShortensThreeConsecutiveRulesToARange) {
  EXPECT_EQ(cite("6f.9", "6f.10", "6f.11", "L1").text(), " (6f.9 to 6f.11, L1)");
}

TEST(Violation, TextThatLooksLikeACitationIsNone) {
  const Violation violation = describe("it returned {}", quote("large (2c.5)")) + cite("2c.3");
  EXPECT_EQ(violation.rules, std::vector<std::string>{"2c.3"});
}

TEST(Violation, KeepsItsRuleAndMentionsInsideALongerOne) {
  const Violation inner = describe("node {} lost it", NodeId(4)) + cite("4c.1").as_timeout();
  const Violation outer = "after a restart, " + inner + ", for good";

  EXPECT_EQ(outer.text, "after a restart, node 4 lost it (4c.1), for good");
  EXPECT_EQ(outer.rule(), "4c.1");
  EXPECT_EQ(outer.text.mentions.nodes, std::vector<NodeId>{4});
  EXPECT_TRUE(outer.is_timeout);
}

TEST(Violation, TheFirstCitationDecidesTheKind) {
  const Violation both = "slow" + cite("3e.6") + ": " + cite("3e.6").as(FailureKind::safety);
  EXPECT_EQ(both.kind, std::nullopt);
}

}  // namespace
}  // namespace octet
