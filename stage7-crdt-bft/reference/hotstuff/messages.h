#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "runtime/keys/digest.h"
#include "stage7-crdt-bft/api/hotstuff.h"

/// The messages of replicas, and their records. "§" refers to Yin et al. 2019.
namespace octet::hotstuff {

/// A replica accepts this block in this view.
struct Vote {
  std::uint64_t view = 0;
  Digest block;
  bool operator==(const Vote&) const = default;
};

struct SignedVote {
  Vote vote;
  Signature signature;
  bool operator==(const SignedVote&) const = default;
};

/// Proves that 2f + 1 replicas have cast the same vote (QC in the paper). So no other block has a
/// certificate of this view. The block at the beginning of the chain has view 0, and needs no
/// signatures.
struct QuorumCertificate {
  Vote vote;
  std::map<NodeId, Signature> signatures;
  bool operator==(const QuorumCertificate&) const = default;
};

/// The leader of a view proposes a block, and proves with its parent that others can accept it.
struct Block {
  std::uint64_t view = 0;
  QuorumCertificate justify;  // of its parent
  std::vector<std::string> commands;
  bool operator==(const Block&) const = default;
};

/// A replica passes on what its application wants.
struct Command {
  std::string text;
};

/// The sender wants this turn to begin.
struct NewView {
  std::uint64_t turn = 0;
  QuorumCertificate high_qc;
};

/// The sender lacks this block, and perhaps its ancestors of views after `known`.
struct Fetch {
  Digest block;
  std::uint64_t known = 0;
};

struct Chain {
  std::vector<Block> blocks;
};

/// The leader has made no progress in time.
struct ViewTimeout {};

/// On disk: this replica has voted in this view.
struct Voted {
  std::uint64_t view = 0;
};

struct ReplicaProtocol : ProtocolDefaults {
  using Message = std::variant<Command, Block, SignedVote, NewView, Fetch, Chain>;
  using Timer = std::variant<ViewTimeout>;
  using Input = hotstuff::Input;
  using Output = hotstuff::Output;
  using Record = std::variant<Block, Voted>;
};
using ReplicaContext = octet::Context<ReplicaProtocol>;

}  // namespace octet::hotstuff
