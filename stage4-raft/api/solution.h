#pragma once

#include <memory>

#include "runtime/type_erasure/node_with.h"
#include "stage4-raft/api/kv.h"
#include "stage4-raft/api/multi_paxos.h"
#include "stage4-raft/api/paxos.h"
#include "stage4-raft/api/raft.h"
#include "stage4-raft/api/viewstamped.h"
#include "stage4-raft/api/zab.h"

// The interface between this stage's graders and a solution: everything that a grader may call. The
// files in api/adapters/ connect it to the classes that a student writes, so a grader is compiled
// once and linked with any solution.

namespace octet::raft {
NodeWith<raft::View> make_server(const Config& config);
}  // namespace octet::raft

namespace octet::kv {
NodeWith<kv::View> make_kv_server(const raft::Config& config, consensus::Algorithm algorithm);
/// Its inputs are a ClientInput, its outputs a ClientOutput.
std::unique_ptr<AnyNode> make_kv_client(const ClientConfig& config);
}  // namespace octet::kv

namespace octet::paxos {
/// Its inputs are a paxos::Input.
std::unique_ptr<AnyNode> make_proposer(const Config& config);
NodeWith<paxos::View> make_acceptor(const Config& config);
/// Its outputs are a paxos::Output.
std::unique_ptr<AnyNode> make_learner(const Config& config);
}  // namespace octet::paxos

namespace octet::consensus {
NodeWith<multi_paxos::View> make_multi_paxos(const Config& config);
NodeWith<vr::View> make_viewstamped(const Config& config);
NodeWith<zab::View> make_zab(const Config& config);
}  // namespace octet::consensus
