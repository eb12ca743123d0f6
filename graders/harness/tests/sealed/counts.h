#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace octet::sample {

struct Counts {
  std::uint64_t calls = 0;
  std::vector<std::string> words = {};
  bool operator==(const Counts&) const = default;
};

}  // namespace octet::sample
