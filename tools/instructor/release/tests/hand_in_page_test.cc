#include "tools/instructor/release/hand_in_page.h"

#include <gtest/gtest.h>

namespace octet::release {
namespace {

TEST(HandInPage, StatesThePolicyButNamesNoStudent) {
  const std::string page = hand_in_page(
      {.hand_in = "Push to main.",
       .assignments =
           {{.name = "a", .due = {}, .max_late_days = 5, .weight = 1, .teams = {{"zoe"}}},
            {.name = "b", .due = {}, .weight = 3}},
       .free_late_days = 3,
       .late_penalty = 10});

  for (const char* const text :
       {"Push to main.", "25.0%", "5 days late", "3 free late days", "costs 10%"}) {
    EXPECT_PRED_FORMAT2(testing::IsSubstring, text, page);
  }
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "zoe", page);
}

TEST(HandInPage, SaysSoIfLateWorkDoesNotCount) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "doesn't count",
                      hand_in_page({.assignments = {{.name = "a", .due = {}}}}));
}

}  // namespace
}  // namespace octet::release
