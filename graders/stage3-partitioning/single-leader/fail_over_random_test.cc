#include "graders/stage3-partitioning/single-leader/replica_nemesis.h"

/// Tests replication and failover under random faults.
namespace octet::single_leader::grader {
namespace {

GRADED_TEST(FailOver, RandomFaults, 4,
            "all rules hold while messages are lost, links break and replicas crash, and progress "
            "resumes afterward" +
                cite("3c.1", "3c.2", "3c.3", "3c.4", "3c.5", "3c.6", "3c.7", "3c.8")) {
  grading::expect_marks({"a failover must end without a new epoch",
                         "a bare quorum needs a new leader", "a replica removes entries",
                         "a read gets Lost", "a read gets Busy"});
  simulate({.options = limited, .runs = 550}, replicate_at_random, RandomRun{});
  simulate({.runs = 50}, replicate_at_random, RandomRun{.draws_workload = true});
}

}  // namespace
}  // namespace octet::single_leader::grader
