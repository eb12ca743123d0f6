#include "election/raft.h"
#include "runtime/check.h"

// Part 4g, a challenge. Declare the messages to the new leader in election/messages.h.
namespace octet::raft {

void Raft::on(const Transfer& transfer, Context& ctx) {
  YOUR_CODE_HERE;
}

}  // namespace octet::raft
