#pragma once

#include <map>
#include <optional>
#include <ostream>
#include <span>
#include <string>

#include "runtime/describe.h"
#include "stage3-partitioning/api/single_leader.h"

/// Logs as the tests see them: which values follow from one, and how failure messages show it.
namespace octet::single_leader::grader {

using Values = std::map<std::string, std::string>;

void apply(const Entry& entry, Values& values);
Values replay(std::span<const Entry> log);
std::optional<std::string> value_of(const Values& values, const std::string& key);

/// The number of entries that two logs share at their beginning.
std::size_t common_length(std::span<const Entry> one, std::span<const Entry> other);

/// Whether the log has an entry of this epoch at this index.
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

/// "put x = 1", "add 3 to counter".
Description to_string(const Write& write);

/// "put x = 1 of epoch 3 at index 7".
Description to_string(const Entry& entry, Index index);

/// "index 7 of epoch 3".
std::string to_string(Token token);

Description to_string(const std::optional<std::string>& value);

}  // namespace octet::single_leader::grader

namespace octet::single_leader {

/// GoogleTest looks beside a type for the function that prints it. This one is static, because a
/// solution may have one of the same name.
[[maybe_unused]] static void PrintTo(Role role, std::ostream* out) {
  *out << (role == Role::leader ? "leader" : "follower");
}

}  // namespace octet::single_leader
