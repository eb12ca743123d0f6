#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "stage5-membership/api/swim.h"

/// Messages between members, all of which carry piggybacked updates (§4.1).
namespace octet::membership {

/// State of one member, according to the sender.
struct Update {
  NodeId member;
  MemberState state;
};

/// Identifies a probe, so that an Ack can be matched to it.
struct Probe {
  NodeId prober;
  NodeId target;
  Time begun{};  // prober's timestamp, which makes each probe unique
  bool operator==(const Probe&) const = default;
};

/// Requests an Ack from the probe's target.
struct Ping {
  Probe probe;
  std::vector<Update> updates;
};
struct Ack {
  Probe probe;
  std::vector<Update> updates;
};
/// Indirect probe, which tells a relay to ping the target and forward the Ack.
struct PingRequest {
  Probe probe;
  std::vector<Update> updates;
};

/// Sent to a seed to request the membership list.
struct Join {
  std::vector<Update> updates;
};
struct JoinReply {
  std::vector<Update> updates;  // about every member that the seed knows
};

struct PeriodTimeout {};
struct PingTimeout {};     // no ack yet
struct SuspicionTimeout {  // the member has not refuted in time
  NodeId member;
  std::uint64_t incarnation = 0;
};

struct MemberProtocol : ProtocolDefaults {
  using Message = std::variant<Ping, Ack, PingRequest, Join, JoinReply>;
  using Timer = std::variant<PeriodTimeout, PingTimeout, SuspicionTimeout>;
  using Input = SwimInput;
  using Output = SwimOutput;
};
using MemberContext = octet::Context<MemberProtocol>;

}  // namespace octet::membership
