#pragma once

#include <span>

#include "runtime/operators.h"
#include "stage4-raft/api/log.h"

/// Viewstamped Replication, which keeps the log entirely in memory. "§" refers to Liskov and
/// Cowling 2012, "Viewstamped Replication Revisited".
///
/// Replicas are allowed to persist one record in start() and none in any other handler, so that the
/// disk reveals only how many times a replica has started.
namespace octet::vr {

using operators::operator==, operators::operator<<;

using namespace consensus;  // the inputs, the outputs and the Config of log.h

/// Returns the primary of `view`, where views count from 0. `config.servers` must not be empty.
inline NodeId primary_of(Term view, const Config& config) {
  return config.servers[static_cast<std::uint64_t>(view) % config.servers.size()];
}

/// Observable replica state, in which `status.term` is the view-number and `status.commit_index` is
/// the commit-number. The paper's status is represented as follows:
///
///     normal        Role::leader for the primary, Role::follower for a backup
///     view-change   Role::candidate, until the replica has the new view's log
///     recovering    Role::follower with is_recovering
struct View {
  Status status;
  std::span<const Entry> log = {};  // starts at op-number 1; points into the replica's memory
};

}  // namespace octet::vr
