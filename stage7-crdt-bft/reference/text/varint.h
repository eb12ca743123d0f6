#pragma once

#include <cstdint>
#include <string_view>

#include "runtime/codec/bytes.h"

/// Numbers that take one byte if they are small, as in part 2b. The functions that read remove what
/// they have read, and throw DecodeError if nothing is left.
namespace octet::crdt {

void write_varint(std::uint64_t number, Bytes& out);
std::uint64_t read_varint(std::string_view& in);

/// A number that is close to another one.
void write_delta(std::uint64_t number, std::uint64_t other, Bytes& out);
std::uint64_t read_delta(std::uint64_t other, std::string_view& in);

}  // namespace octet::crdt
