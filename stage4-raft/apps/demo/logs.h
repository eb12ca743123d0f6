#pragma once

#include <chrono>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "runtime/sim/world.h"
#include "stage4-raft/api/solution.h"

/// Helpers for running any of the four consensus protocols in demos and benchmarks.
namespace octet::consensus::demo {

/// Maps the names used on the command line to protocols.
inline const std::map<std::string, Algorithm> algorithms = {{"raft", Algorithm::raft},
                                                            {"multi-paxos", Algorithm::multi_paxos},
                                                            {"vr", Algorithm::vr},
                                                            {"zab", Algorithm::zab}};

inline const std::vector<NodeId> three_servers = {1, 2, 3};

/// Adds three servers, which use the same Input and Output regardless of `algorithm`.
inline void add_servers(sim::World& world, Algorithm algorithm) {
  const auto make = [=] {
    if (algorithm == Algorithm::multi_paxos) return make_multi_paxos({three_servers});
    if (algorithm == Algorithm::vr) return make_viewstamped({three_servers});
    if (algorithm == Algorithm::zab) return make_zab({three_servers});
    return raft::make_server({three_servers});
  };
  for (const NodeId id : three_servers) world.add(id, make);
}

/// Waits for an election, then finds the leader by proposing a different command at each server and
/// seeing which one commits. Throws std::runtime_error if no command is committed.
inline NodeId find_leader(sim::World& world) {
  const auto command_of = [](NodeId id) { return "from " + std::to_string(id.value); };

  world.run_for(std::chrono::seconds(3));
  for (const NodeId id : three_servers) world.input(id, Input(Propose{command_of(id)}));
  world.run_for(std::chrono::seconds(1));

  for (const NodeId id : three_servers) {
    const std::vector<Output> outputs = world.outputs<Output>(id);
    const auto* first = outputs.empty() ? nullptr : std::get_if<Committed>(&outputs.front());
    if (first != nullptr && first->command == command_of(id)) return id;
  }
  throw std::runtime_error("no command was committed; run ./lab grade 4 to find out why");
}

}  // namespace octet::consensus::demo
