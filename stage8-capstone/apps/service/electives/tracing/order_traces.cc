#include "stage8-capstone/apps/service/electives/tracing/order_traces.h"

#include <utility>

#include "stage8-capstone/apps/service/stages/piggyback.h"

namespace octet::service::app {

std::uint64_t OrderTraces::open(OrderTrace trace) {
  ++last_number_;
  if (!trace.context.traceparent.empty()) open_.emplace(last_number_, std::move(trace));
  return last_number_;
}

std::vector<OrderTrace> OrderTraces::announce(NodeId peer) {
  const std::uint64_t known = std::exchange(announced_[peer], last_number_);
  std::vector<OrderTrace> news;
  for (auto entry = open_.upper_bound(known); entry != open_.end(); ++entry) {
    news.push_back(entry->second);
  }
  return news;
}

void OrderTraces::learn(OrderTrace trace) {
  constexpr std::size_t max_orders = 10'000;
  const bool is_new = learned_.insert_or_assign(trace.order, std::move(trace.context)).second;
  if (is_new) learned_orders_.push_back(trace.order);
  if (learned_orders_.size() <= max_orders) return;

  learned_.erase(learned_orders_.front());
  learned_orders_.pop_front();
}

TraceContext OrderTraces::find(std::uint64_t order) const {
  const auto found = learned_.find(order);
  return found == learned_.end() ? TraceContext() : found->second;
}

std::unique_ptr<AnyNode> with_order_traces(std::unique_ptr<AnyNode> node, OrderTraces& traces) {
  const auto attach = [&traces](NodeId to) { return traces.announce(to); };
  const auto receive = [&traces](const std::vector<OrderTrace>& news) {
    for (const OrderTrace& trace : news) traces.learn(trace);
  };
  return std::make_unique<PiggybackNode<std::vector<OrderTrace>>>(std::move(node), attach, receive);
}

}  // namespace octet::service::app
