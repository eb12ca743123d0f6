#pragma once

#include <cstdint>
#include <string>
#include <string_view>

/// Fill patterns for uninitialized and freed memory, neither of which is a valid pointer.
namespace octet::grading::poison {

/// This matches the pattern with which Clang fills uninitialized local variables.
constexpr std::uint64_t uninitialized = 0xaaaa'aaaa'aaaa'aaaa;

/// Small enough to be a legal string length, so that copying a freed string will reach the check in
/// operator new.
constexpr std::uint64_t freed = 0x1d1d'1d1d'1d1d'1d1d;

/// Looks for a value in `text` that was read from memory filled with `pattern`. This can be a run
/// of escaped bytes, or a 32-bit or 64-bit number to which a small amount may have been added.
/// Returns a phrase such as "the number 2863311531", or "" if there is no such value.
std::string find_in(std::string_view text, std::uint64_t pattern);

}  // namespace octet::grading::poison
