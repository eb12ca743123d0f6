#include "general.h"

#include <algorithm>
#include <iterator>

namespace octet::generals {

std::vector<Message> General::command(Order order) {
  return relay({}, order);
}

std::vector<Message> General::receive(const std::vector<Message>& messages) {
  std::vector<Message> next;
  for (const Message& message : messages) {
    received_[message.path] = message.order;
    if (message.path.size() > config_.max_traitors) continue;  // this was the last round
    std::ranges::move(relay(message.path, message.order), std::back_inserter(next));
  }
  return next;
}

std::vector<Message> General::relay(Path path, Order order) const {
  path.push_back(id_);
  std::vector<Message> messages;
  for (const GeneralId to : others(path)) messages.push_back({to, path, order});
  return messages;
}

Order General::decide() const {
  return majority_for({config_.generals.front()});
}

/// Determines the order sent by the last general on `path`. Since a traitor can send each
/// lieutenant a different order, we take a majority of the lieutenants' reports, and since those
/// reports can also be lies, we resolve each one recursively.
Order General::majority_for(const Path& path) const {
  const auto received = received_.find(path);
  const Order own = received == received_.end() ? Order::retreat : received->second;
  if (path.size() > config_.max_traitors) return own;

  std::vector<Order> votes = {own};
  for (const GeneralId other : others(path)) {
    Path longer = path;
    longer.push_back(other);
    votes.push_back(majority_for(longer));
  }

  const auto attacks = static_cast<std::size_t>(std::ranges::count(votes, Order::attack));
  return 2 * attacks > votes.size() ? Order::attack : Order::retreat;
}

/// Returns the generals who are not on `path`, excluding ourselves.
std::vector<GeneralId> General::others(const Path& path) const {
  std::vector<GeneralId> others = config_.generals;
  std::erase_if(others, [&](GeneralId id) { return id == id_ || std::ranges::contains(path, id); });
  return others;
}

}  // namespace octet::generals
