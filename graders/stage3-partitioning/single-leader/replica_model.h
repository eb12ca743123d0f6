#pragma once

#include <map>
#include <optional>
#include <ostream>
#include <span>
#include <string>

#include "runtime/describe.h"
#include "stage3-partitioning/api/single_leader.h"

/// Computes the expected values for a log and formats entries for failure messages.
namespace octet::single_leader::grader {

using Values = std::map<std::string, std::string>;

/// Applies the entry's write, if it has one.
void apply(const Entry& entry, Values& values);
/// Returns the values that result from applying the whole log.
Values replay(std::span<const Entry> log);
std::optional<std::string> value_of(const Values& values, const std::string& key);

/// Returns the length of the common prefix of two logs.
std::size_t common_length(std::span<const Entry> one, std::span<const Entry> other);

/// Returns true if the log contains the token's entry.
bool has(std::span<const Entry> log, Token place);

inline std::uint64_t number(Epoch epoch) {
  return static_cast<std::uint64_t>(epoch);
}
inline std::uint64_t number(Index index) {
  return static_cast<std::uint64_t>(index);
}

inline Description name(NodeId id) {
  return describe("replica {}", id);
}

/// Formats a write as `put "x" = "1"` or `add 3 to "counter"`.
Description to_string(const Write& write);

/// Formats an entry as `[put "x" = "1"] of epoch 3 at index 7`.
Description to_string(const Entry& entry, Index index);

/// Formats a token as `the token of index 7, epoch 3`.
std::string to_string(Token token);

/// Quotes and abbreviates a value, or returns `no value`.
Description to_string(const std::optional<std::string>& value);

}  // namespace octet::single_leader::grader

namespace octet::single_leader {

/// GoogleTest finds this printer by argument-dependent lookup. It is static to avoid clashing with
/// a solution's own.
[[maybe_unused]] static void PrintTo(Role role, std::ostream* out) {
  *out << (role == Role::leader ? "leader" : "follower");
}

}  // namespace octet::single_leader
