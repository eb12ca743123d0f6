#pragma once

#include <asio/io_context.hpp>
#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "runtime/clock.h"
#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/postgres/layout.h"
#include "stage8-capstone/apps/postgres/link.h"

namespace octet::service::demo::postgres {

/// The connections to the database servers. The pooler of part 8g decides which sessions have one
/// at a time. Only sessions that begin with the same message share connections, because this
/// message names the user, the database and settings.
class Pool {
 public:
  Pool(asio::io_context& io, Layout layout, std::size_t max_connections);

  /// Whether it is this session's turn to have a connection. If not: co_await turn(session).
  bool acquire(SessionId session) { return pooler_->acquire(session); }
  Task<void> turn(SessionId session);
  void end_turn(SessionId session);

  /// Lets a session keep its turn until it leaves. False if too many sessions do so: the others
  /// need connections, too.
  bool pin();
  void unpin() { --pinned_; }

  /// An idle connection. It may need a reset if another session had it last. Null if all are in
  /// use: then co_await open(server, startup).
  std::shared_ptr<Link> idle(NodeId server, const std::string& startup, SessionId session);

  /// Throws what Link::open() throws.
  Task<std::shared_ptr<Link>> open(NodeId server, const std::string& startup);

  /// Keeps a connection for other sessions. A connection that is not given back closes.
  void release_link(NodeId server, std::shared_ptr<Link> link);

  /// A session has left. Resets the idle connections that it used last, because it may have left a
  /// lock there.
  Task<void> clean(SessionId session);

  /// Ends all connections to a server, even those that are lent.
  void disconnect_all(NodeId server);

 private:
  struct ServerPool {
    std::vector<std::shared_ptr<Link>> idle;  // the first one has been idle longest
    std::vector<std::weak_ptr<Link>> all;
  };

  asio::io_context& io_;
  Layout layout_;
  std::size_t max_connections_;
  std::size_t pinned_ = 0;  // sessions that keep their turn
  std::unique_ptr<AnyPooler> pooler_;
  std::unordered_map<SessionId, Timer*> waiting_;  // cancel() tells a session that it is its turn
  std::map<NodeId, ServerPool> server_pools_;
};

}  // namespace octet::service::demo::postgres
