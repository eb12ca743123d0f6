#pragma once

#include <span>

#include "messages.h"

namespace octet::hotstuff {

/// Agrees with the other replicas on a chain of blocks.
class Replica {
 public:
  using Protocol = ReplicaProtocol;
  using View = hotstuff::View;

  explicit Replica(const Config& config) : config_(config) {}

  void start(std::span<const Protocol::Record> recovered, ReplicaContext& ctx);
  void on(const Submit& submit, ReplicaContext& ctx);
  void on(const Block& block, NodeId from, ReplicaContext& ctx);
  void on(const SignedVote& vote, NodeId from, ReplicaContext& ctx);
  void on(const ViewTimeout& timer, ReplicaContext& ctx);

  View view() const;
  bool operator==(const Replica&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(config_.view_timeout);  // list your members instead
  }

 private:
  Config config_;
  // Your members.
};

}  // namespace octet::hotstuff
