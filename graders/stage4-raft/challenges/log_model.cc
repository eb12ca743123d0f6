#include "graders/stage4-raft/challenges/log_model.h"

#include <map>
#include <string>
#include <utility>

#include "graders/stage4-raft/servers.h"

namespace octet::raft::grader {
namespace {

Violation second_leader(const model_checker::Snapshot& at, StatusIn status_of) {
  std::map<Term, NodeId> leaders;
  for (const NodeId id : at.nodes()) {
    const Status* const status = status_of(at, id);
    if (status == nullptr || status->role != Role::leader) continue;
    const auto [leader, is_new] = leaders.emplace(status->term, id);
    if (is_new) continue;
    return describe("{} and {} both lead in term {}", name(leader->second), name(id),
                    number(status->term)) +
           cite("L2");
  }
  return "";
}

Violation second_command(const model_checker::Snapshot& at) {
  std::map<Index, std::pair<NodeId, Committed>> reported;
  for (const NodeId id : at.nodes()) {
    for (const consensus::Output& output : at.outputs<consensus::Output>(id)) {
      const auto* const committed = std::get_if<Committed>(&output);
      if (committed == nullptr) continue;
      const auto& [other, first] =
          reported.try_emplace(committed->index, id, *committed).first->second;
      if (first == *committed) continue;
      return describe("{} reports {}, but {} reports {}", name(other), entry_at(first), name(id),
                      entry_at(*committed)) +
             cite("L1");
    }
  }
  return "";
}

}  // namespace

model_checker::Model three_log_servers(MakeLogServer make, StatusIn status) {
  const consensus::Config config{.servers = servers_of_size(3)};
  model_checker::Model model{.nodes = config.servers,
                             .make = [=](NodeId) { return make(config); },
                             .max_crashes = 1,
                             .max_duplicates = 1};

  char letter = 'a';
  for (const NodeId id : config.servers) {
    for (int i = 0; i < 2; ++i) {
      model.inputs.push_back({id, encode(consensus::Input(Propose{std::string(1, letter++)}))});
    }
  }

  model.invariant("one leader in a term",
                  [=](const model_checker::Snapshot& at) { return second_leader(at, status); });
  return model.invariant("one command at an index", second_command);
}

}  // namespace octet::raft::grader
