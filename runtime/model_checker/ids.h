#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "runtime/codec/bytes.h"

namespace octet::model_checker {

/// Handle to an interned value, which is much cheaper to compare and copy than the value itself.
using Id = std::uint32_t;
constexpr Id none = ~Id{0};

/// Maps each distinct byte string to an id, counting from 0 in order of first use.
class Interner {
 public:
  Id id_of(std::string_view bytes) {
    const auto known = ids_.find(bytes);
    if (known != ids_.end()) return known->second;
    const Id id = static_cast<Id>(all_.size());
    ids_.emplace(all_.emplace_back(bytes), id);  // a deque's elements never move
    return id;
  }
  const std::string& operator[](Id id) const { return all_[id]; }

 private:
  std::deque<std::string> all_;
  std::unordered_map<std::string_view, Id> ids_;
};

/// Interner for any value that can be encoded.
template <class Value>
class IdTable {
 public:
  template <class Same = Value>
  Id id_of(Same&& value) {
    const Id id = keys_.id_of(encode(value));
    if (id == values_.size()) values_.push_back(std::forward<Same>(value));
    return id;
  }
  const Value& operator[](Id id) const { return values_[id]; }

 private:
  Interner keys_;
  std::deque<Value> values_;
};

/// The finalizer of splitmix64 (Steele et al. 2014): spreads a number over all 64 bits.
constexpr std::uint64_t mixed(std::uint64_t value) {
  value = (value ^ (value >> 30)) * 0xbf58476d1ce4e5b9;
  value = (value ^ (value >> 27)) * 0x94d049bb133111eb;
  return value ^ (value >> 31);
}

/// 128-bit hash of a multiset of ids. Because we sum the elements' hashes, order doesn't matter and
/// adding or removing an element takes constant time.
struct Fingerprint {
  /// Equal ids of different kinds have different fingerprints.
  enum class Kind : std::uint8_t { host = 1, message, budgets, history };

  constexpr Fingerprint() = default;
  constexpr Fingerprint(Kind kind, Id id) {
    const std::uint64_t value = static_cast<std::uint64_t>(kind) << 32 | id;
    first = mixed(value * 0x9e3779b97f4a7c15);
    second = mixed(value * 0xd1342543de82ef95);
  }

  bool operator==(const Fingerprint&) const = default;

  Fingerprint& operator+=(const Fingerprint& other) {
    first += other.first;
    second += other.second;
    return *this;
  }
  Fingerprint& operator-=(const Fingerprint& other) {
    first -= other.first;
    second -= other.second;
    return *this;
  }

  std::uint64_t first = 0;
  std::uint64_t second = 0;
};

}  // namespace octet::model_checker
