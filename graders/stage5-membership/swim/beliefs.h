#pragma once

#include <optional>

#include "graders/harness/world/about.h"
#include "runtime/describe.h"
#include "stage5-membership/api/swim.h"

/// What one member believes about another is a status, or nullopt if its view has no entry.
namespace octet::membership::grader {

inline bool is_present(std::optional<Status> status) {
  return status == Status::alive || status == Status::suspect;
}

inline Description name(NodeId id) {
  return describe("member {}", id);
}

/// Tells the explanation that a check has read the entry for `member` in the view of `at`.
inline Description about_entry(NodeId at, NodeId member) {
  return grading::about_field(at, fmt::format("members.{}", member.value));
}

/// Returns a phrase such as "believes that member 9 has failed".
inline Description describe_status(std::optional<Status> status, NodeId about) {
  if (!status) return "does not know " + name(about);
  if (status == Status::suspect) return "suspects " + name(about);
  return describe("believes that {} {}", name(about),
                  status == Status::alive    ? "is alive"
                  : status == Status::failed ? "has failed"
                                             : "has left");
}

}  // namespace octet::membership::grader
