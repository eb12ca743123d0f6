#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "runtime/codec/bytes.h"
#include "stage4-raft/api/raft.h"

namespace octet::raft {

/// An Entry::command that begins with this byte is an encoded Payload. Any other one is the
/// application's command, as in stage 4.
inline constexpr char payload_tag = '\xC1';

/// What an entry carries: a command of the application, or a change of the members, or neither.
struct Payload {
  std::uint8_t tag = static_cast<std::uint8_t>(payload_tag);
  std::string command = {};
  std::set<NodeId> members = {};  // from this entry on; empty if it does not change them
};

inline std::string command_of(const Payload& payload) {
  const bool is_plain = payload.members.empty() && !payload.command.starts_with(payload_tag);
  return is_plain ? payload.command : encode(payload);
}

inline Payload payload_of(const Entry& entry) {
  if (!entry.command.starts_with(payload_tag)) return {.command = entry.command};
  Payload payload;
  decode(entry.command, payload);
  return payload;
}

}  // namespace octet::raft
