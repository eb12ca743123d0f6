#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace octet::source {

struct RepeatedMove {
  std::size_t line = 0;
  std::string variable;

  auto operator<=>(const RepeatedMove&) const = default;
};

/// Finds the loops that call std::move() on the same variable in every iteration, which compilers
/// don't report. To avoid false alarms, we skip any loop that might end early or refill it.
/// clang-tidy finds them too, but it is optional and too slow to run with every failure.
std::vector<RepeatedMove> repeated_moves(std::string_view source);

}  // namespace octet::source
