#include "replica.h"

#include "runtime/check.h"

namespace octet::topics {

void Replica::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  YOUR_CODE_HERE;
}

void Replica::on(const LeaderAndIsr& decision, Context& ctx) {
  YOUR_CODE_HERE;
}

void Replica::on(const Trim& trim, Context& ctx) {
  YOUR_CODE_HERE;
}

Replica::View Replica::view() const {
  return {};
}

}  // namespace octet::topics
