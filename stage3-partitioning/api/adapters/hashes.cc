#include "stage3-partitioning/api/hashes.h"

#include <algorithm>
#include <cstdint>
#include <cstring>

namespace octet::placement {
namespace {

std::uint64_t always_0(std::string_view) {
  return 0;
}

std::uint64_t always_greatest(std::string_view) {
  return UINT64_MAX;
}

std::uint64_t four_values(std::string_view bytes) {
  return good_hash(bytes) << 62;
}

std::uint64_t low_byte(std::string_view bytes) {
  return good_hash(bytes) & 0xff;
}

std::uint64_t highest_bit(std::string_view bytes) {
  return good_hash(bytes) & (std::uint64_t{1} << 63);
}

std::uint64_t upper_half(std::string_view bytes) {
  return good_hash(bytes) & 0xffff'ffff'0000'0000;
}

std::uint64_t near_greatest(std::string_view bytes) {
  return UINT64_MAX - good_hash(bytes) % 16;
}

std::uint64_t length(std::string_view bytes) {
  return bytes.size();
}

std::uint64_t sum_of_bytes(std::string_view bytes) {
  std::uint64_t sum = 0;
  for (const char byte : bytes) sum += static_cast<unsigned char>(byte);
  return sum;
}

std::uint64_t first_bytes(std::string_view bytes) {
  std::uint64_t value = 0;
  std::memcpy(&value, bytes.data(), std::min(bytes.size(), sizeof(value)));
  return value;
}

constexpr std::string_view user = "user/";

std::uint64_t users_behind_all(std::string_view bytes) {
  return bytes.starts_with(user) ? UINT64_MAX : good_hash(bytes) >> 1;
}

std::uint64_t users_before_all(std::string_view bytes) {
  return bytes.starts_with(user) ? 0 : good_hash(bytes) | 1;
}

}  // namespace

Hash hash_of(HashKind kind) {
  switch (kind) {
    case HashKind::always_0:
      return always_0;
    case HashKind::always_greatest:
      return always_greatest;
    case HashKind::four_values:
      return four_values;
    case HashKind::low_byte:
      return low_byte;
    case HashKind::highest_bit:
      return highest_bit;
    case HashKind::upper_half:
      return upper_half;
    case HashKind::near_greatest:
      return near_greatest;
    case HashKind::length:
      return length;
    case HashKind::sum_of_bytes:
      return sum_of_bytes;
    case HashKind::first_bytes:
      return first_bytes;
    case HashKind::users_behind_all:
      return users_behind_all;
    case HashKind::users_before_all:
      return users_before_all;
    case HashKind::usual:
      break;
  }
  return good_hash;
}

}  // namespace octet::placement
