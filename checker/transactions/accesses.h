#pragma once

#include <optional>
#include <vector>

#include "checker/transactions/isolation.h"

namespace octet::checker {

/// What the transactions do with one key, in the order of the history.
struct Accesses {
  struct Read {
    StepId step_id;
    Values values;  // what other transactions wrote: a list without the reader's own appends
  };
  struct Write {
    StepId step_id;
    std::uint64_t value = 0;
    bool is_last = true;  // of its transaction on this key
  };
  bool is_list = false;
  std::vector<Read> reads;  // of committed transactions; one of each, if reads are repeatable
  std::vector<Write> writes;
};

/// Sorts the steps into `keys`, which then refer to `history`. Returns an anomaly if a transaction
/// contradicts itself (Cerone and Gotsman 2016, the axiom INT).
std::optional<Isolation> collect_accesses(const Transactions& history, Level level,
                                          std::vector<Accesses>& keys);

/// Whether `list` begins with `prefix`.
bool starts_with(Values list, Values prefix);

}  // namespace octet::checker
