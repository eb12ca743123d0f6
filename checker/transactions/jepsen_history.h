#pragma once

#include <string_view>

#include "checker/jepsen_entries.h"
#include "checker/transactions/transaction.h"

namespace octet::checker {

/// Parses a Jepsen history in Elle's format, with one entry (jepsen_entries.h) per call or return.
///
///     {:index 4, :process 1, :type :invoke, :f :txn, :value [[:append :x 3] [:r :x nil]]}
///     {"index":5, "process":1, "type":"ok", "value":[["append","x",3], ["r","x",[1,3]]]}
///     1  :invoke  :txn  [[:write :y 2] [:read :y nil]]
///
/// :type is invoke, ok (committed), fail (aborted) or info (unknown). If the return is missing, the
/// outcome is unknown; if the call is missing, we place it after the process's previous return.
/// Among several open calls of a process, a return matches the first with the same steps. When both
/// list steps, only the results of reads may differ.
///
/// Transactions are numbered by the :index of their first map, or else by that map's zero-based
/// position. We ignore other fields, the :nemesis process, and :f :init without data.
///
/// Keys are scalars or lists of scalars, and 1, 1N and 1.0 are equivalent. However, a key can't
/// appear both quoted and unquoted, as with 1 and "1", or :x and "x".
///
/// Throws ParseError, with a line number, if the input is malformed or its entries are out of order
/// within `scope`.
Transactions read_transactions(std::string_view text,
                               Chronology::Scope scope = Chronology::Scope::all_processes);

/// Returns true if the first client operation in the input is a transaction.
bool has_transactions(std::string_view text);

}  // namespace octet::checker
