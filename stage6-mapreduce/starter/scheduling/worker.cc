#include "worker.h"

#include "runtime/check.h"

namespace octet::mapreduce {

void Worker::start(std::span<const Protocol::Record> recovered, WorkerContext& ctx) {
  YOUR_CODE_HERE;
}

void Worker::on(const AssignTask& assignment, NodeId coordinator, WorkerContext& ctx) {
  YOUR_CODE_HERE;
}

void Worker::on(const Executed& result, WorkerContext& ctx) {
  YOUR_CODE_HERE;
}

void Worker::on(const Unreachable& result, WorkerContext& ctx) {
  YOUR_CODE_HERE;
}

void Worker::on(const Failed& result, WorkerContext& ctx) {
  YOUR_CODE_HERE;
}

}  // namespace octet::mapreduce
