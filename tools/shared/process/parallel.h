#pragma once

#include <cstddef>
#include <functional>

namespace octet::lab {

/// Calls work(0), ..., work(count - 1) using `per_core` threads per core. If any call throws, one
/// of the exceptions propagates after all threads have finished.
void parallel_for(std::size_t count, const std::function<void(std::size_t)>& work,
                  unsigned per_core = 1);

}  // namespace octet::lab
