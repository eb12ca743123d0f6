#include "fence.h"

namespace octet::locks {

bool Fence::admits(const std::string& lock, std::uint64_t token) {
  std::uint64_t& max_token = max_tokens_[lock];
  // Tokens start at 1. The current holder may use its token any number of times.
  if (token == 0 || token < max_token) return false;
  max_token = token;
  return true;
}

}  // namespace octet::locks
