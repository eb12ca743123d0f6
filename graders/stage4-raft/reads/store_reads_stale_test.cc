#include "graders/stage4-raft/store/isolated_reads.h"

/// Tests reads that bypass the log at servers that have missed the latest writes.
namespace octet::kv::grader {
namespace {

GRADED_TEST(StoreReads, NoStaleReads, 1,
            "an isolated server returns no stale value when reads bypass the log" + cite("4e.1")) {
  for (const raft::Reads reads : read_modes) {
    simulate({.options = limited, .runs = 3}, read_at_isolated_servers, reads);
  }
}

}  // namespace
}  // namespace octet::kv::grader
