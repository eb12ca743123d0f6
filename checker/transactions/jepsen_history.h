#pragma once

#include <string_view>

#include "checker/transactions/transaction.h"

namespace octet::checker {

/// Reads transactions as Jepsen writes them for Elle: a map for each call and each return, in
/// their order. The maps are in EDN or JSON, and may be in brackets. The lines of Jepsen's
/// history.txt work, too.
///
///     {:index 4, :process 1, :type :invoke, :f :txn, :value [[:append :x 3] [:r :x nil]]}
///     {"index":5, "process":1, "type":"ok", "value":[["append","x",3], ["r","x",[1,3]]]}
///     1  :invoke  :txn  [[:write :y 2] [:read :y nil]]
///
/// :type is invoke, ok (committed), fail (aborted) or info (unknown). A call without a return is
/// unknown. A return without a call was called after the previous return of its process. If a
/// process has several open calls, a return ends the first with the same steps. A transaction's
/// number is the :index of its first map, or else the number of maps before that one. Other fields,
/// the process :nemesis, and :f :init without data are ignored. If a call and its return both have
/// steps, only the results of the reads may differ.
///
/// A key is a value or a list of values. Spelling does not matter: 1, 1N and 1.0 are equal. The
/// keys 1 and "1", or :x and "x", must not both occur.
///
/// Throws ParseError with a sentence that names the line.
Transactions read_transactions(std::string_view text);

/// Whether the first operation of a client in the text is a transaction.
bool has_transactions(std::string_view text);

}  // namespace octet::checker
