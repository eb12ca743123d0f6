#include "replica.h"

#include "runtime/check.h"

namespace octet::tendermint {

void Replica::apply_rules(ReplicaContext& ctx) {
  YOUR_CODE_HERE;
}

void Replica::on(const StepTimeout& due, ReplicaContext& ctx) {
  YOUR_CODE_HERE;
}

}  // namespace octet::tendermint
