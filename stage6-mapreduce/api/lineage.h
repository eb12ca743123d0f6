#pragma once

#include <compare>
#include <cstdint>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 6c: a driver that derives datasets from other datasets and recomputes lost partitions
/// (Zaharia et al. 2012). The numbers in parentheses refer to the rules of lesson 6c.
///
/// The driver is a node that sends no messages. It decides what to compute and where, while its
/// environment runs the executors and reports what happens to them.
namespace octet::lineage {

using operators::operator==, operators::operator<<;

using DatasetId = std::uint32_t;
using ExecutorId = std::uint32_t;

/// How a dataset depends on another one.
struct Dependency {
  DatasetId parent = 0;
  /// In a wide dependency, each partition needs all partitions of the parent.
  bool is_wide = false;
  /// In a narrow dependency, partition p needs only the parent's partition `p - first`, if that
  /// exists. For example, the union of two datasets has two narrow dependencies.
  std::uint32_t first = 0;
  bool operator==(const Dependency&) const = default;
};

struct Partition {
  DatasetId dataset = 0;
  std::uint32_t number = 0;  // from 0
  auto operator<=>(const Partition&) const = default;
};

/// Declares a dataset, whose parents have already been declared and have lower IDs. The same parent
/// can be listed several times.
struct Declare {
  DatasetId dataset = 0;
  std::uint32_t partitions = 1;
  std::vector<Dependency> parents = {};  // empty if the dataset is read from files
  /// Whether partitions are also written to storage that survives all executors (6c.4).
  bool is_checkpointed = false;
  /// Whether recomputing a partition produces different contents each time (6c.7).
  bool is_nondeterministic = false;
  bool operator==(const Declare&) const = default;
};
/// The program requests this dataset, and waits for the Collected response before requesting the
/// same dataset again.
struct Collect {
  DatasetId dataset = 0;
  bool operator==(const Collect&) const = default;
};

/// Reports that an executor has started, without any partitions.
struct Joined {
  ExecutorId executor = 0;
};
/// Reports the loss of an executor with all its partitions and attempts, although the executor can
/// rejoin later.
struct Lost {
  ExecutorId executor = 0;
};

/// Reports that the attempt succeeded, leaving the partition in the executor's memory.
struct Computed {
  std::uint64_t attempt = 0;
};
/// The attempt has failed because the latest copy of `input` was not available when it was needed.
/// Older copies might still exist, but rule 6c.7 assumes that an executor reports Missing instead
/// of reading a copy that has been replaced.
struct Missing {
  std::uint64_t attempt = 0;
  Partition input;
};
using Input = std::variant<Declare, Collect, Joined, Lost, Computed, Missing>;

/// Asks an executor to compute a partition. The executor fetches the inputs itself, from any
/// executor or from checkpoint storage, and works through its requests one at a time.
///
/// If several attempts have produced a copy of an input, the executor reads the one from the
/// attempt that the driver issued last. It never reads a replaced copy, even if the replacement is
/// lost. Rule 6c.7 relies on this assumption, because the driver cannot tell which copy was read.
struct Compute {
  std::uint64_t attempt = 0;  // unique for each attempt
  Partition what;
  ExecutorId executor = 0;
};
/// All partitions of the dataset can be read now.
struct Collected {
  DatasetId dataset = 0;
};
using Output = std::variant<Compute, Collected>;

/// The graders do not inspect the driver's state.
struct View {};

}  // namespace octet::lineage
