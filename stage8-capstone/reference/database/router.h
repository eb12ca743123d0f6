#pragma once

#include <map>
#include <optional>

#include "stage8-capstone/api/database.h"

namespace octet::service {

/// Chooses the database server for each statement.
class Router {
 public:
  explicit Router(const Roles& roles);

  /// Another server may have become the primary. Roles of an earlier epoch change nothing.
  void set_roles(const Roles& roles);

  /// This server has all writes up to this position, in the present epoch.
  void reported(NodeId server, Position position);

  /// The server for the session's next statement. Nothing if the session's transaction began in an
  /// earlier epoch: the transaction is lost, and the next statement begins anew.
  std::optional<NodeId> route(SessionId session, Statement statement);

  /// A write of this session is acknowledged. It is at this position.
  void written(SessionId session, Position position);

  void left(SessionId session);

 private:
  /// What the balancer knows of a session.
  struct Session {
    Position written = 0;
    std::optional<NodeId> transaction = {};  // its server
    std::uint64_t epoch = 0;                 // in which the transaction began
  };

  NodeId pick_reader(Position least);

  Roles roles_;
  std::map<NodeId, Position> positions_;
  std::map<SessionId, Session> sessions_;
  std::size_t next_ = 0;  // the replica whose turn it is
};

}  // namespace octet::service
