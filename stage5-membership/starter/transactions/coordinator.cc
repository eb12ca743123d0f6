#include "coordinator.h"

#include "runtime/check.h"

namespace octet::transactions {

void Coordinator::start(std::span<const Protocol::Record> recovered, CoordinatorContext& ctx) {
  YOUR_CODE_HERE;
}

void Coordinator::on(const Begin& transaction, CoordinatorContext& ctx) {
  YOUR_CODE_HERE;
}

void Coordinator::on(const StateReport& report, NodeId participant, CoordinatorContext& ctx) {
  YOUR_CODE_HERE;
}

}  // namespace octet::transactions
