#include "testing/nemesis/active_faults.h"

#include <algorithm>

namespace octet::grading {

void ActiveFaults::begin_turn(std::uint64_t turn) {
  constexpr int max_echoes_per_turn = 12;

  turn_ = turn;
  last_number_ = turn << 32;  // each turn has its own range of fault numbers
  echoes_left_ = max_echoes_per_turn;
}

bool ActiveFaults::inject(const sim::faults::Any& what, std::optional<NodeId> target,
                          std::uint64_t turns) {
  const sim::Fault fault{.what = what, .number = ++last_number_};
  world_.run_for(Duration());  // runs pending listeners
  if (!world_.inject(fault)) return false;

  if (turns == 0) {
    world_.revoke(fault.number);
  } else {
    entries_.push_back({fault, target, turn_ + turns});
  }
  return true;
}

void ActiveFaults::echo(const sim::faults::Replay& old) {
  if (old.messages.empty() || echoes_left_ == 0) return;
  const sim::Fault fault{.what = old, .number = ((turn_ + 1) << 32) - echoes_left_--};
  world_.at(world_.now(), [&world = world_, fault] {
    if (world.inject(fault)) world.revoke(fault.number);
  });
}

std::vector<NodeId> ActiveFaults::end_if(const std::function<bool(const Entry&)>& is_over) {
  std::vector<NodeId> returned;
  for (const Entry& each : entries_) {
    if (!is_over(each)) continue;

    // Run pending listeners first, so that the test sees a node's outputs before the node restarts.
    world_.run_for(Duration());
    world_.revoke(each.fault.number);
    world_.run_for(Duration());

    if (each.target &&
        (each.fault.is<sim::faults::Partition>() || each.fault.is<sim::faults::Crash>()))
      returned.push_back(*each.target);

    // Delayed messages and slow writes outlast the fault that caused them.
    if (const auto* links = std::get_if<sim::faults::FaultyLinks>(&each.fault.what))
      calm_at_ = std::max(calm_at_, world_.now() + links->by);
    if (const auto* disk = std::get_if<sim::faults::SlowDisk>(&each.fault.what))
      calm_at_ = std::max(calm_at_, world_.now() + disk->latency);
  }

  std::erase_if(entries_, is_over);
  return returned;
}

bool ActiveFaults::is_target(NodeId id) const {
  return std::ranges::contains(entries_, id, &Entry::target);
}

std::size_t ActiveFaults::count_without_noise() const {
  const auto has_target = [](const Entry& each) { return each.target.has_value(); };
  return static_cast<std::size_t>(std::ranges::count_if(entries_, has_target));
}

}  // namespace octet::grading
