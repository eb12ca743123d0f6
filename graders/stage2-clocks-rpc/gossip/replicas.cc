#include "graders/stage2-clocks-rpc/gossip/replicas.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::gossip::anti_entropy::grader {
namespace {

constexpr std::size_t max_shown_bytes = 40;

Description shown(const std::map<std::string, std::string>& values, const std::string& key) {
  const auto found = values.find(key);
  return found == values.end() ? "nothing" : quote(found->second.substr(0, max_shown_bytes));
}

}  // namespace

Replicas::Replicas(sim::World& world, std::size_t size, Duration pause) : world_(world) {
  config_.interval = pause;
  for (std::size_t i = 0; i < size; ++i) {
    // The IDs are distinct, but deliberately noncontiguous and unsorted.
    config_.members.push_back(static_cast<std::uint32_t>(31 * (i + 4) % 97));
  }
  for (const NodeId id : config_.members) {
    world.add(id,
              [config = config_] { return grading::audited<make_anti_entropy, Contents>(config); });
  }
}

std::map<std::string, std::string> Replicas::values(NodeId id) const {
  return world_.view<Contents>(id).values;
}

void Replicas::put(NodeId id, const std::string& key, const std::string& value) {
  const std::uint64_t handled = world_.handled(id);
  world_.input(id, Input(Put{key, value}));
  if (world_.handled(id) == handled) return;  // the process is paused

  const auto now = values(id);
  if (now.contains(key) && now.at(key) == value) return;
  world_.fail(
      "a process shows a new value at once",
      describe("after a Put of {} = {}, process {} must show that value at once, but shows {}",
               quote(key), quote(value.substr(0, max_shown_bytes)), id, shown(now, key)) +
          cite("2g.4"));
}

std::int64_t Replicas::intervals() const {
  // 2g.5 allows 20 (1 + log2 n) intervals.
  constexpr std::int64_t per_doubling = 20;
  return per_doubling * static_cast<std::int64_t>(std::bit_width(size()));
}

bool Replicas::is_converged() const {
  return std::ranges::all_of(config_.members,
                             [&](NodeId each) { return values(each) == values(id(0)); });
}

void Replicas::expect_convergence(const std::string& what) {
  const Duration limit = intervals() * config_.interval;
  if (!world_.run_until([&] { return is_converged(); }, limit)) {
    world_.fail(
        "all processes become equal",
        fmt::format(
            "all processes must hold the same data within {} intervals after {}, but they differ",
            intervals(), what) +
            cite("2g.5", "2g.4"));
    return;
  }

  const auto before = values(id(0));
  world_.run_for(20 * config_.interval);  // let late duplicates arrive
  if (is_converged() && values(id(0)) == before) return;
  world_.fail(
      "equal processes stay equal",
      fmt::format("the replicas converged after {}, but their data then changed without a Put",
                  what) +
          cite("2g.4"));
}

void Replicas::expect_value(const std::string& key, const std::string& value) {
  for (const NodeId each : config_.members) {
    const auto now = values(each);
    if (now.contains(key) && now.at(key) == value) continue;
    world_.fail("the newest wins",
                describe("process {} must show {} for {}, but shows {}", each,
                         quote(value.substr(0, max_shown_bytes)), quote(key), shown(now, key)) +
                    (is_converged() ? cite("2g.4") : cite("2g.5", "2g.4")));
  }
}

}  // namespace octet::gossip::anti_entropy::grader
