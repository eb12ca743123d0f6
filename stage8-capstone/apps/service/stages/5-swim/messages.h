#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"

/// What a server and its member (main.cc) say to each other. The server sends a JoinGroup and then
/// ToMember, and the member sends FromMember.
namespace octet::service::app {

inline constexpr std::chrono::milliseconds swim_period(500);

struct JoinGroup {
  NodeId id;
  std::vector<NodeId> seeds;
};

struct SwimMessage {
  NodeId peer;  // the sender or the receiver
  std::string bytes;
};

struct LeaveGroup {};

using ToMember = std::variant<SwimMessage, LeaveGroup>;

enum class MemberStatus : std::uint8_t { alive, suspect, failed, left };

struct MemberList {
  std::map<NodeId, MemberStatus> members;
};

using FromMember = std::variant<SwimMessage, MemberList>;

}  // namespace octet::service::app
