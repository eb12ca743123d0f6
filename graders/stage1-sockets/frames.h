#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Frames made without the solution's encoder. Otherwise a wrong encoder and a wrong decoder could
/// agree with each other.
namespace octet::sockets::grader {

inline constexpr std::size_t megabyte = 1 << 20;

/// The four bytes of a length, without a payload. It knows only the lengths that tests use: all
/// below 256, and a few others.
std::string header(std::uint32_t length);

/// Its payload must have such a length.
std::string frame(std::string_view payload);

/// A frame whose content shows its number and the position of each part.
std::string numbered_frame(std::size_t number, std::size_t payload_size);

/// The frames 0, 1, ..., `count` - 1, one after the other.
std::string numbered_frames(std::size_t count, std::size_t payload_size);

}  // namespace octet::sockets::grader
