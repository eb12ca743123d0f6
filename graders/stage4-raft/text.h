#pragma once

#include <iosfwd>
#include <set>
#include <string>

#include "runtime/describe.h"
#include "stage4-raft/api/raft.h"

/// How the graders of this stage name servers, terms and entries.
namespace octet::raft::grader {

inline std::uint64_t number(Term term) {
  return static_cast<std::uint64_t>(term);
}
inline std::uint64_t number(Index index) {
  return static_cast<std::uint64_t>(index);
}

inline Description name(NodeId id) {
  return describe("server {}", id);
}

/// "servers 4, 9 and 21".
Description names(const std::set<NodeId>& ids);

/// The beginning of a command, in quotation marks.
Description in_quotes(const std::string& command);

/// For the messages of GoogleTest.
void PrintTo(Role role, std::ostream* out);

/// "\"x\" of term 3", "an empty entry of term 3".
Description to_string(const Entry& entry);

/// "\"x\" of term 3 at index 7".
Description entry_at(const Committed& committed);

}  // namespace octet::raft::grader
