#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "runtime/random.h"

namespace octet::grading {

using octet::Random;

inline bool one_in(Random& random, std::uint64_t count) {
  return random.below(count) == 0;
}

template <class Value>
Value one_of(Random& random, const std::vector<Value>& values) {
  return values[random.below(values.size())];
}

template <class Value>
void shuffle(std::vector<Value>& values, Random& random) {
  for (std::size_t left = values.size(); left > 1; --left) {
    std::swap(values[left - 1], values[random.below(left)]);
  }
}

}  // namespace octet::grading
