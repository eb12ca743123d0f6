#include "tools/maintainer/selftest/graders/table.h"

#include <gtest/gtest.h>

namespace octet::selftest {
namespace {

using Kind = GradedSolution::Kind;

constexpr bool passing = true;
constexpr bool failing = false;

GradedSolution graded(Kind kind, const char* name, bool first, bool second) {
  return {.kind = kind,
          .name = name,
          .runs = {{1, {{"Suite.First", "1a", first}, {"Suite.Second", "1b", second}}}},
          .seconds = 1.25};
}

TEST(Table, ShowsMutantsAlternativesAndTests) {
  EXPECT_EQ(table({graded(Kind::reference, "reference", passing, passing),
                   graded(Kind::mutant, "01_forgets", failing, passing),
                   graded(Kind::mutant, "02_lives", passing, passing),
                   graded(Kind::alternative, "01_odd", passing, failing)}),
            R"(
  mutant        seconds  killed by
  01_forgets        1.2  Suite.First
  02_lives          1.2  SURVIVES

  alternative   seconds  passed
  01_odd            1.2  1 of 2

  solution      seconds  passed
  reference         1.2  2 of 2

  graded test   mutants  only it kills
  Suite.First         1              1
  Suite.Second        0              0
)");
}

TEST(Table, HasARowForWhatCouldNotBeGraded) {
  const GradedSolution broken{.name = "01_stale", .error = "does not apply"};
  EXPECT_EQ(table({broken}), "\n  mutant    seconds  killed by\n  01_stale      0.0  -\n");
}

}  // namespace
}  // namespace octet::selftest
