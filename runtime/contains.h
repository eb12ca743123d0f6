#pragma once

#include <algorithm>
#include <functional>
#include <ranges>

namespace octet {

/// Whether some element of `range` equals `value`, after `projection` has been applied to it. This
/// is C++23's std::ranges::contains. Takes linear time.
///
///     contains(voters, id)
///     contains(parts, "4a", &Part::id)
template <std::ranges::input_range Range, class Value, class Projection = std::identity>
bool contains(Range&& range, const Value& value, Projection projection = {}) {
  return std::ranges::find(range, value, projection) != std::ranges::end(range);
}

}  // namespace octet
