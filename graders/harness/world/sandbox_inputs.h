#pragma once

#include <cstdint>

namespace octet::grading {

/// Number of inputs that each node has in a model called "sandbox" (models.h). A game offers them
/// one at a time, and nobody clicks a button this often.
inline constexpr std::uint64_t sandbox_inputs = 1'000;

}  // namespace octet::grading
