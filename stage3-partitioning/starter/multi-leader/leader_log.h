#pragma once

#include <vector>

#include "leader_messages.h"

namespace octet::multi_leader {

/// The updates that a leader has.
class LeaderLog {
 public:
  /// Keeps the update if it is new and can be shown now. Returns whether it did.
  bool accept(const Update& update);

  // Add what else you need to know: how many updates of each leader are here, which of them a
  // neighbour lacks, ...

  bool operator==(const LeaderLog&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(updates_);  // and the members that you add
  }

 private:
  std::vector<Update> updates_;
  // Your members.
};

}  // namespace octet::multi_leader
