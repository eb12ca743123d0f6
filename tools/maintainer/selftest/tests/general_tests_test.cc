#include "tools/maintainer/selftest/graders/general_tests.h"

#include <gtest/gtest.h>

namespace octet::selftest {
namespace {

GradedSolution::Run run_that(bool passes) {
  return {.tests = {{.name = "A.B", .part = "2c", .passed = passes}}};
}

TEST(GeneralTests, AreRecognizedByName) {
  for (const char* name : {"Rpc.RandomWorkloads", "Quorums.StrictRandomFaults", "Rpc.ModelCheck"})
    EXPECT_TRUE(is_general(name)) << name;
  for (const char* name : {"Election.RandomizedTimeouts", "Persistence.ModelCheckFigure8"})
    EXPECT_FALSE(is_general(name)) << name;
}

TEST(GeneralTests, APartWithoutAnyCatchesNothing) {
  EXPECT_EQ(caught_shares({{.name = "1_caught", .part = "2c", .runs = {run_that(/*passes=*/false)}},
                           {.name = "2_passes", .part = "2c", .runs = {run_that(/*passes=*/true)}},
                           {.name = "3_untested", .part = "2d"}}),
            R"(  2c     missed 2_passes
  2d     missed 3_untested
  2c      50% caught without directed tests (1 of 2)
  2d       0% caught without directed tests (0 of 1)
  total   33% caught without directed tests (1 of 3)
)");
}

}  // namespace
}  // namespace octet::selftest
