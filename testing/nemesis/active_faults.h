#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "runtime/sim/world.h"

namespace octet::grading {

/// Tracks the faults that are currently in effect. Numbering them per turn ensures that later
/// faults keep their numbers when shrinking removes one.
class ActiveFaults {
 public:
  struct Entry {
    sim::Fault fault;
    std::optional<NodeId> target;  // nullopt for background noise
    std::uint64_t last_turn = 0;
  };

  explicit ActiveFaults(sim::World& world) : world_(world) {}

  void begin_turn(std::uint64_t turn);

  /// Injects a fault lasting `turns` turns (0 for an instant), or returns false if shrinking has
  /// removed it.
  bool inject(const sim::faults::Any& what, std::optional<NodeId> target, std::uint64_t turns);

  /// Replays old messages just ahead of a new one that is being sent, which we call an "echo". Does
  /// nothing if this turn's quota of echoes is used up or stop_echoes() was called in this turn.
  void echo(const sim::faults::Replay& old);
  void stop_echoes() { echoes_left_ = 0; }

  /// Revokes the matching faults and returns the nodes that are recovering from a partition or
  /// crash.
  std::vector<NodeId> end_if(const std::function<bool(const Entry&)>& is_over);

  bool is_target(NodeId id) const;
  std::size_t count_without_noise() const;
  std::uint64_t last_number() const { return last_number_; }

  /// Returns the time by which all messages and writes delayed by revoked faults will have
  /// completed.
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
