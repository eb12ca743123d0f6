#include <cstddef>

#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/checkpoints/checkpoints_job.h"

namespace octet::streams::grader {
namespace {

GRADED_TEST(Checkpoints, RandomCrashes, 2,
            "wherever a job crashes, it writes the result of each record once (6f.1 to 6f.6)") {
  std::size_t crashes = 0;
  std::size_t complete = 0;
  for (std::uint64_t run = 0; run < 100; ++run) {
    Job job(grading::seed() + run);
    job.run_with_crashes(3'000);
    job.finish();
    crashes += job.crash_count();
    complete += job.completed_count();
  }
  EXPECT_GT(crashes, 300U) << "the jobs crashed too rarely for this test to prove much";
  EXPECT_GT(complete, 300U) << "too few checkpoints were complete for this test to prove much";
}

}  // namespace
}  // namespace octet::streams::grader
