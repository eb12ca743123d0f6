#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/checkpoints/checkpoints_job.h"

namespace octet::streams::grader {
namespace {

GRADED_TEST(Checkpoints, RandomCrashes, 3,
            "a job writes the result of each record exactly once, no matter when it crashes" +
                cite("6f.1", "6f.2", "6f.3", "6f.4", "6f.5", "6f.6")) {
  grading::expect_marks({"a crash ends a later checkpoint"});
  for (std::uint64_t run = 0; run < 100; ++run) {
    Job job(grading::seed() + run);
    job.run_with_crashes(/*events=*/3'000);
    job.finish();
  }
}

}  // namespace
}  // namespace octet::streams::grader
