#pragma once

#include "stage4-raft/api/raft.h"

namespace octet::raft {

/// What a leader knows about another server (Figure 2).
struct Progress {
  Index next{};   // the next entry to send
  Index match{};  // its log equals the leader's up to this index
  bool operator==(const Progress&) const = default;
};

}  // namespace octet::raft
