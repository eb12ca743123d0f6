#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "runtime/sim/world.h"

namespace octet::grading {

/// The faults that the nemesis has injected and not yet ended. It numbers the faults of each turn
/// separately, so later faults keep their numbers when shrinking removes one.
class ActiveFaults {
 public:
  struct Entry {
    sim::Fault fault;
    std::optional<NodeId> target;  // none for noise
    std::uint64_t last_turn = 0;
  };

  explicit ActiveFaults(sim::World& world) : world_(world) {}

  void begin_turn(std::uint64_t turn);

  /// A fault of 0 turns ends at once. Returns false if shrinking has removed this fault.
  bool inject(const sim::faults::Any& what, std::optional<NodeId> target, std::uint64_t turns);

  /// Injects old messages while a handler sends a new one, which they overtake. A turn has only a
  /// few echoes, and none after stop_echoes().
  void echo(const sim::faults::Replay& old);
  void stop_echoes() { echoes_left_ = 0; }

  /// Returns the targets of the partitions and crashes that it has ended.
  std::vector<NodeId> end_if(const std::function<bool(const Entry&)>& is_over);

  bool is_target(NodeId id) const;
  std::size_t count_without_noise() const;
  std::uint64_t last_number() const { return last_number_; }

  /// When the last late message or slow write of the ended faults is done.
  Duration calm_at() const { return calm_at_; }

 private:
  sim::World& world_;
  std::vector<Entry> entries_;
  std::uint64_t turn_ = 0;
  std::uint64_t echoes_left_ = 0;
  std::uint64_t last_number_ = 0;
  Duration calm_at_{};
};

}  // namespace octet::grading
