#include "graders/stage4-raft/store/replica_checker.h"

#include <algorithm>

#include "checker/linearizability/explain/value_text.h"
#include "graders/harness/coverage.h"
#include "graders/stage4-raft/text.h"
#include "runtime/describe.h"
#include "runtime/text/untrusted_text.h"

namespace octet::kv::grader {
namespace {

using grading::about_field;
using raft::grader::name;
using Values = std::map<std::string, std::string>;

/// Requires that the two differ.
std::string key_that_differs(const Values& one, const Values& other) {
  const auto [mine, theirs] = std::ranges::mismatch(one, other);
  if (mine == one.end()) return theirs->first;
  if (theirs == other.end()) return mine->first;
  return std::min(mine->first, theirs->first);
}

std::pair<std::string, std::string> excerpts_of(const std::string& key, const Values& one,
                                                const Values& other) {
  if (!one.contains(key)) return {"absent", checker::short_text(other.at(key))};
  if (!other.contains(key)) return {checker::short_text(one.at(key)), "absent"};
  return checker::diff_excerpts(one.at(key), other.at(key));
}

}  // namespace

ReplicaChecker::ReplicaChecker(sim::World& world, std::vector<NodeId> servers)
    : world_(world), servers_(std::move(servers)) {
  for (const NodeId id : servers_) known_.try_emplace(id);
  world.always("what servers hold", [this] { return check(); });
}

Violation ReplicaChecker::check() {
  for (const NodeId id : servers_) {
    if (!world_.is_up(id) || !world_.is_durable(id)) continue;
    if (world_.handled(id) == known_[id].handled) continue;
    if (Violation violation = check_node(id); !violation.empty()) return violation;
  }
  return "";
}

Violation ReplicaChecker::check_node(NodeId server) {
  View now = world_.view<View>(server);
  Observed& known = known_[server];
  const bool is_same_incarnation = known.incarnation == world_.incarnation(server);
  const Index before = known.applied;
  known = {world_.handled(server), world_.incarnation(server), now.applied, now.log};

  if (is_same_incarnation && now.applied < before) {
    return about_field(server, "applied") +
           describe("View::applied of {} went back from {} to {}", name(server),
                    raft::grader::number(before), raft::grader::number(now.applied)) +
           cite("4d.4");
  }

  if (now.log.role == consensus::Role::leader) {
    const NodeId first = leaders_.try_emplace(now.log.term, server).first->second;
    if (first != server) {
      return about_field(server, "log.role") + about_field(first, "log.role") +
             describe("{} and {} both lead in term {}", name(first), name(server),
                      raft::grader::number(now.log.term)) +
             cite("4a.1").see("Election Safety, §5.2");
    }
  }

  return compare(server, std::move(now));
}

Violation ReplicaChecker::compare(NodeId server, View now) {
  const auto [first, is_new] = first_.try_emplace(now.applied, server, std::move(now.values));
  if (is_new) return "";
  const auto& [other, values] = first->second;
  if (other != server) grading::mark("two servers have applied the same index");
  if (values == now.values) return "";

  const std::string key = key_that_differs(values, now.values);
  const auto [there, here] = excerpts_of(key, values, now.values);
  return about_field(server, "values." + key) + about_field(other, "values." + key) +
         about_field(server, "applied") +
         describe(
             "with the log applied up to index {}, the value of {} was {} at {}, but is {} at {}",
             raft::grader::number(now.applied), quote(printable(key)), there, name(other), here,
             name(server)) +
         cite("4d.4");
}

}  // namespace octet::kv::grader
