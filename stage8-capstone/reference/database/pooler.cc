#include "pooler.h"

namespace octet::service {

Pooler::Pooler(std::size_t max_connections) : max_connections_(max_connections) {}

bool Pooler::acquire(SessionId session) {
  if (active_.size() < max_connections_) {
    active_.insert(session);
    return true;
  }
  waiting_.push_back(session);
  return false;
}

std::optional<SessionId> Pooler::release(SessionId session) {
  if (active_.erase(session) == 0) {
    std::erase(waiting_, session);
    return std::nullopt;
  }

  if (waiting_.empty()) return std::nullopt;
  const SessionId next = waiting_.front();
  waiting_.pop_front();
  active_.insert(next);
  return next;
}

}  // namespace octet::service
