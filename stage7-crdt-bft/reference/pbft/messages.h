#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <variant>
#include <vector>

#include "runtime/keys/digest.h"
#include "service.h"
#include "stage7-crdt-bft/api/pbft.h"

/// The messages of replicas and clients. "§" refers to Castro and Liskov 1999. A signed message has
/// two structs: what is signed, and that with its signature. A node knows who has sent it a
/// message, so it needs signatures only for what it may show to others.
namespace octet::pbft {

// Requests (§4.1).

struct Request {
  std::uint64_t number = 0;
  Payment payment;
  bool operator==(const Request&) const = default;
};

/// What a client signs. So nobody else can change its authenticator.
struct AuthenticatedRequest {
  Request request;
  Authenticator authenticator;
};

/// The primary checks the signature. Its backups check the authenticator, which is much faster
/// (§5.2). If a Byzantine client has spoiled that, the signature still convinces them. Otherwise
/// such a client could make every primary look faulty (Clement et al. 2009).
struct SignedRequest {
  NodeId client;
  Request request;
  Signature signature;
  Authenticator authenticator;
  bool operator==(const SignedRequest&) const = default;
};

struct Reply {
  std::uint64_t view = 0;
  LastReply answer;
};

// The normal case (§4.2).

/// The requests of one sequence number, in order. An empty batch fills a gap.
using Batch = std::vector<SignedRequest>;

/// The primary of this view proposes a batch. It also votes for it.
struct PrePrepare {
  std::uint64_t view = 0;
  std::uint64_t sequence = 0;
  Batch batch;
};

enum class Phase : std::uint8_t {
  prepare,  // this proposal is the only one that I accept in this view
  commit,   // I can prove that 2f + 1 replicas have said so
};

/// PREPARE or COMMIT.
struct Vote {
  Phase phase = Phase::prepare;
  std::uint64_t view = 0;
  std::uint64_t sequence = 0;
  Digest batch;
  bool operator==(const Vote&) const = default;
};

struct SignedVote {
  Vote vote;
  Signature signature;
  bool operator==(const SignedVote&) const = default;
};

using Signatures = std::map<NodeId, Signature>;

/// Proves that 2f + 1 replicas have cast the same vote. Nobody can prove this for two batches with
/// the same view and sequence number.
struct Certificate {
  Vote vote;
  Batch batch;
  Signatures signatures;
  bool operator==(const Certificate&) const = default;
};

// Checkpoints (§4.3).

/// A replica's state after this sequence number.
struct Checkpoint {
  std::uint64_t sequence = 0;
  Digest state;
  bool operator==(const Checkpoint&) const = default;
};

struct SignedCheckpoint {
  Checkpoint checkpoint;
  Signature signature;
  bool operator==(const SignedCheckpoint&) const = default;
};

/// Proves that 2f + 1 replicas have had the same state. The beginning needs no signatures.
struct StableCheckpoint {
  Checkpoint checkpoint;
  Signatures signatures;
  bool operator==(const StableCheckpoint&) const = default;
};

// View changes (§4.4).

/// A replica leaves its view, and says what may have been decided there.
struct ViewChange {
  std::uint64_t view = 0;  // the next one
  StableCheckpoint stable;
  std::vector<Certificate> prepared;  // with later sequence numbers
  bool operator==(const ViewChange&) const = default;
};

struct SignedViewChange {
  ViewChange change;
  Signature signature;
  bool operator==(const SignedViewChange&) const = default;
};

/// The next primary shows that 2f + 1 replicas have left for its view.
struct NewView {
  std::uint64_t view = 0;
  std::map<NodeId, SignedViewChange> changes;
};

// For replicas that have missed messages. Certificates of commits are for them, too.

/// A replica tells how far it has got. The others answer with what it lacks.
struct Status {
  std::uint64_t executed = 0;  // the last sequence number
  StableCheckpoint stable;
  SignedCheckpoint latest;  // of this replica; it may not be stable yet
};

/// The state at a stable checkpoint.
struct Snapshot {
  StableCheckpoint proof;
  Service service;
};

using Message = std::variant<SignedRequest, Reply, PrePrepare, SignedVote, SignedCheckpoint,
                             SignedViewChange, NewView, Status, Certificate, Snapshot>;

}  // namespace octet::pbft
