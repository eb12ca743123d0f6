#pragma once

#include <cstdint>

#include "runtime/minimize/minimize.h"

/// Runs the primary and its backup in the simulator with many faults.
namespace octet::examples {

/// Nodes 1 and 2 append twenty entries in ten seconds. At any time, the backup's log must contain
/// every entry that the primary counts as copied. A hasty backup violates that.
Experiment primary_backup_experiment(std::uint64_t seed, bool is_hasty);

/// The faults of these ten seconds, drawn from the seed: crashes, pauses, cut links, wrong clocks
/// and slow disks.
sim::Plan fault_schedule(std::uint64_t seed);

}  // namespace octet::examples
