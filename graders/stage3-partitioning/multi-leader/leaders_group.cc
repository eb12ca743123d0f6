#include "graders/stage3-partitioning/multi-leader/leaders_group.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/text.h"
#include "graders/harness/world/audit.h"
#include "graders/harness/world/steps.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::multi_leader::grader {
namespace {

const std::vector<NodeId>& add_leaders(World& world, const Topology& topology,
                                       const Config& config) {
  for (const NodeId id : topology.leaders) {
    Config own = config;
    own.neighbors = topology.neighbors(id);
    world.add(id, [own] { return grading::audited<make_leader, View>(own); });
  }
  return topology.leaders;
}

/// Describes the first key on which two leaders differ, or returns an empty description.
template <class Map>
Description difference(NodeId one, const Map& first, NodeId other, const Map& second) {
  const auto shown = [](const auto& value) {
    return grading::shortened(codec::to_json(value), 100);
  };
  const auto at = [&](NodeId id, const Map& values, const std::string& key) {
    const auto found = values.find(key);
    return found == values.end()
               ? describe("leader {} shows no {}", id, shown(key))
               : describe("leader {} shows {} = {}", id, shown(key), shown(found->second));
  };

  for (const Map* const values : {&first, &second}) {
    for (const auto& [key, value] : *values) {
      const auto there = [&](const Map& map) { return map.contains(key) && map.at(key) == value; };
      if (there(first) && there(second)) continue;
      const bool is_of_first = values == &first;
      return at(is_of_first ? one : other, *values, key) + ", and " +
             at(is_of_first ? other : one, is_of_first ? second : first, key);
    }
  }
  return {};
}

Description difference(NodeId one, const View& first, NodeId other, const View& second) {
  const Description values = difference(one, first.values, other, second.values);
  return values.empty() ? difference(one, first.counters, other, second.counters) : values;
}

/// Polling interval of expect_agreement().
constexpr Duration step = std::chrono::milliseconds(10);

}  // namespace

std::string to_string(const View& view) {
  return grading::shortened(codec::to_json(view), 300);
}

Group::Group(World& world, Topology topology, Config config)
    : world_(world),
      topology_(std::move(topology)),
      config_(std::move(config)),
      checker_(world, add_leaders(world, topology_, config_), config_) {
  restrict_to_topology();
}

View Group::view(NodeId id) const {
  View view = world_.view<View>(id);
  std::erase_if(view.counters, [](const auto& entry) { return entry.second == 0; });
  return view;
}

void Group::set(NodeId at, const std::string& key) {
  if (is_available(at)) write(checker_.writes().set(key, at, checker_.shown(at)));
}

void Group::set(NodeId at, const std::string& key, const std::string& value) {
  if (is_available(at)) write(checker_.writes().set(key, value, at, checker_.shown(at)));
}

void Group::add(NodeId at, const std::string& counter) {
  if (is_available(at)) write(checker_.writes().add(counter, at, checker_.shown(at)));
}

void Group::write_unchecked(NodeId at, const Input& write) {
  checker_.writes().ignore(std::visit([](const auto& content) { return content.key; }, write));
  world_.input(at, write);
}

bool Group::is_available(NodeId id) {
  checker_.check_now();  // record a restarted leader's view as the next write's dependencies
  return world_.is_up(id) && world_.failure().empty();
}

void Group::write(Writes::Number number) {
  const NodeId at = checker_.writes().at(number);
  world_.input(at, checker_.writes().input(number));
  checker_.check_now();
  if (!is_available(at) || checker_.shown(at)[number]) return;

  fail(describe("a write must take effect immediately and beat every write that its leader has "
                "seen, but after {} leader {} shows {}",
                checker_.writes().to_string(number), at, to_string(view(at))) +
       cite("3d.1", "3d.3"));
}

void Group::wait_until_converged(NodeId one, NodeId other) {
  if (world_.run_until([&] { return view(one) == view(other); }, bound())) return;
  fail(describe("leader {} and leader {} must converge within {}, but {}", one, other,
                codec::duration_text(bound()), difference(one, view(one), other, view(other))) +
       cite("3d.1"));
}

View Group::expect_agreement(Duration within) {
  const bool is_reached = grading::run_in_steps(world_, [&] { return agree(); }, within, step);
  constexpr int intervals_to_watch = 3;  // long enough for another sync to undo the agreement
  if (is_reached) world_.run_for(intervals_to_watch * config_.sync_interval);
  if (agree()) return view(leaders().front());

  fail(describe("all leaders must agree {} in a {}, but ",
                is_reached ? "permanently" : fmt::format("within {}", codec::duration_text(within)),
                topology_.name) +
       disagreement());
}

/// Updates might have to pass through every leader in turn, and for each hop we allow three sync
/// intervals plus 100 ms for the messages (3d.1).
Duration Group::bound() const {
  constexpr Duration messages = std::chrono::milliseconds(100);
  constexpr int intervals_per_hop = 3;
  return static_cast<std::int64_t>(size()) * (intervals_per_hop * config_.sync_interval + messages);
}

bool Group::agree() const {
  if (!std::ranges::all_of(leaders(), [&](NodeId id) { return world_.is_up(id); })) return false;
  const View first = view(leaders().front());
  return std::ranges::all_of(leaders(), [&](NodeId id) { return view(id) == first; }) &&
         missing_at(leaders().front()).empty();
}

Description Group::missing_at(NodeId id) const {
  return checker_.writes().missing(checker_.must_survive(),
                                   checker_.writes().shown_in(view(id)).writes);
}

Violation Group::disagreement() const {
  for (const NodeId id : leaders()) {
    if (!world_.is_up(id)) return describe("leader {} is down", id);
    const Description missing = missing_at(id);
    if (!missing.empty()) return describe("leader {} lacks {}", id, missing) + cite("3d.1");
  }

  const NodeId first = leaders().front();
  const auto differs = [&](NodeId id) { return view(id) != view(first); };
  const auto other = std::ranges::find_if(leaders(), differs);
  if (other == leaders().end()) return "";
  return difference(first, view(first), *other, view(*other)) + cite("3d.1");
}

void Group::heal() {
  world_.heal();
  restrict_to_topology();
}

void Group::restrict_to_topology() {
  world_.drop(
      [this](const Envelope& message) { return !topology_.are_linked(message.from, message.to); });
}

sim::Filter Group::on_links(sim::Filter filter) const {
  return [this, filter = std::move(filter)](const Envelope& message) {
    return topology_.are_linked(message.from, message.to) && filter(message);
  };
}

}  // namespace octet::multi_leader::grader
