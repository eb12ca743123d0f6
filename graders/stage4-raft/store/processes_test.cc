#include <array>
#include <chrono>
#include <cstdint>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage4-raft/store/kv_workload.h"

/// Tests the store as real processes that use sockets and files.
namespace octet::kv::grader {
namespace {

using namespace std::chrono_literals;
using grading::sample_nodes;

/// In even rounds, kills all servers simultaneously to check that acknowledged writes are durable.
/// In odd rounds, kills, pauses or partitions a subset for longer than an election timeout.
void inject_fault(KvWorkload& store, std::size_t round, grading::Random& random) {
  const std::vector<NodeId>& servers = store.servers();
  if (round % 2 == 0) {
    store.processes().kill(servers);
    store.processes().run_for(50ms);
    return;
  }

  const std::vector<NodeId> chosen = sample_nodes(servers, 2 + random.below(3), random);
  enum class Fault : std::uint8_t { pause, kill, partition };
  constexpr std::array faults = {Fault::pause, Fault::kill, Fault::partition};
  const Fault fault = faults[round / 2 % faults.size()];
  if (fault == Fault::pause) {
    store.processes().pause(chosen);
  } else if (fault == Fault::kill) {
    store.processes().kill(sample_nodes(store.clients(), 1, random));
    store.processes().kill(chosen);
  } else {
    store.processes().cut(chosen, grading::without(servers, chosen));
  }

  store.processes().run_for(350ms);  // over twice the election timeout in KvWorkload
}

GRADED_TEST(
    Processes, KillsPausesAndPartitions, 1,
    "five servers over TCP keep all acknowledged writes despite kill -9, pauses and partitions" +
        cite("4d.1", "4d.3", "4d.6")) {
  grading::Random random(grading::seed(), "processes");
  KvWorkload store(grading::Random(grading::seed(), "calls"));
  store.run(/*max_rounds=*/10, /*calls=*/3, [&](std::size_t round) {
    store.processes().run_for(std::chrono::milliseconds(random.below(50)));
    inject_fault(store, round, random);
  });
}

}  // namespace
}  // namespace octet::kv::grader
