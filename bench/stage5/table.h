#pragma once

#include <filesystem>
#include <string>

namespace octet::bench {

/// What the tables of `./lab bench 5` can use.
struct Stage5 {
  std::string swim_node;  // stage5-membership/apps/swim/programs/swim_node.cc, in the release build
  std::string locks;      // stage5-membership/apps/locks/programs/locks.cc
  std::filesystem::path folder = ".";  // for temporary files
  int rounds = 3;       // how many members are killed, and how often a store restarts
  double seconds = 10;  // how long the messages of processes are counted
};

/// How a group notices that a member has crashed, in seconds since the crash.
struct Detection {
  double suspected = 0;     // somebody suspects the member
  double failed = 0;        // for somebody, it has failed
  double disseminated = 0;  // for all others, it has failed
};

// Each table has its own file, and a line in main.cc. bench/tables.h says what its function does.

/// SWIM in the simulator, with up to 1,000 members, beside the formulas of its paper.
std::string simulate_swim(const Stage5& options);

/// SWIM as processes of this machine, beside serf.
std::string compare_serf(const Stage5& options);

/// Our lock service beside ZooKeeper and etcd, with three servers each: how many locks clients take
/// per second, and how long the lock of a killed client stays taken.
std::string measure_locks(const Stage5& options);

/// A store that saves snapshots, beside one that keeps its whole log.
std::string measure_snapshots(const Stage5& options);

/// The store of parts 5h and 5i in the simulator: its throughput with up to 16 groups, the pause of
/// a shard that moves, and the price of a transaction.
std::string measure_shards(const Stage5& options);

}  // namespace octet::bench
