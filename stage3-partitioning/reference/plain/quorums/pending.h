#pragma once

#include <cstdint>
#include <string>

#include "quorum.h"
#include "versions.h"

namespace octet::store {

/// A request that this node coordinates, from the application's input to the response.
struct Pending {
  std::string key;
  bool is_write = false;
  Siblings copy = {};  // the replies that a read has merged, or the state that a write is sending
  Quorum quorum = {};
  std::uint32_t retries = 0;
  bool operator==(const Pending&) const = default;
};

}  // namespace octet::store
