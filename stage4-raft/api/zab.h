#pragma once

#include <span>

#include "runtime/operators.h"
#include "stage4-raft/api/log.h"

/// ZAB, ZooKeeper's atomic broadcast protocol. "§" refers to Junqueira, Reed and Serafini 2011,
/// "Zab: High-performance broadcast for primary-backup systems". We represent a transaction as an
/// Entry, whose term and index together correspond to the paper's zxid.
namespace octet::zab {

using operators::operator==, operators::operator<<;

using namespace consensus;  // the inputs, the outputs and the Config of log.h

using Epoch = Term;

/// Observable server state. Both epochs start at 0 and must show only what was passed to persist().
///
/// `status.term` is the last epoch promised (f.p in the paper). `status.role` is Role::candidate
/// while leading discovery or synchronization, and Role::leader while leading broadcast.
struct View {
  Status status;
  Epoch current_epoch{};                // epoch of the last leader whose history was accepted (f.a)
  std::span<const Entry> history = {};  // starts at index 1; points into the server's memory
};

}  // namespace octet::zab
