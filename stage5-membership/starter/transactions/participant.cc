#include "participant.h"

#include "runtime/check.h"

namespace octet::transactions {

void Participant::start(std::span<const Protocol::Record> recovered, ParticipantContext& ctx) {
  YOUR_CODE_HERE;
}

void Participant::on(const Prepare& transaction, NodeId coordinator, ParticipantContext& ctx) {
  YOUR_CODE_HERE;
}

void Participant::on(const EnterState& request, NodeId from, ParticipantContext& ctx) {
  YOUR_CODE_HERE;
}

Participant::View Participant::view() const {
  return {};
}

}  // namespace octet::transactions
