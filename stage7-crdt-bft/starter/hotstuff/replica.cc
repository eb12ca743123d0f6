#include "replica.h"

#include "runtime/check.h"

namespace octet::hotstuff {

void Replica::start(std::span<const Protocol::Record> recovered, ReplicaContext& ctx) {
  YOUR_CODE_HERE;
}

void Replica::on(const Submit& submit, ReplicaContext& ctx) {
  YOUR_CODE_HERE;
}

void Replica::on(const Block& block, NodeId from, ReplicaContext& ctx) {
  YOUR_CODE_HERE;
}

void Replica::on(const SignedVote& vote, NodeId from, ReplicaContext& ctx) {
  YOUR_CODE_HERE;
}

void Replica::on(const ViewTimeout& timer, ReplicaContext& ctx) {
  YOUR_CODE_HERE;
}

Replica::View Replica::view() const {
  YOUR_CODE_HERE;
}

}  // namespace octet::hotstuff
