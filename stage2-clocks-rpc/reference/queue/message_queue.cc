#include "message_queue.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace octet::queue {

void MessageQueue::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  for (const auto& record : recovered) {
    std::visit([this](const auto& content) { recover(content); }, record);
  }
  records_ = recovered.size();

  for (const auto& [receipt, number] : in_flight_) {
    ctx.set_timer(VisibilityTimeout{receipt}, config_.visibility_timeout);
  }
}

void MessageQueue::recover(const Enqueued& enqueued) {
  messages_[enqueued.number].body = enqueued.body;
  last_number_ = std::max(last_number_, enqueued.number);
}

void MessageQueue::recover(const Delivered& delivered) {
  messages_.at(delivered.number).deliveries = delivered.deliveries;
  hide(delivered.number, delivered.receipt);
  last_receipt_ = std::max(last_receipt_, delivered.receipt);
}

void MessageQueue::recover(const Removed& removed) {
  in_flight_.erase(messages_.at(removed.number).receipt);
  messages_.erase(removed.number);
}

void MessageQueue::recover(const Counters& last) {
  last_number_ = last.number;
  last_receipt_ = last.receipt;
}

void MessageQueue::on(const Enqueue& enqueue, Context& ctx) {
  messages_[++last_number_].body = enqueue.body;
  write(Enqueued{last_number_, enqueue.body}, ctx);
  ctx.emit(Accepted{enqueue.tag});
}

void MessageQueue::on(const Receive& receive, Context& ctx) {
  const auto first =
      std::ranges::find(messages_, 0U, [](const auto& message) { return message.second.receipt; });
  if (first == messages_.end()) {
    ctx.emit(Empty{receive.tag});
    return;
  }

  auto& [number, message] = *first;
  ++message.deliveries;
  hide(number, ++last_receipt_);

  // Persist before delivering, so that a crash can't make us reuse the receipt or lose count of
  // deliveries.
  write(Delivered{number, message.receipt, message.deliveries}, ctx);
  ctx.set_timer(VisibilityTimeout{message.receipt}, config_.visibility_timeout);
  ctx.emit(Delivery{receive.tag, message.receipt, message.body});
}

void MessageQueue::hide(std::uint64_t number, std::uint64_t receipt) {
  Message& message = messages_.at(number);
  in_flight_.erase(std::exchange(message.receipt, receipt));
  // A receipt of 0 leaves the message visible.
  if (receipt != 0) in_flight_[receipt] = number;
}

void MessageQueue::on(const Acknowledge& acknowledge, Context& ctx) {
  const auto delivery = in_flight_.find(acknowledge.receipt);
  if (delivery == in_flight_.end()) return;  // expired or unknown receipt

  ctx.cancel_timer(VisibilityTimeout{acknowledge.receipt});
  remove(delivery->second, ctx);
}

void MessageQueue::on(const VisibilityTimeout& timer, Context& ctx) {
  const std::uint64_t number = in_flight_.at(timer.receipt);
  const Message& message = messages_.at(number);
  if (message.deliveries < config_.max_deliveries) {
    hide(number, 0);
    return;
  }

  // Emit before logging the removal, so that a crash in between will duplicate the dead letter
  // rather than lose it.
  ctx.emit(DeadLetter{message.body});
  remove(number, ctx);
}

void MessageQueue::remove(std::uint64_t number, Context& ctx) {
  hide(number, 0);
  messages_.erase(number);
  write(Removed{number}, ctx);
}

void MessageQueue::write(Protocol::Record record, Context& ctx) {
  ctx.persist(std::move(record));
  // Waiting until the log is much larger than the live state amortizes the cost of compaction.
  if (++records_ > 64 + 8 * messages_.size()) compact_log(ctx);
}

void MessageQueue::compact_log(Context& ctx) {
  std::vector<Protocol::Record> records = {Counters{last_number_, last_receipt_}};
  for (const auto& [number, message] : messages_) {
    records.push_back(Enqueued{number, message.body});
    if (message.deliveries == 0) continue;
    records.push_back(Delivered{number, message.receipt, message.deliveries});
  }

  records_ = records.size();
  ctx.compact(std::move(records));
}

}  // namespace octet::queue
