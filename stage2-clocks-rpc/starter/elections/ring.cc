#include "ring.h"

#include "runtime/check.h"

namespace octet::election::ring {

void Ring::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  YOUR_CODE_HERE;
}

void Ring::on(const Elect& elect, Context& ctx) {
  YOUR_CODE_HERE;
}

void Ring::on(const Forward& pass, NodeId from, Context& ctx) {
  YOUR_CODE_HERE;
}

void Ring::on(const Ack& received, NodeId from, Context& ctx) {
  YOUR_CODE_HERE;
}

void Ring::on(const AckTimeout& timer, Context& ctx) {
  YOUR_CODE_HERE;
}

void Ring::on(const ElectionTimeout& timer, Context& ctx) {
  YOUR_CODE_HERE;
}

}  // namespace octet::election::ring
