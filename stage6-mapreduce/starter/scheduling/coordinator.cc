#include "coordinator.h"

#include "runtime/check.h"

namespace octet::mapreduce {

void Coordinator::start(std::span<const Protocol::Record> recovered, CoordinatorContext& ctx) {
  YOUR_CODE_HERE;
}

void Coordinator::on(const StartJob& job, CoordinatorContext& ctx) {
  YOUR_CODE_HERE;
}

void Coordinator::on(const RequestTask& request, NodeId worker, CoordinatorContext& ctx) {
  YOUR_CODE_HERE;
}

void Coordinator::on(const TaskDone& result, NodeId worker, CoordinatorContext& ctx) {
  YOUR_CODE_HERE;
}

}  // namespace octet::mapreduce
