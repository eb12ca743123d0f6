// Applies fault plans and records which faults occurred.

#include <algorithm>
#include <ranges>

#include "runtime/check.h"
#include "runtime/sim/world.h"

namespace octet::sim {
namespace {

template <class... Cases>
struct Overloaded : Cases... {
  using Cases::operator()...;
};
template <class... Cases>
Overloaded(Cases...) -> Overloaded<Cases...>;

/// Returns the affected node, for faults that target a single node.
std::optional<NodeId> target_of(const Fault& fault) {
  const auto target = [](const auto& what) -> std::optional<NodeId> {
    if constexpr (requires { what.node; }) return what.node;
    return std::nullopt;
  };
  return std::visit(target, fault.what);
}

bool cuts(const Fault& fault, NodeId from, NodeId to) {
  const auto* const partition = std::get_if<faults::Partition>(&fault.what);
  if (partition == nullptr) return false;
  const auto is_inside = [&](NodeId id) { return std::ranges::contains(partition->group, id); };
  const auto is_outside = [&](NodeId id) {
    return partition->others ? std::ranges::contains(*partition->others, id) : !is_inside(id);
  };
  return (is_inside(from) && is_outside(to)) ||
         (!partition->is_one_way && is_inside(to) && is_outside(from));
}

std::vector<std::pair<NodeId, NodeId>> links_cut_by(const Fault& fault,
                                                    const std::vector<NodeId>& nodes) {
  std::vector<std::pair<NodeId, NodeId>> links;
  for (const NodeId from : nodes) {
    for (const NodeId to : nodes) {
      if (cuts(fault, from, to)) links.emplace_back(from, to);
    }
  }
  return links;
}

}  // namespace

World& World::apply(const Plan& plan) {
  for (const Fault& fault : plan) {
    if (fault.message() != nullptr) {
      network_.script(fault);
    } else if (fault.number != 0) {
      planned_.insert(fault.number);
    } else {
      at(fault.at, [this, fault] { begin(fault); });
      if (fault.until > fault.at) at(fault.until, [this, fault] { end(fault); });
    }
  }
  return *this;
}

bool World::inject(Fault fault) {
  OCTET_CHECK(fault.number != 0, "an injected fault needs a nonzero number");
  if (options_.injects_only_planned && !planned_.contains(fault.number)) return false;
  if (!violation_.empty()) return false;

  fault.at = now_;
  fault.until = Duration::min();
  begin(fault);
  return true;
}

World& World::revoke(std::uint64_t number) {
  const auto fault = std::ranges::find(begun_, number, &Fault::number);
  OCTET_CHECK(fault != begun_.end(), "only an injected fault can be revoked");
  if (!violation_.empty()) return *this;
  end(*fault);
  fault->until = now_;
  return *this;
}

void World::replay(const faults::Replay& fault) {
  for (const Sent& old : fault.messages) {
    trace_.duplicate({old.from, fault.node, old.bytes}, old.id);
    queue_.add(now_, {.what = Pending::What::message,
                      .from = old.from,
                      .host = &host(fault.node),
                      .id = old.id,
                      .bytes = old.bytes});
  }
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
  lasting_.push_back(fault);
  for (const auto& [from, to] : links_cut_by(fault, ids())) cut_one_way(from, to);

  const Overloaded cases{
      [&](const faults::Crash& what) { crash(what.node); },
      [&](const faults::CrashInHandler& what) {
        crash_after_effects(what.node, static_cast<std::size_t>(what.effects));
      },
      [&](const faults::CrashBeforeWrite& what) { host(what.node).crashes_before_write = true; },
      [&](const faults::Pause& what) { pause(what.node); },
      [&](const faults::Replay& what) { replay(what); },
      [&](const faults::ClockDrift& what) { skew_clock(what.node, what.parts_per_million); },
      [&](const faults::ClockJump& what) { jump_clock(what.node, what.by); },
      [&](const faults::SlowDisk& what) { slow_disk(what.node, what.latency); },
      [](const auto& /*of_the_network*/) {}};
  std::visit(cases, fault.what);
}

void World::end(const Fault& fault) {
  if (const auto target = target_of(fault); target && !has_host(*target)) return;

  std::erase(lasting_, fault);
  for (const auto& link : links_cut_by(fault, ids())) {
    const auto still_cuts = [&](const Fault& other) {
      return cuts(other, link.first, link.second);
    };
    if (std::ranges::none_of(lasting_, still_cuts)) heal_one_way(link.first, link.second);
  }

  // When faults of the same kind overlap, the node reverts to the newest one that is still active.
  const auto lasting = [&]<class What>(const What& like) -> const What* {
    for (const Fault& other : std::views::reverse(lasting_)) {
      const What* const what = std::get_if<What>(&other.what);
      if (what != nullptr && what->node == like.node) return what;
    }
    return nullptr;
  };
  const auto end_crash = [&](NodeId id) {
    if (!lasting(faults::Crash{id})) restart(id);
  };

  const Overloaded cases{
      [&](const faults::Crash& what) { end_crash(what.node); },
      [&](const faults::CrashInHandler& what) {
        host(what.node).crash_after_effects.reset();  // in case no handler ran
        end_crash(what.node);
      },
      [&](const faults::CrashBeforeWrite& what) {
        host(what.node).crashes_before_write = false;
        end_crash(what.node);
      },
      [&](const faults::Pause& what) {
        if (!lasting(what)) resume(what.node);
      },
      [&](const faults::ClockDrift& what) {
        skew_clock(what.node, lasting(what) ? lasting(what)->parts_per_million : 0);
      },
      [&](const faults::ClockJump& what) { jump_clock(what.node, -what.by); },
      [&](const faults::SlowDisk& what) {
        slow_disk(what.node, lasting(what) ? lasting(what)->latency : options_.disk_latency);
      },
      [](const auto& /*of_the_network*/) {}};
  std::visit(cases, fault.what);
}

}  // namespace octet::sim
