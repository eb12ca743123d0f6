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
  std::vector<Read> reads;  // at most one of each committed transaction, and none of the others
  std::vector<Write> writes;
};

/// Sorts the steps into `keys`, which then refer to `history`. Returns an anomaly if a transaction
/// contradicts itself (Cerone and Gotsman 2016, the axiom INT).
std::optional<Isolation> collect_accesses(const Transactions& history, std::vector<Accesses>& keys);

/// Whether `list` begins with `prefix`.
bool starts_with(Values list, Values prefix);

}  // namespace octet::checker
