#pragma once

#include <set>
#include <span>
#include <string>

#include "messages.h"

namespace octet::paxos {

/// The current ballot has not succeeded in time.
struct RetryDue {};

/// The last ballot that this proposer has used.
struct LastTried {
  Ballot ballot{};
};

/// Tries one ballot after the other, until a majority of the acceptors has voted in one (§2.2).
class Proposer {
 public:
  struct Protocol : ProtocolDefaults {
    using Message = paxos::Message;
    using Timer = std::variant<RetryDue>;
    using Input = paxos::Input;
    using Record = std::variant<LastTried>;
  };
  using Context = octet::Context<Protocol>;
  struct View {};

  explicit Proposer(const Config& config) : config_(config) {}

  void start(std::span<const Protocol::Record> recovered, Context& ctx);
  void on(const Propose& proposal, Context& ctx);
  void on(const RetryDue& timer, Context& ctx);
  void on(const Promise& promise, NodeId acceptor, Context& ctx);
  void on(const Accepted& accepted, NodeId acceptor, Context& ctx);
  void on(const Nack& nack, NodeId acceptor, Context& ctx);
  void on(const auto& /* for another role */, NodeId, Context&) {}

  View view() const { return {}; }
  bool operator==(const Proposer&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(proposal_, highest_, ballot_, promisers_, last_vote_, voters_);
  }

 private:
  void begin_ballot(Context& ctx);

  Config config_;
  std::string proposal_;  // the application's value
  Ballot highest_{};      // that it has used or heard of

  Ballot ballot_{};  // the current one; 0 after a restart, so that old replies count for nothing
  std::set<NodeId> promisers_;
  Vote last_vote_;  // the highest one that a promise has reported; ballot 0 without any
  std::set<NodeId> voters_;
};

}  // namespace octet::paxos
