#pragma once

#include <cstdint>

#include "checker/transactions/isolation.h"

namespace octet::checker {

struct Workload {
  Level level = Level::strict_serializable;  // that the database keeps, unless it has faults
  Step::Kind writes = Step::Kind::append;
  std::size_t transaction_count = 6;
  std::size_t client_count = 4;
  std::size_t key_count = 2;
  std::size_t max_steps = 4;
  std::uint64_t value_count = 0;  // 0 gives each write of a key its own value
  std::size_t fault_percent = 0;  // how often the database breaks a rule
};

/// The history of random transactions on a database that keeps all its versions. Some outcomes are
/// aborted or unknown.
Transactions run_database(const Workload& workload, std::uint64_t seed);

}  // namespace octet::checker
