#include <chrono>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage4-raft/store/kv_workload.h"

/// The store as real processes, with sockets and files.
namespace octet::kv::grader {
namespace {

using namespace std::chrono_literals;
using grading::sample_nodes;

/// Kills all servers at once in every second round: acknowledged writes must then be on disk. In
/// the other rounds, kills, pauses or partitions some of them for longer than an election takes.
void inject_fault(KvWorkload& store, std::size_t round, grading::Random& random) {
  const std::vector<NodeId>& servers = store.servers();
  if (round % 2 == 0) {
    store.processes().kill(servers);
    return store.processes().run_for(50ms);
  }
  const std::vector<NodeId> chosen = sample_nodes(servers, 2 + random.below(3), random);
  if (round % 6 == 1) {
    store.processes().pause(chosen);
  } else if (round % 6 == 3) {
    store.processes().kill(sample_nodes(store.clients(), 1, random));
    store.processes().kill(chosen);
  } else {
    store.processes().cut(chosen, grading::without(servers, chosen));
  }
  store.processes().run_for(350ms);
}

GRADED_TEST(Processes, KillsPausesAndPartitions, 1,
            "five servers over TCP keep all acknowledged writes despite kill -9, pauses and "
            "partitions (4d.1, 4d.3, 4d.6)") {
  grading::Random random(grading::seed(), "processes");
  KvWorkload store(grading::Random(grading::seed(), "calls"));
  store.run(10, 3, [&](std::size_t round) {
    store.processes().run_for(std::chrono::milliseconds(random.below(50)));
    inject_fault(store, round, random);
  });
}

}  // namespace
}  // namespace octet::kv::grader
