#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "messages.h"
#include "stage5-membership/api/swim.h"

namespace octet::membership {

/// SWIM group member, with failure detection in probes.cc, gossip in dissemination.cc, and the
/// Lifeguard extensions in lifeguard.cc.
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
    archive(members_, rumors_, has_joined_, round_, probe_, health_multiplier_);
  }

 private:
  /// Metadata for an update that we are currently gossiping.
  struct Rumor {
    Time since{};                    // when the update originated
    std::set<NodeId> accusers = {};  // members whose probes of the suspect failed (5g)
    bool operator==(const Rumor&) const = default;
  };

  void contact_seeds(MemberContext& ctx);
  bool is_present(NodeId member) const { return members_.at(member).status <= Status::suspect; }

  void probe_next(MemberContext& ctx);
  std::vector<NodeId> others(const MemberContext& ctx) const;

  void merge_all(const std::vector<Update>& all, MemberContext& ctx);
  void merge(const Update& update, MemberContext& ctx);
  bool is_outdated(const Update& update) const;
  void gossip_again(NodeId member, const MemberContext& ctx);
  bool set_state(NodeId member, const MemberState& state, MemberContext& ctx);
  void suspect(NodeId member, MemberContext& ctx);
  void start_suspicion_timer(NodeId member, MemberContext& ctx);
  Duration suspicion_timeout(const Rumor& suspicion) const;
  void refute(const MemberState& claim, MemberContext& ctx);
  std::vector<Update> piggyback_for(NodeId to, const MemberContext& ctx) const;
  Update update_about(NodeId member, const MemberContext& ctx) const;
  void drop_old_rumors(const MemberContext& ctx);

  // Lifeguard (5g). Unless config_.lifeguard is set, none of these changes a timeout.
  void update_local_health(bool is_healthy);
  Duration scale_timeout(Duration time) const;
  void shorten_suspicions(MemberContext& ctx);
  Duration extend_suspicion(const Rumor& suspicion, Duration min_timeout) const;
  void confirm_suspicion(const Update& update, MemberContext& ctx);

  SwimConfig config_;
  std::map<NodeId, MemberState> members_;  // including ourselves
  std::map<NodeId, Rumor> rumors_;         // recent updates and all open suspicions
  bool has_joined_ = false;                // we have received a seed's membership list

  std::vector<NodeId> round_;            // members yet to be probed in this round
  std::optional<Probe> probe_;           // current probe, until acknowledged
  std::uint32_t health_multiplier_ = 0;  // grows when we appear to be slow ourselves (5g)
};

}  // namespace octet::membership
