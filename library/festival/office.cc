#include "office.h"

namespace festival {

void Office::start(std::span<const Protocol::Record> recovered, Context&) {
  if (!recovered.empty()) totals_ = std::get<Totals>(recovered.back());
}

void Office::on(const Buy&, Context& ctx) {
  // There is no timer: a customer who tries again makes us repeat the request.
  if (held() == 0) {
    ctx.send(config_.other_office, Request{totals_.given});
    ctx.emit(TryAgain{});
    return;
  }

  ++totals_.sold;
  ctx.persist(totals_);
  ctx.emit(Ticket{});
}

void Office::on(const Request& request, octet::NodeId from, Context& ctx) {
  receive(request.given, ctx);

  // Rounding up allows the very last ticket to move.
  totals_.given += (held() + 1) / 2;

  // If the transfer left first, we could crash, restart and sell the same tickets ourselves.
  if (has_planted_bug) ctx.send(from, Transfer{totals_.given});
  ctx.persist(totals_);
  if (!has_planted_bug) ctx.send(from, Transfer{totals_.given});
}

void Office::on(const Transfer& transfer, octet::NodeId, Context& ctx) {
  receive(transfer.given, ctx);
}

std::uint32_t Office::held() const {
  return config_.share + totals_.received - totals_.given - totals_.sold;
}

void Office::receive(std::uint32_t total, Context& ctx) {
  if (total <= totals_.received) return;
  totals_.received = total;
  ctx.persist(totals_);
}

}  // namespace festival
