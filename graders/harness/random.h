#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "runtime/random.h"

namespace octet::grading {

using octet::Random;

template <class Value>
void shuffle(std::vector<Value>& values, Random& random) {
  for (std::size_t left = values.size(); left > 1; --left) {
    std::swap(values[left - 1], values[random.below(left)]);
  }
}

}  // namespace octet::grading
