#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace octet::store {

/// Identifies a writer of one key. Actors are chosen randomly so that an ID isn't reused, even
/// after a crash.
using Actor = std::uint64_t;

/// Uniquely identifies one write to a key, as a pair of the writer and a per-writer sequence
/// number.
struct Dot {
  Actor actor = 0;
  std::uint64_t number = 0;
  auto operator<=>(const Dot&) const = default;
};

/// Represents a set of dots by the highest sequence number of each actor. The set has no gaps,
/// because an actor always sends a new version together with its earlier ones.
struct VersionVector {
  std::map<Actor, std::uint64_t> up_to;

  bool covers(const Dot& dot) const;
  void merge(const VersionVector& other);
  bool operator==(const VersionVector&) const = default;
};

/// One value of a key, or a tombstone if `value` is nullopt.
struct Version {
  Dot dot;
  std::optional<std::string> value = {};
  bool operator==(const Version&) const = default;
};

/// The state of one key: the versions that haven't been replaced, and a vector of all the dots that
/// this copy has ever seen.
///
/// Invariant: a version that has been seen but is no longer held was replaced. Both write() and
/// merge() preserve this, and merge() relies on it.
class Siblings {
 public:
  /// Adds a version that replaces exactly the versions that `context` has seen. To avoid reusing a
  /// dot, this copy must have seen every version that `actor` has created.
  void write(Actor actor, std::optional<std::string> value, const VersionVector& context);

  /// Merges another copy into this one. The result doesn't depend on the order of merges or on
  /// repetitions.
  void merge(const Siblings& other);

  /// Returns the values in byte order, omitting deletions.
  std::vector<std::string> values() const;

  const VersionVector& seen() const { return seen_; }

  bool operator==(const Siblings&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(seen_, versions_);
  }

 private:
  bool holds(const Dot& dot) const;

  VersionVector seen_;
  std::vector<Version> versions_;  // sorted by dot
};

}  // namespace octet::store
