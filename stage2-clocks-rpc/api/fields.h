#pragma once

#include <cstddef>
#include <cstdint>

#include "runtime/operators.h"

/// Fields: a format for messages that other versions of a program can read, after Protocol Buffers.
///
///     message = field field ... end
///     field   = key content                key = tag * 4 + kind, as a varint
///     end     = the byte 00
///
///     kind 0  number   a varint
///     kind 1  bytes    a varint with their length, then the bytes: text, data or another message
///     kind 2  numbers  a varint with their count, then that many varints
///     kind 3  blocks   a varint with their count, then that many times a length and bytes
///
/// A *varint* is a number of up to 64 bits, with seven bits in each byte and the lowest bits first.
/// Every byte except the last has its highest bit set. 300 is AC 02. A signed number n is written
/// as the number 2n, or as -2n - 1 when n is negative (zigzag): 0, -1, 1, -2 become 0, 1, 2, 3.
///
/// Equal messages have equal bytes. Three rules ensure that. Tags increase, so each tag occurs at
/// most once. A varint is as short as possible. A field that was written is present, even when it
/// is 0 or empty. Bytes that break one of these rules are malformed.
namespace octet::fields {

using operators::operator==, operators::operator<<;

/// Field number from 1 to max_tag, whose meaning never changes between versions.
using Tag = std::uint32_t;
inline constexpr Tag max_tag = (1 << 30) - 1;

enum class Kind { number = 0, bytes = 1, numbers = 2, blocks = 3 };

/// Nesting limit, as the maximum number of messages that can enclose another message.
inline constexpr int max_depth = 32;

}  // namespace octet::fields
