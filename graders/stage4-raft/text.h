#pragma once

#include <iosfwd>
#include <set>
#include <string>

#include "graders/harness/world/about.h"
#include "graders/harness/world/witnesses.h"
#include "runtime/describe.h"
#include "stage4-raft/api/raft.h"

/// Formatting of servers, terms and entries for failure messages, and the evidence behind them.
namespace octet::raft::grader {

using grading::about_field;
using grading::about_messages;
using grading::witnessed_by;

inline std::uint64_t number(Term term) {
  return static_cast<std::uint64_t>(term);
}
inline std::uint64_t number(Index index) {
  return static_cast<std::uint64_t>(index);
}

inline Description name(NodeId id) {
  return describe("server {}", id);
}

/// Formats a list such as "servers 4, 9 and 21".
Description names(const std::set<NodeId>& ids);

/// Quotes a command, truncating it if necessary.
Description in_quotes(const std::string& command);

std::string name_of(Role role);

/// Allows GoogleTest to print a Role by name.
void PrintTo(Role role, std::ostream* out);

/// Formats an entry as, for example, `"x" of term 3` or `an empty entry of term 3`.
Description to_string(const Entry& entry);

/// Formats a committed entry as, for example, `"x" of term 3 at index 7`.
Description entry_at(const Committed& committed);

/// Like about_field(), for one entry of View::log.
Description about_entry(NodeId id, Index index);

}  // namespace octet::raft::grader
