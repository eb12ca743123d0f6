#include "graders/stage3-partitioning/single-leader/replica_checker.h"

#include <algorithm>
#include <functional>

#include "graders/harness/coverage.h"
#include "runtime/describe.h"
#include "runtime/random.h"

namespace octet::single_leader::grader {
namespace {

/// Serializes a write for use as a map key.
std::string key_of(const Write& write) {
  if (const auto* put = std::get_if<Put>(&write)) return "put " + put->key + '\0' + put->value;
  const auto& add = std::get<Add>(write);
  return "add " + std::to_string(add.amount) + " " + add.key;
}

std::uint64_t digest(std::uint64_t before, const Entry& entry) {
  const std::string write = entry.write ? key_of(*entry.write) : "";
  return mix(mix(before ^ number(entry.epoch)) ^ std::hash<std::string>()(write));
}

}  // namespace

ReplicaChecker::ReplicaChecker(sim::World& world, const Config& config)
    : world_(world), config_(config) {
  for (const NodeId id : config.replicas) known_[id];
  world.always("the rules of replicas", [this] { return check_all(); });
}

const std::vector<Entry>* ReplicaChecker::log_with(Token place) const {
  for (const auto& [id, known] : known_) {
    if (has(known.log, place)) return &known.log;
  }
  return nullptr;
}

bool ReplicaChecker::is_lost(Token place, Epoch until) const {
  return std::ranges::any_of(initial_logs_, [&](const auto& beginning) {
    const auto& [epoch, epochs] = beginning;
    if (epoch <= place.epoch || until < epoch) return false;
    const std::size_t at = place.index - Index{1};
    return at >= epochs.size() || epochs[at] != place.epoch;
  });
}

void ReplicaChecker::submitted(const Write& write) {
  ++submitted_[key_of(write)];
}

Violation ReplicaChecker::refused(const Write& write) {
  const std::size_t left = --submitted_[key_of(write)];
  for (const auto& [id, known] : known_) {
    if (known.writes.count(key_of(write)) <= left) continue;
    return describe(
               "[{}] was answered with NotLeader and must be in no log, but it is in the log of {}",
               to_string(write), name(id)) +
           cite("3c.11");
  }
  return "";
}

Violation ReplicaChecker::check_all() {
  for (auto& [id, known] : known_) {
    if (!world_.is_up(id)) continue;
    if (world_.handled(id) != known.handled) {
      if (Violation violation = check_node(id); !violation.empty()) return violation;
    }
    if (world_.is_durable(id)) known.durable_epoch = known.epoch;

    // Wait for pending disk writes, since a crash could still undo them.
    if (config_.min_replicas == 1 || known.committed >= known.applied || !world_.is_durable(id)) {
      continue;
    }
    if (Violation violation = mark_committed(id, known.applied); !violation.empty())
      return violation;
    known.committed = known.applied;
  }
  return "";
}

Violation ReplicaChecker::check_node(NodeId id) {
  Observed& known = known_.at(id);
  known.handled = world_.handled(id);
  if (known.incarnation != world_.incarnation(id)) {
    known.incarnation = world_.incarnation(id);
    known.is_new = true;
    known.committed = {};
  }

  const View now = world_.view<View>(id);
  const std::size_t common_prefix = common_length(known.log, now.log);
  Violation violation = check_epoch(id, known, now);
  if (violation.empty()) violation = check_applied(id, known, now);
  if (violation.empty()) violation = check_log_change(id, known, now, common_prefix);
  if (!violation.empty()) return violation;

  remember(known, now, common_prefix);
  violation = check_writes(id, known, common_prefix);
  if (violation.empty()) violation = check_values(id, known, now);
  if (violation.empty()) violation = check_log_matching(id);
  if (violation.empty()) violation = check_leader(id, known);
  return violation;
}

void ReplicaChecker::remember(Observed& known, const View& view, std::size_t common_prefix) {
  if (view.applied < known.applied || common_prefix < number(known.applied)) {
    known.values = replay(view.log.first(number(view.applied)));
  } else {
    for (std::uint64_t at = number(known.applied); at < number(view.applied); ++at) {
      apply(view.log[at], known.values);
    }
  }

  known.is_new = false;
  known.role = view.role;
  known.epoch = view.epoch;
  known.applied = view.applied;
  known.committed = std::min(known.committed, known.applied);

  for (const Entry& entry : std::span(known.log).subspan(common_prefix)) {
    if (entry.write) known.writes.extract(key_of(*entry.write));
  }
  known.log.resize(common_prefix);
  known.digests.resize(common_prefix);
  for (const Entry& entry : view.log.subspan(common_prefix)) {
    known.digests.push_back(digest(known.digests.empty() ? 0 : known.digests.back(), entry));
    known.log.push_back(entry);
  }
}

Violation ReplicaChecker::check_epoch(NodeId id, const Observed& known, const View& now) const {
  if (!known.is_new && now.epoch < known.epoch) {
    return describe("epochs must never go back, but {} went from epoch {} to epoch {}", name(id),
                    number(known.epoch), number(now.epoch)) +
           cite("3c.5");
  }

  if (now.epoch < known.durable_epoch) {
    return describe("a restarted replica must remember epoch {}, but {} is in epoch {}",
                    number(known.durable_epoch), name(id), number(now.epoch)) +
           cite("3c.5");
  }

  const bool steps_down = !known.is_new && known.role == Role::leader && now.role != Role::leader;
  if (steps_down && now.epoch == known.epoch) {
    return describe(
               "a leader must lead until it hears of a later epoch, but {} steps down in epoch {}",
               name(id), number(now.epoch)) +
           cite("3c.5");
  }

  if (!now.log.empty() && now.log.back().epoch > now.epoch) {
    return describe(
               "a replica's log must not contain entries from a future epoch, but {} is in epoch "
               "{} and its last entry is from epoch {}",
               name(id), number(now.epoch), number(now.log.back().epoch)) +
           cite("3c.2");
  }

  if (now.role == Role::leader && now.epoch == Epoch{}) {
    return "no replica may lead in epoch 0, before the first failover, but " + name(id) + " does" +
           cite("3c.11");
  }
  return "";
}

Violation ReplicaChecker::check_applied(NodeId id, const Observed& known, const View& now) const {
  if (number(now.applied) > now.log.size()) {
    return describe(
               "a replica can apply only entries in its log, but {} has applied up to index {} and "
               "its log ends at index {}",
               name(id), number(now.applied), now.log.size()) +
           cite("3c.3");
  }

  if (known.is_new || now.applied >= known.applied || config_.min_replicas == 1) return "";
  return describe(
             "with min_replicas above 1, View::applied must never decrease, but at {} it went from "
             "index {} to index {}",
             name(id), number(known.applied), number(now.applied)) +
         cite("3c.3");
}

Violation ReplicaChecker::check_log_change(NodeId id, const Observed& known, const View& now,
                                           std::size_t common_prefix) const {
  for (std::size_t at = std::max<std::size_t>(common_prefix, 1); at < now.log.size(); ++at) {
    if (now.log[at - 1].epoch <= now.log[at].epoch) continue;
    return describe(
               "epochs must never decrease along a log, but {} has {} after an entry of epoch {}",
               name(id), to_string(now.log[at], Index{at + 1}), number(now.log[at - 1].epoch)) +
           cite("3c.2");
  }

  if (known.is_new || common_prefix == known.log.size()) return "";
  grading::mark("a replica removes entries");
  const Description entry = to_string(known.log[common_prefix], Index{common_prefix + 1});
  if (common_prefix < number(known.applied) && config_.min_replicas > 1) {
    return describe(
               "with min_replicas above 1 an applied entry must stay in the log, but {} has "
               "removed {}",
               name(id), entry) +
           cite("3c.3");
  }

  if (known.role == Role::leader && now.role == Role::leader && known.epoch == now.epoch) {
    return describe(
               "a leader must not remove entries from its log, but {} leads in epoch {} and has "
               "removed {}",
               name(id), number(now.epoch), entry) +
           cite("3c.2");
  }
  return "";
}

Violation ReplicaChecker::check_writes(NodeId id, Observed& known, std::size_t common_prefix) {
  for (std::size_t at = common_prefix; at < known.log.size(); ++at) {
    const Entry& entry = known.log[at];
    if (!entry.write) continue;
    const std::string key = key_of(*entry.write);
    known.writes.insert(key);

    const auto submitted = submitted_.find(key);
    if (submitted == submitted_.end() || submitted->second == 0) {
      return describe("a log may have only writes that a leader accepted, but {} has {}, {}",
                      name(id), to_string(entry, Index{at + 1}),
                      submitted == submitted_.end() ? "which no client submitted"
                                                    : "which was answered with NotLeader") +
             cite("3c.11");
    }

    if (known.writes.count(key) <= submitted->second) continue;
    return describe("a write must be in a log at most once, but {} has it twice: {}", name(id),
                    to_string(entry, Index{at + 1})) +
           cite("3c.3");
  }
  return "";
}

Violation ReplicaChecker::check_values(NodeId id, const Observed& known, const View& now) const {
  if (known.values == now.values) return "";
  for (const Values* all : {&known.values, &now.values}) {
    for (const auto& [key, value] : *all) {
      const auto there = value_of(known.values, key);
      const auto here = value_of(now.values, key);
      if (there == here) continue;
      return describe(
                 "{}, which has applied its log up to index {}, must show {} for {}, but shows {}",
                 name(id), number(now.applied), to_string(there), to_string(std::optional(key)),
                 to_string(here)) +
             (there ? cite("3c.3") : cite("3c.3", "3c.6"));
    }
  }
  return "";
}

/// Checks log matching: two logs with the same epoch at an index are identical up to that index.
/// Thanks to the prefix hashes, we need to compare only the last such index.
Violation ReplicaChecker::check_log_matching(NodeId id) const {
  const Observed& one = known_.at(id);
  for (const auto& [other_id, other] : known_) {
    if (other_id == id) continue;
    std::size_t at = std::min(one.log.size(), other.log.size());
    while (at > 0 && one.log[at - 1].epoch != other.log[at - 1].epoch) --at;
    if (at == 0 || one.digests[at - 1] == other.digests[at - 1]) continue;

    const std::size_t common_prefix = common_length(one.log, other.log);
    const Index place{common_prefix + 1};
    return describe(
               "{} and {} both have an entry of epoch {} at index {}, so their logs must be "
               "identical up to that entry, but they have {} and {}",
               name(id), name(other_id), number(one.log[at - 1].epoch), at,
               to_string(one.log[common_prefix], place),
               to_string(other.log[common_prefix], place)) +
           cite("3c.2");
  }
  return "";
}

Violation ReplicaChecker::check_leader(NodeId id, const Observed& known) {
  if (known.role != Role::leader) return "";
  const auto [leader, is_new] = leaders_.emplace(known.epoch, id);
  if (leader->second != id) {
    return describe("an epoch must have at most one leader, but {} and {} both lead in epoch {}",
                    name(leader->second), name(id), number(known.epoch)) +
           cite("3c.4");
  }

  if (!is_new) return "";
  std::vector<Epoch>& beginning = initial_logs_[known.epoch];
  for (const Entry& entry : known.log) beginning.push_back(entry.epoch);
  return check_leader_completeness(id, known);
}

Violation ReplicaChecker::check_leader_completeness(NodeId id, const Observed& known) const {
  for (std::size_t at = 0; at < committed_.size(); ++at) {
    const CommittedEntry& safe = committed_[at];
    if (safe.in >= known.epoch) continue;
    if (at < known.digests.size() && known.digests[at] == safe.digest) continue;
    return describe(
               "{}, which leads in epoch {}, must have {}, which {} acknowledged or applied in "
               "epoch {}, but its log lacks it",
               name(id), number(known.epoch), to_string(safe.entry, Index{at + 1}), name(safe.by),
               number(safe.in)) +
           cite("3c.4");
  }
  return "";
}

Violation ReplicaChecker::mark_committed(NodeId id, Index index) {
  const Observed& known = known_.at(id);
  for (std::size_t at = 0; at < number(index); ++at) {
    if (at < committed_.size()) {
      if (committed_[at].digest == known.digests[at]) continue;
      return describe(
                 "replicas must apply the same entries, but {} has applied or acknowledged {}, and "
                 "{} had {} there",
                 name(id), to_string(known.log[at], Index{at + 1}), name(committed_[at].by),
                 to_string(committed_[at].entry, Index{at + 1})) +
             cite("3c.3");
    }

    if (Violation violation = check_replication(id, at); !violation.empty()) return violation;
    committed_.push_back({known.digests[at], known.log[at], id, known.epoch});

    for (const auto& [epoch, leader] : leaders_) {
      const Observed& other = known_.at(leader);
      if (epoch <= known.epoch || other.epoch != epoch || other.role != Role::leader) continue;
      if (Violation violation = check_leader_completeness(leader, other); !violation.empty())
        return violation;
    }
  }
  return "";
}

Violation ReplicaChecker::check_replication(NodeId id, std::size_t at) const {
  const std::uint64_t digest = known_.at(id).digests[at];
  const auto replicas = std::ranges::count_if(known_, [&](const auto& each) {
    const auto& digests = each.second.digests;
    return at < digests.size() && digests[at] == digest;
  });
  if (static_cast<std::size_t>(replicas) >= config_.min_replicas) return "";
  return describe(
             "an entry must be on {} replicas before it is acknowledged or applied, but {} did so "
             "with {}, which is in {}",
             config_.min_replicas, name(id), to_string(known_.at(id).log[at], Index{at + 1}),
             replicas == 1 ? "1 log" : fmt::format("{} logs", replicas)) +
         cite("3c.1");
}

}  // namespace octet::single_leader::grader
