#include "graders/stage5-membership/snapshots/model.h"

#include "graders/harness/world/models.h"

namespace octet::raft::grader {
namespace {

/// Builds a model in which server 21 receives these requests in order.
model_checker::Model changing_servers(std::size_t spares, const std::vector<AnyInput>& requests) {
  model_checker::Model model = saving_servers(spares);
  for (const AnyInput& request : requests) model.inputs.push_back({21, encode(request)});
  model.max_crashes = 1;
  return model;
}

const grading::NamedModel replaced_leader(
    "5d", "four",
    "Servers 21, 4 and 9 are the members. Elect server 21, which is asked to add server 37 and "
    "then to remove itself. Try the second change too early, or crash the leader during a change.",
    [] {
      const ChangeMembers removal{{4, 9, 37}};
      return changing_servers(/*spares=*/1,
                              {ChangeMembers{{4, 9, 21, 37}}, removal, Propose{"x"}, removal});
    });

const grading::NamedModel two_newcomers(
    "5d", "five",
    "Servers 21, 4 and 9 are the members. Elect server 21, and ask it to add two servers at once. "
    "Unless it rejects the change, try to find two disjoint majorities.",
    [] {
      return changing_servers(/*spares=*/2, {ChangeMembers{{2, 4, 9, 21, 37}}, Propose{"x"}});
    });

}  // namespace
}  // namespace octet::raft::grader
