#include "graders/stage7-crdt-bft/deltas/deltas_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::deltas::grader {
namespace {

constexpr const char* contended = "disputed";

std::vector<std::string> without(const std::set<std::string>& all,
                                 const std::set<std::string>& some) {
  std::vector<std::string> rest;
  std::ranges::set_difference(all, some, std::back_inserter(rest));
  return rest;
}

}  // namespace

Description name(NodeId id) {
  return describe("node {}", id);
}

Links line(std::size_t size) {
  Links links;
  for (std::size_t index = 1; index < size; ++index) links.emplace_back(index - 1, index);
  return links;
}

Links ring(std::size_t size) {
  Links links = line(size);
  links.emplace_back(size - 1, 0);
  return links;
}

Links mesh(std::size_t size) {
  Links links;
  for (std::size_t one = 0; one < size; ++one) {
    for (std::size_t other = 0; other < one; ++other) links.emplace_back(one, other);
  }
  return links;
}

Cluster::Cluster(sim::World& world, std::size_t size, const Links& links, Duration interval,
                 std::uint32_t first_id)
    : world_(world), interval_(interval) {
  // The ids are scattered, so that a solution can't mistake them for indexes.
  for (std::uint32_t index = 0; index < size; ++index) ids_.push_back(first_id + 29 * index % 83);

  std::map<NodeId, Config> configs;
  for (const auto& [one, other] : links) {
    configs[ids_[one]].neighbors.push_back(ids_[other]);
    configs[ids_[other]].neighbors.push_back(ids_[one]);
  }

  for (const NodeId id : ids_) {
    Config& config = configs[id];
    config.interval = interval;
    world.add(id, [config] { return grading::audited<make_replica, View>(config); });
  }

  world.always("a copy shows what is in the set", [this] { return check_all(); });
}

std::string Cluster::add(NodeId at) {
  const std::string element = fmt::format("element {}", dependencies_.size() + 1);
  add(at, element);
  return element;
}

void Cluster::add(NodeId at, const std::string& element) {
  dependencies_[element] = latest_of_each_author(at);
  added_by_[at].push_back(element);
  present_.insert(element);
  for (auto& [id, copy] : replicas_) copy.removed.erase(element);

  world_.input(at, Input(Add{element}));
  expect_shown(at, element, /*is_present=*/true);
}

void Cluster::remove(NodeId at, const std::string& element) {
  present_.erase(element);
  world_.input(at, Input(Remove{element}));
  expect_shown(at, element, /*is_present=*/false);
}

void Cluster::update(NodeId at, std::uint64_t choice) {
  const Elements shown = elements(at);
  const bool is_addition = choice % 3 > 0 || shown.empty();  // two of three, so the set grows
  if (is_addition) {
    add(at);
    return;
  }

  const auto index = static_cast<std::ptrdiff_t>(choice / 3 % shown.size());
  remove(at, *std::next(shown.begin(), index));
}

void Cluster::update_contended(NodeId at, bool is_present) {
  world_.input(at, is_present ? Input(Add{contended}) : Input(Remove{contended}));
  expect_shown(at, contended, is_present);
}

void Cluster::expect_conflict_resolved() {
  if (!world_.run_for(convergence_time()).failure().empty()) return;

  for (const NodeId id : ids_) {
    if (shows(id, contended) == shows(ids_.front(), contended)) continue;
    grading::fail(
        describe("within {} all replicas must converge, but only one of {} and {} shows {}",
                 codec::duration_text(convergence_time()), name(ids_.front()), name(id),
                 quote(contended)) +
        cite("7d.2").as_timeout());
  }
}

Cluster::Elements Cluster::elements(NodeId id) const {
  Elements shown = world_.view<View>(id).elements;
  shown.erase(contended);
  return shown;
}

bool Cluster::shows(NodeId id, const std::string& element) const {
  return world_.view<View>(id).elements.contains(element);
}

Duration Cluster::convergence_time() const {
  // Rule 7d.2 allows this much time for each hop, and no path has more hops than there are nodes.
  const Duration time_per_hop = 3 * interval_ + std::chrono::milliseconds(100);
  return static_cast<std::int64_t>(ids_.size()) * time_per_hop;
}

void Cluster::expect_shown(NodeId at, const std::string& element, bool is_present) const {
  if (!world_.failure().empty() || shows(at, element) == is_present) return;
  grading::fail(describe("{} must show at once that {} is {} the set", name(at), quote(element),
                         is_present ? "in" : "no longer in") +
                cite("7d.1"));
}

/// Returns each author's latest element that is visible at `seen_by`. We can omit earlier elements,
/// because each author's latest one already depends on them.
Cluster::Elements Cluster::latest_of_each_author(NodeId seen_by) const {
  const Elements shown = elements(seen_by);
  Elements latest;
  for (const auto& [author, added] : added_by_) {
    const auto last = std::find_if(added.rbegin(), added.rend(), [&](const std::string& element) {
      return shown.contains(element);
    });
    if (last != added.rend()) latest.insert(*last);
  }
  return latest;
}

Violation Cluster::check_all() {
  for (const NodeId id : ids_) {
    if (!world_.is_up(id)) continue;
    ReplicaState& copy = replicas_[id];
    const bool is_unchanged = std::exchange(copy.handled, world_.handled(id)) == world_.handled(id);
    if (is_unchanged) continue;

    const bool has_restarted =
        std::exchange(copy.incarnation, world_.incarnation(id)) != world_.incarnation(id);
    if (has_restarted) copy.shown = copy.removed = {};

    if (Violation error = check_replica(id, copy); !error.empty()) return name(id) + " " + error;
  }
  return "";
}

Violation Cluster::check_replica(NodeId id, ReplicaState& copy) {
  Elements shown = elements(id);
  for (const std::string& element : without(shown, copy.shown)) {
    if (Violation error = check_addition(element, copy, shown); !error.empty()) return error;
  }

  for (const std::string& element : without(copy.shown, shown)) {
    if (present_.contains(element)) {
      return describe("no longer shows {}, which no node has removed", quote(element)) +
             cite("7d.3");
    }
    copy.removed.insert(element);
  }

  copy.shown = std::move(shown);
  return "";
}

Violation Cluster::check_addition(const std::string& element, const ReplicaState& copy,
                                  const Elements& shown) const {
  const auto causes = dependencies_.find(element);
  if (causes == dependencies_.end()) {
    return describe("shows {}, which no node has added", quote(element)) + cite("7d.3");
  }
  if (copy.removed.contains(element)) {
    return describe("shows {} again, which was removed there", quote(element)) + cite("7d.3");
  }

  for (const std::string& cause : causes->second) {
    if (shown.contains(cause) || !present_.contains(cause)) continue;
    return describe("shows {}, but not {}, which its author had seen", quote(element),
                    quote(cause)) +
           cite("7d.4");
  }
  return "";
}

/// Describes how a replica differs from the expected set, if at all.
Description Cluster::difference(NodeId id) const {
  const Elements shown = elements(id);
  if (shown == present_) return "";
  const std::vector<std::string> missing = without(present_, shown);
  if (!missing.empty()) return describe("{} lacks {}", name(id), quote(missing.front()));
  return describe("{} still has {}", name(id), quote(without(shown, present_).front()));
}

void Cluster::expect_convergence(const std::vector<NodeId>& nodes, int factor) {
  Description error;
  const auto agree = [&] {
    return std::ranges::all_of(nodes, [&](NodeId id) { return (error = difference(id)).empty(); });
  };
  const Duration limit = factor * convergence_time();
  if (agree() || world_.run_until(agree, limit) || !world_.failure().empty()) return;

  const bool has_restarts =
      std::ranges::any_of(ids_, [&](NodeId id) { return world_.incarnation(id) > 1; });
  grading::fail(
      describe("within {} all replicas must converge, but {}", codec::duration_text(limit), error) +
      (has_restarts ? cite("7d.2", "7d.6") : cite("7d.2")));
}

}  // namespace octet::deltas::grader
