// Part 6f: a streaming job resumes from a checkpoint after a crash. Start with this file, which
// tests a single task, and continue with the coordinator (checkpoints_complete_test.cc), the sink
// (checkpoints_output_test.cc) and crashes of a whole job (checkpoints_random_test.cc).

#include <cstddef>

#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/checkpoints/task_fixture.h"
#include "testing/random.h"

/// These tests script the input of one task, while TaskFixture checks every checkpoint.
namespace octet::streams::grader {
namespace {

GRADED_TEST(Checkpoints, ConsistentCut, 3,
            "a checkpoint includes exactly the items that precede its barrier" +
                cite("6f.1", "6f.2", "6f.3")) {
  Random random(grading::seed(), "items");
  for (const std::size_t inputs : {2U, 1U, 5U, 70U}) {
    TaskFixture trial(inputs);
    for (std::size_t input = 0; input < inputs; ++input) {  // the first input is far ahead
      trial.send(input, 2 + random.below(1 + input % 5));
      trial.send_barrier(input, /*checkpoint=*/1);
      trial.send(input, /*items=*/3);
      trial.run();
    }

    for (std::size_t input = inputs; input > 0; --input) {  // now the last input is ahead
      trial.send_barrier(input - 1, /*checkpoint=*/7);
      trial.run();
      trial.send(input - 1, 1 + random.below(8));
    }

    trial.run_to_completion();
  }
}

GRADED_TEST(Checkpoints, BarriersOverlap, 1,
            "one input can deliver several barriers before another delivers its first" +
                cite("6f.1")) {
  TaskFixture trial(/*inputs=*/3);
  for (const std::size_t input : {1U, 0U, 2U}) {
    for (const std::uint64_t checkpoint : {3ULL, 4ULL, 5ULL, 6ULL, 5'000'000'000ULL}) {
      trial.send_barrier(input, checkpoint);
      if (checkpoint != 5) trial.send(input, input);  // no items directly before barriers 3 and 6
      trial.run();
    }
  }
  trial.run_to_completion();
}

GRADED_TEST(Checkpoints, AFastInput, 1,
            "a task keeps reading its slow inputs, no matter how much a fast one sends" +
                cite("6f.4")) {
  TaskFixture trial(/*inputs=*/2);
  for (const std::uint64_t checkpoint : {1U, 2U}) {
    trial.send_barrier(/*input=*/0, checkpoint);
    trial.send(/*input=*/0, /*items=*/10'000);
  }
  trial.run();

  for (const std::uint64_t checkpoint : {1U, 2U}) {
    trial.send(/*input=*/1, /*items=*/5);
    trial.run();
    trial.send_barrier(/*input=*/1, checkpoint);
  }
  trial.run_to_completion();
}

}  // namespace
}  // namespace octet::streams::grader
