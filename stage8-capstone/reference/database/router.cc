#include "router.h"

#include <algorithm>
#include <utility>

namespace octet::service {

Router::Router(const Roles& roles) : roles_(roles) {}

void Router::set_roles(const Roles& roles) {
  if (roles.epoch < roles_.epoch) return;
  if (roles.epoch > roles_.epoch) positions_.clear();  // lost writes' positions will be reused
  roles_ = roles;
}

void Router::reported(NodeId server, Position position) {
  Position& known = positions_[server];
  known = std::max(known, position);
}

std::optional<NodeId> Router::route(SessionId id, Statement statement) {
  Session& session = sessions_[id];
  if (session.transaction) {
    const NodeId server = *session.transaction;
    const bool is_lost = session.epoch != roles_.epoch;
    if (is_lost || statement == Statement::end) session.transaction.reset();
    return is_lost ? std::nullopt : std::optional(server);
  }

  const bool reads = statement == Statement::read || statement == Statement::begin_read_only;
  const NodeId server = reads ? pick_reader(session.written) : roles_.primary;

  if (statement == Statement::begin || statement == Statement::begin_read_only) {
    session.transaction = server;
    session.epoch = roles_.epoch;
  }
  return server;
}

/// Provides read-your-writes consistency by choosing the next replica that has reached position
/// `least`, falling back to the primary.
NodeId Router::pick_reader(Position least) {
  for (std::size_t i = 0; i < roles_.replicas.size(); ++i) {
    const NodeId replica = roles_.replicas[next_++ % roles_.replicas.size()];
    const auto position = positions_.find(replica);
    if (least == 0 || (position != positions_.end() && position->second >= least)) return replica;
  }
  return roles_.primary;
}

void Router::written(SessionId session, Position position) {
  Position& known = sessions_[session].written;
  known = std::max(known, position);
}

void Router::left(SessionId session) {
  sessions_.erase(session);
}

}  // namespace octet::service
