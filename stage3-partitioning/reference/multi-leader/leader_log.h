#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "leader_messages.h"

namespace octet::multi_leader {

/// The updates that a leader has, in the order in which it took them. The causes of an update are
/// before it, so another leader can take all updates in this order.
class LeaderLog {
 public:
  /// Whether the update is the next one of its origin, and all its causes are here.
  bool can_accept(const Update& update) const;

  /// Appends an update for which can_accept() is true.
  void accept(Update update);

  /// The updates that a leader lacks if it has only `known`: the first `max_count` of them.
  Updates missing_from(const VersionVector& known, std::size_t max_count) const;

  const VersionVector& known() const { return known_; }

  /// How many updates of this origin are here.
  std::uint64_t count(NodeId origin) const;

  bool operator==(const LeaderLog&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(updates_, known_);
  }

 private:
  std::vector<Update> updates_;
  VersionVector known_;
};

}  // namespace octet::multi_leader
