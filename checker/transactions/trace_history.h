#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "checker/transactions/transaction.h"
#include "runtime/trace/trace.h"

/// The transactions in a run of part 5i (stage5-membership/api/shards.h). Each value of that store
/// must be a list such as "4,7,", which only appends have made.
namespace octet::checker {

/// The numbers of such a list. Any other text yields the number 0.
std::vector<std::uint64_t> list_of(std::string_view value);

/// Whether a client of the run has called a Transaction.
bool has_transactions(const trace::Trace& run);

/// All calls of the run, numbered from 1. An operation on one key is a transaction, too. Throws
/// ParseError, which names the event, if a call changes a value in another way than by appending.
Transactions transactions_of(const trace::Trace& run);

}  // namespace octet::checker
