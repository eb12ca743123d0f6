#include "tools/maintainer/selftest/graders/grader.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"

namespace octet::selftest {
namespace {

/// Grades an alternative on seeds 1 to 6 using a fake grader, and returns the reported problem.
/// Test A.B fails if the shell expression `fails` is true, where `first` and `last` are the first
/// and last seed of the run. Test C.D always fails, but is a challenge that the alternative doesn't
/// have to pass.
std::string problem_if(const std::string& fails) {
  const TemporaryFolder folder;
  const auto program = folder.path() / "grader";
  lab::write_file(program, "#!/bin/sh\nfirst=$2 last=$(($2 + $4 - 1))\nfails=$((" + fails + R"())
for argument in "$@"; do results=$argument; done
if [ $fails = 1 ]; then passed=false; else passed=true; fi
cat > "$results" <<END
{"score": 0, "parts": [],
 "tests": [{"name": "A.B", "part": "1a", "passed": $passed, "output": "why", "fingerprint": "$first"},
           {"name": "C.D", "part": "1d", "passed": false, "challenge": true}]}
END
)");
  std::filesystem::permissions(program, std::filesystem::perms::owner_all);
  GradedSolution graded{.kind = GradedSolution::Kind::alternative};
  run_grader(program, {.seeds = 6, .randomized = true}, graded);
  return check_scores(graded).problem;
}

TEST(ManySeeds, TheSeedThatFailsIsNamed) {
  EXPECT_EQ(problem_if("last == 6"), "fails A.B with seed 6:\nwhy");
  EXPECT_EQ(problem_if("last > 6"), "");
}

TEST(ManySeeds, AFailureCountsEvenIfNoSeedRepeatsIt) {
  EXPECT_EQ(problem_if("first < last"),
            "fails A.B with all seeds in one process, but with no seed alone:\nwhy");
}

}  // namespace
}  // namespace octet::selftest
