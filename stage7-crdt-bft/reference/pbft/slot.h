#pragma once

#include <map>
#include <optional>

#include "messages.h"

namespace octet::pbft {

/// What a replica knows about one sequence number.
struct Slot {
  Batch batch = {};                            // the latest accepted proposal
  std::optional<Vote> own = {};                // this replica's vote to prepare it
  std::map<NodeId, SignedVote> prepares = {};  // the latest one of each replica
  std::map<NodeId, SignedVote> commits = {};
  std::optional<Certificate> prepared = {};  // the one of the latest view
  std::optional<Certificate> committed = {};
  bool operator==(const Slot&) const = default;

  /// Notes a vote, unless this replica has voted in a later view since.
  void add(NodeId replica, const SignedVote& vote);

  /// Whether one of its certificates is for this vote.
  bool has_certificate_for(const Vote& vote) const;

  /// The signatures of all replicas that have cast exactly this vote.
  Signatures signatures_of(const Vote& vote) const;
};

}  // namespace octet::pbft
