#pragma once

#include <map>
#include <optional>
#include <span>
#include <vector>

#include "messages.h"
#include "stage5-membership/api/swim.h"

namespace octet::membership {

/// SWIM group member, with failure detection in probes.cc and gossip in dissemination.cc.
class Member {
 public:
  using Protocol = MemberProtocol;
  using View = SwimView;

  explicit Member(const SwimConfig& config) : config_(config) {}

  // Joining and leaving.
  void start(std::span<const Protocol::Record> recovered, MemberContext& ctx);
  void on(const Join& join, NodeId from, MemberContext& ctx);
  void on(const JoinReply& reply, NodeId from, MemberContext& ctx);
  void on(const Leave& request, MemberContext& ctx);

  // Probes (§3.1).
  void on(const PeriodTimeout& timer, MemberContext& ctx);
  void on(const PingTimeout& timer, MemberContext& ctx);
  void on(const Ping& ping, NodeId from, MemberContext& ctx);
  void on(const PingRequest& request, NodeId from, MemberContext& ctx);
  void on(const Ack& ack, NodeId from, MemberContext& ctx);

  // Suspicion (§4.2).
  void on(const SuspicionTimeout& timer, MemberContext& ctx);

  View view() const { return {members_}; }
  bool operator==(const Member&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(members_, rumors_, has_joined_, round_, probe_);
  }

 private:
  void contact_seeds(MemberContext& ctx);

  void probe_next(MemberContext& ctx);
  bool is_present(NodeId member) const;
  std::vector<NodeId> others(const MemberContext& ctx) const;

  void learn_all(const std::vector<Update>& updates, MemberContext& ctx);
  void learn(const Update& update, MemberContext& ctx);
  void refute(const MemberState& claim, MemberContext& ctx);
  void set_state(NodeId member, const MemberState& state, MemberContext& ctx);
  void suspect(NodeId member, MemberContext& ctx);
  std::vector<Update> piggyback_for(NodeId to, const MemberContext& ctx) const;
  void drop_old_rumors(const MemberContext& ctx);

  SwimConfig config_;
  std::map<NodeId, MemberState> members_;  // including ourselves
  std::map<NodeId, Time> rumors_;          // members that we are gossiping about, and since when
  bool has_joined_ = false;                // we have received a seed's membership list

  std::vector<NodeId> round_;   // members yet to be probed in this round
  std::optional<Probe> probe_;  // current probe, until acknowledged
};

}  // namespace octet::membership
