#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"

/// What a server and the sidecars that gossip for it say to each other.
namespace octet::service::app {

// The server sends its member (5-swim/main.cc) a JoinGroup, and then each SwimMessage that
// arrives. The member sends FromMember.

struct JoinGroup {
  NodeId id;
  std::vector<NodeId> seeds;
};

struct SwimMessage {
  NodeId peer;  // the sender or the receiver
  std::string bytes;
};

enum class MemberStatus : std::uint8_t { alive, suspect, failed };

struct MemberList {
  std::map<NodeId, MemberStatus> members;
};

using FromMember = std::variant<SwimMessage, MemberList>;

// A frontend sends its replica of the audience (7-crdts/main.cc) the number of sections, and
// then ToAudience. The replica responds to each ReportAudience with several FromAudience.

struct SectionViewed {
  std::string visitor;
  std::uint32_t section = 0;
};

/// The serialized state of one of the replica's CRDTs, each of which travels in its own datagram.
struct CrdtState {
  std::uint32_t index = 0;
  std::string bytes;
};

struct ReportAudience {};

using ToAudience = std::variant<SectionViewed, CrdtState, ReportAudience>;

struct SectionAudience {
  std::uint64_t views = 0;
  std::uint64_t watchers = 0;
};

struct AudienceReport {
  std::vector<SectionAudience> sections;
};

using FromAudience = std::variant<AudienceReport, CrdtState>;

}  // namespace octet::service::app
