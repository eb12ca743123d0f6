#pragma once

#include <string>

#include "commit_messages.h"
#include "shards/values.h"

/// What a subtransaction does with the keys of one shard.
namespace octet::shards {

/// Whether it reads or writes the key.
bool uses(const Transaction& subtransaction, const std::string& key);

/// Whether one of the two writes a key that the other uses. Readers can share a lock.
bool are_in_conflict(const Transaction& one, const Transaction& other);

/// The result that it would have with these values.
Vote dry_run(const Transaction& subtransaction, const Values& values);

}  // namespace octet::shards
