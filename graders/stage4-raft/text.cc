#include "graders/stage4-raft/text.h"

#include <ostream>

#include "graders/harness/text.h"
#include "runtime/describe.h"
#include "runtime/text/untrusted_text.h"

namespace octet::raft::grader {

Description names(const std::set<NodeId>& ids) {
  if (ids.empty()) return "no servers";
  Description text = ids.size() == 1 ? "server" : "servers";
  for (const NodeId id : ids) {
    const bool is_first = id == *ids.begin();
    const bool is_last = id == *ids.rbegin();
    text += is_first ? " " : is_last ? " and " : ", ";
    text += mention(id);
  }
  return text;
}

Description in_quotes(const std::string& command) {
  return quote(grading::shortened(printable(command), 40));
}

std::string name_of(Role role) {
  if (role == Role::leader) return "leader";
  return role == Role::candidate ? "candidate" : "follower";
}

void PrintTo(Role role, std::ostream* out) {
  *out << name_of(role);
}

Description to_string(const Entry& entry) {
  const std::string of_term = fmt::format("of term {}", number(entry.term));
  if (entry.command.empty()) return "an empty entry " + of_term;

  // Extract the test's "command 1", which a stage 5 solution can wrap in any encoding.
  const std::size_t begin = entry.command.find("command ");
  if (begin == std::string::npos) return in_quotes(entry.command) + " " + of_term;
  std::string command = entry.command.substr(begin);
  std::erase_if(command, [](char c) { return c < ' ' || c > '~'; });
  return in_quotes(command) + " " + of_term;
}

Description entry_at(const Committed& committed) {
  return describe("{} at index {}", to_string({committed.term, committed.command}),
                  number(committed.index));
}

Description about_entry(NodeId id, Index index) {
  return about_field(id, fmt::format("log[{}]", number(index)));
}

}  // namespace octet::raft::grader
