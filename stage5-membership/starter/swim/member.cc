#include "member.h"

#include "runtime/check.h"

namespace octet::membership {

void Member::start(std::span<const Protocol::Record> recovered, MemberContext& ctx) {
  YOUR_CODE_HERE;
}

void Member::on(const Join& join, NodeId from, MemberContext& ctx) {
  YOUR_CODE_HERE;
}

void Member::on(const JoinReply& reply, NodeId from, MemberContext& ctx) {
  YOUR_CODE_HERE;
}

void Member::on(const Leave& request, MemberContext& ctx) {
  YOUR_CODE_HERE;
}

}  // namespace octet::membership
