#pragma once

#include <cstdint>

#include "runtime/operators.h"

/// Part 7c: a sequence CRDT for collaborative editing (Attiya et al. 2016). The numbers in brackets
/// are the rules of lesson 7c.
///
/// Each user edits a local replica, which reflects those edits immediately. Replicas converge by
/// exchanging changes:
///
///     explicit Text(ReplicaId replica);  // an empty document
///     void insert(std::size_t index, const std::string& text);
///     void erase(std::size_t index, std::size_t count);
///     std::string text() const;
///
///     // Returns the local edits since the last call, for delivery to all other replicas.
///     Bytes take_changes();
///     // Applies any replica's changes, which can arrive early, late or twice (7c.6).
///     void receive(const Bytes& changes);
///
///     // Creates a backup and restores a new replica from one (7c.7). Callers take all
///     // changes before saving, and will deliver them even if this replica crashes.
///     Bytes save() const;
///     Text(ReplicaId replica, const Bytes& saved);
///
/// Because callers can move a Text, it must not keep pointers to its own members.
///
/// Strings are UTF-8 and indexes are byte offsets, but since callers always insert and erase whole
/// characters, a replica does not need to know anything about Unicode. Browsers use UTF-16 offsets,
/// which the editor converts for you.
namespace octet::crdt {

using operators::operator==, operators::operator<<;

/// Arbitrary number that uniquely identifies a replica and is never reused.
using ReplicaId = std::uint64_t;

}  // namespace octet::crdt
