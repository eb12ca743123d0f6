#pragma once

#include <optional>
#include <vector>

#include "checker/transactions/accesses.h"

namespace octet::checker {

/// The state of a key after one write.
struct Version {
  std::optional<StepId> write = {};  // the empty state at the beginning has no write
  std::vector<StepId> readers = {};
  std::size_t next = 0;                // the version that directly follows; 0 if no read shows it
  std::optional<StepId> witness = {};  // the read that shows which version this one follows
};

/// Versions that directly follow each other, by their indexes.
struct Chain {
  std::size_t first = 0;
  std::size_t last = 0;
};

/// What the reads show about the order of a key's versions.
struct VersionOrder {
  std::vector<Version> versions;  // 0 is the empty state, and i + 1 comes from write i
  Chain known = {};               // begins with the empty state
  std::vector<Chain> open = {};   // these follow `known`, in an order that no read shows
};

struct Versions {
  std::vector<VersionOrder> keys;
  bool is_ambiguous = false;  // a key is left out, because a value that was read has two writers
};

/// Finds the write that each read has seen. An unknown transaction counts as committed if a read
/// has seen it, and as aborted otherwise. Returns an anomaly if no order of a key's versions
/// explains its reads.
std::optional<Isolation> infer_versions(const Transactions& history, Level level,
                                        const std::vector<Accesses>& keys, Versions& inferred);

}  // namespace octet::checker
