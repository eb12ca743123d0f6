#pragma once

#include <cstddef>
#include <cstdint>

#include "runtime/model_checker/explore.h"
#include "testing/system/description.h"

namespace octet {

/// See model_checker::Model and model_checker::Bounds.
struct SearchOptions {
  /// How many random inputs we draw for each node, unless System::input() has listed some for it.
  std::size_t operations = 1;

  std::uint32_t max_crashes = 0;
  std::uint32_t max_duplicates = 0;
  std::uint32_t max_copies = 2;  // of one message in flight
  bool fires_timers = true;
  bool crashes_clients = false;  // unless there are no other nodes

  std::uint64_t max_states = model_checker::Bounds().max_states;
  std::size_t max_depth = model_checker::Bounds().max_depth;
  std::size_t max_choices = model_checker::Bounds().max_choices;
  bool may_be_cut_off = false;
  sim::Leniency allows = {};
};

namespace grading {

/// The system must outlive the model.
model_checker::Model model_of(const SystemDescription& system, const SearchOptions& options,
                              std::uint64_t seed);

model_checker::Bounds bounds_of(const SearchOptions& options);

}  // namespace grading
}  // namespace octet
