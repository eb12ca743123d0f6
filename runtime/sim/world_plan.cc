// Plans of faults: applies them, and writes down which faults happened.

#include "runtime/sim/world.h"

namespace octet::sim {
namespace {

template <class... Cases>
struct Overloaded : Cases... {
  using Cases::operator()...;
};
template <class... Cases>
Overloaded(Cases...) -> Overloaded<Cases...>;

/// The node at which a fault happens, if it is a single one.
std::optional<NodeId> target_of(const Fault& fault) {
  const auto target = [](const auto& what) -> std::optional<NodeId> {
    if constexpr (requires { what.node; }) return what.node;
    if constexpr (requires { what.from; }) return what.from;
    return std::nullopt;
  };
  return std::visit(target, fault.what);
}

}  // namespace

World& World::apply(const Plan& plan) {
  for (const Fault& fault : plan) {
    if (fault.message() != nullptr) {
      network_.script(fault);
      continue;
    }
    at(fault.at, [this, fault] { begin(fault); });
    if (fault.until > fault.at) at(fault.until, [this, fault] { end(fault); });
  }
  return *this;
}

Plan World::faults() const {
  Plan all = begun_;
  all.insert(all.end(), network_.faults().begin(), network_.faults().end());
  return all;
}

/// Ignores faults of nodes that the test has not added.
void World::begin(const Fault& fault) {
  if (const auto target = target_of(fault); target && !has_host(*target)) return;
  begun_.push_back(fault);
  const Overloaded cases{
      [&](const faults::Crash& what) { crash(what.node); },
      [&](const faults::CrashInHandler& what) {
        crash_after_effects(what.node, static_cast<std::size_t>(what.effects));
      },
      [&](const faults::Pause& what) { pause(what.node); },
      [&](const faults::LinkCut& what) { cut_one_way(what.from, what.to); },
      [&](const faults::Partition& what) { cut_off(what.group); },
      [&](const faults::ClockDrift& what) { skew_clock(what.node, what.parts_per_million); },
      [&](const faults::ClockJump& what) { jump_clock(what.node, what.by); },
      [&](const faults::SlowDisk& what) { slow_disk(what.node, what.latency); },
      [](const auto& /*of_a_message*/) {}};
  std::visit(cases, fault.what);
}

void World::end(const Fault& fault) {
  if (const auto target = target_of(fault); target && !has_host(*target)) return;
  const Overloaded cases{
      [&](const faults::Crash& what) { restart(what.node); },
      [&](const faults::CrashInHandler& what) {
        host(what.node).crash_after_effects.reset();  // no handler ran
        restart(what.node);
      },
      [&](const faults::Pause& what) { resume(what.node); },
      [&](const faults::LinkCut& what) { heal_one_way(what.from, what.to); },
      [&](const faults::Partition& what) { reconnect(what.group); },
      [&](const faults::ClockDrift& what) { skew_clock(what.node, 0); },
      [&](const faults::ClockJump& what) { jump_clock(what.node, -what.by); },
      [&](const faults::SlowDisk& what) { slow_disk(what.node, options_.disk_latency); },
      [](const auto& /*of_a_message*/) {}};
  std::visit(cases, fault.what);
}

}  // namespace octet::sim
