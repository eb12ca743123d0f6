#include "lock_table.h"

#include <algorithm>
#include <utility>

namespace octet::locks {

std::vector<Event> LockTable::apply(const Command& command) {
  now_ = command.now;
  if (std::holds_alternative<Elected>(command.what)) {
    // Expiry times from the old leader's clock are meaningless now, so we restart every lease.
    for (auto& [id, session] : sessions_) session.expires_at = now_ + session.lease;
  }

  expire_sessions();
  std::visit([this](const auto& what) { execute(what); }, command.what);
  return std::exchange(events_, {});
}

void LockTable::execute(const Open& open) {
  if (opened_.insert(open.session).second) sessions_[open.session] = {};
  Session* const session = session_of(open.session);
  if (session == nullptr) return;  // delayed retry for a closed or expired session

  session->lease = open.lease;
  session->expires_at = now_ + open.lease;
}

void LockTable::execute(const Renew& renewal) {
  if (Session* const session = session_of(renewal.session))
    session->expires_at = now_ + session->lease;
}

void LockTable::execute(const Acquire& acquire) {
  Session* const session = session_of(acquire.session);
  if (session == nullptr) return;

  std::uint64_t& latest = session->requests[acquire.lock];
  if (acquire.request > latest) {
    latest = acquire.request;
    queues_[acquire.lock].push_back({acquire.session, acquire.request});
    grant(acquire.lock);
    return;
  }

  // This is a retry. If the request holds the lock, repeat the grant in case the first was lost.
  const auto queue = queues_.find(acquire.lock);
  if (queue == queues_.end()) return;

  const Waiter& holder = queue->second.front();
  const bool is_held = holder.session == acquire.session && holder.request == acquire.request;
  if (is_held) emit_grant(acquire.lock, holder);
}

void LockTable::execute(const Release& release) {
  Session* const session = session_of(release.session);
  if (session == nullptr) return;

  // Record the request number so that we will ignore the Acquire if it arrives after this Release.
  std::uint64_t& latest = session->requests[release.lock];
  latest = std::max(latest, release.request);

  std::erase_if(queues_[release.lock], [&](const Waiter& waiter) {
    return waiter.session == release.session && waiter.request == release.request;
  });
  grant(release.lock);
}

void LockTable::execute(const Close& close) {
  if (session_of(close.session) != nullptr) end({close.session});
}

LockTable::Session* LockTable::session_of(SessionId id) {
  const auto found = sessions_.find(id);
  if (found != sessions_.end()) return &found->second;
  events_.push_back(NoSession{id});
  return nullptr;
}

void LockTable::expire_sessions() {
  std::vector<SessionId> expired;
  for (const auto& [id, session] : sessions_) {
    if (session.expires_at > now_) continue;
    expired.push_back(id);
    events_.push_back(Expired{id});
  }
  end(expired);
}

/// Removes all of `sessions` before granting their locks, to avoid granting a lock to a session
/// that is about to be removed.
void LockTable::end(const std::vector<SessionId>& sessions) {
  std::set<std::string> locks;
  for (const SessionId id : sessions) {
    for (const auto& [lock, request] : sessions_.at(id).requests) locks.insert(lock);
    sessions_.erase(id);
  }

  for (const std::string& lock : locks) {
    std::erase_if(queues_[lock],
                  [this](const Waiter& waiter) { return !sessions_.contains(waiter.session); });
    grant(lock);
  }
}

/// Grants the lock to the front of the queue, unless the lock is already held.
void LockTable::grant(const std::string& lock) {
  std::deque<Waiter>& queue = queues_.at(lock);
  if (queue.empty()) {
    queues_.erase(lock);
    return;
  }

  Waiter& first = queue.front();
  if (first.token != 0) return;  // only a holder has a token
  first.token = ++last_token_;
  emit_grant(lock, first);
}

void LockTable::emit_grant(const std::string& lock, const Waiter& holder) {
  events_.push_back(Granted{holder.session, lock, holder.request, holder.token});
}

}  // namespace octet::locks
