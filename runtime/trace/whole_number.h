#pragma once

#include <cmath>
#include <cstdint>
#include <optional>

namespace octet::trace {

/// Returns the value of a JSON number that is whole and not negative. Tools that go through
/// floating point write 7 as 7.0, which we accept as long as it can't have been rounded.
template <class Json>
std::optional<std::uint64_t> whole_number(const Json& value) {
  if (value.is_number_unsigned()) return value.template get<std::uint64_t>();
  if (!value.is_number_float()) return std::nullopt;

  constexpr double max_exact = 0x1p53;
  const auto number = value.template get<double>();
  if (number < 0 || number >= max_exact || std::trunc(number) != number) return std::nullopt;
  return static_cast<std::uint64_t>(number);
}

}  // namespace octet::trace
