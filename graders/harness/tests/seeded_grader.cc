// Grader whose tests fail only with certain seeds, for further_runs_test.cc.
#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/runner/grade.h"

namespace {

using namespace octet;
using namespace octet::grading;

void fail_late() {
  fail("the reply is late" + cite("9a.2"));
}

void fail_harmfully() {
  fail("the reply is wrong" + cite("9a.1"));
}

GRADED_TEST(Seeds, NeverFails, 1, "only a seed beyond the further ones fails") {
  require_further_seeds(3);
  if (seed() == 4001) fail_late();
}

GRADED_TEST(Seeds, FailsWithFurtherSeeds, 1, "two further seeds fail") {
  require_further_seeds(3);
  if (seed() >= 2001) fail_late();
}

GRADED_TEST(Seeds, IsLateAndThenWrong, 1, "a further seed is worse than the first") {
  require_further_seeds(3);
  if (seed() == 3001) fail_harmfully();
  fail_late();
}

GRADED_TEST(Seeds, GivesUp, 1, "the first seed has used up the budget") {
  require_further_seeds(3);
  if (seed() == 3001) fail_harmfully();
  give_up_search_for_harm();
  fail_late();
}

GRADED_TEST(Endless, FirstStepFails, 1, "it fails at once") {
  fail_late();
}

GRADED_TEST(Endless, AFurtherSeedSpins, 1, "only the first seed ends") {
  require_further_seeds(1);
  for (volatile bool spins = seed() != 1; spins;) {
  }
}

}  // namespace

int main(int argc, char** argv) {
  const Stage stage{
      .number = 9,
      .name = "seeds",
      .parts = {{.id = "9a", .title = "Seeds", .points = 4, .suites = {"Seeds"}, .safety = {"1"}},
                {.id = "9b", .title = "Endless", .points = 2, .suites = {"Endless"}}},
      .has_nodes = true};
  return grade(stage, argc, argv);
}
