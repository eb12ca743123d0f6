#pragma once

#include <string>

#include "stage3-partitioning/api/store.h"
#include "versions.h"

/// The messages between the nodes of the store. These are a proposal, and only a beginning. An
/// answer has to say which request it answers: it may be delayed or duplicated, and its coordinator
/// may have crashed since.
namespace octet::store {

/// Asks the owner of `slot` for its copy of `key`.
struct ReadCopy {
  Slot slot{};
  std::string key;
};
struct ReadCopyReply {
  Slot slot{};
  Siblings copy;
};

/// Asks the owner of `slot` to merge this copy into its own, and to answer when that is on disk.
struct StoreCopy {
  Slot slot{};
  std::string key;
  Siblings copy;
};
struct StoreCopyReply {
  Slot slot{};
};

}  // namespace octet::store
