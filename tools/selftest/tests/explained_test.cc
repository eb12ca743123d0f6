#include "tools/selftest/graders/explained.h"

#include <gtest/gtest.h>

namespace octet::selftest {
namespace {

TEST(Explained, AreChangesWithAReason) {
  const Explained explained(
      "# Why\n\n- Cart::add without `a(b::c)`: Nobody sees it.\n- Cart::add: ?\n");
  EXPECT_TRUE(explained.is_harmless("Cart::add without `a(b::c)`"));
  EXPECT_FALSE(explained.is_harmless("Cart::add without"));
  EXPECT_EQ(explained.unknown({"Cart::add without `a(b::c)`"}),
            (std::vector<std::string>{"Cart::add: ?"}));
}

TEST(Explained, AnotherPartMayHaveToNoticeAChange) {
  const Explained explained(
      "- f without `a`: Part 4g notices it.\n- f without `b`: It is slower.\n");
  EXPECT_FALSE(explained.is_harmless("f without `a`"));
  EXPECT_EQ(explained.noticing_part("f without `a`"), "4g");
  EXPECT_EQ(explained.noticing_part("f without `b`"), std::nullopt);
}

TEST(Explained, AKnownGapIsNotHarmless) {
  const Explained explained(
      "- f without `a`: Not tested: it needs 4 GiB.\n- f without `b`: It is slower.\n");
  EXPECT_TRUE(explained.is_known_gap("f without `a`"));
  EXPECT_FALSE(explained.is_harmless("f without `a`"));
  EXPECT_FALSE(explained.is_known_gap("f without `b`"));
}

}  // namespace
}  // namespace octet::selftest
