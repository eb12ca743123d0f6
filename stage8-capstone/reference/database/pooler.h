#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <set>

#include "stage8-capstone/api/database.h"

namespace octet::service {

/// Lends a few connections to a database server to many sessions, each for one transaction.
class Pooler {
 public:
  explicit Pooler(std::size_t max_connections);

  /// A session wants to begin a transaction. True: it has a connection now. False: it waits for its
  /// turn.
  bool acquire(SessionId session);

  /// The session's transaction has ended, or the session has left. Returns the session that gets
  /// the connection now, if one has waited.
  std::optional<SessionId> release(SessionId session);

 private:
  std::size_t max_connections_;
  std::set<SessionId> active_;
  std::deque<SessionId> waiting_;  // the first one has waited longest
};

}  // namespace octet::service
