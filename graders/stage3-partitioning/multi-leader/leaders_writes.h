#pragma once

#include <bitset>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "runtime/violation.h"
#include "stage3-partitioning/api/multi_leader.h"

namespace octet::multi_leader::grader {

/// Generates and records writes such that a View reveals which were applied. Sets use unique
/// values, and the Adds to a counter use distinct powers of -2, which gives every subset a
/// different sum.
class Writes {
 public:
  static constexpr std::size_t max_writes = 1024;
  using Number = std::size_t;
  using Numbers = std::bitset<max_writes>;

  /// Creates a write for leader `at`, which has seen the writes in `shown`.
  Number set(const std::string& key, NodeId at, const Numbers& shown);
  Number set(const std::string& key, const std::string& value, NodeId at, const Numbers& shown);
  Number add(const std::string& counter, NodeId at, const Numbers& shown);

  /// Stops checking the key and the counter with this name, allowing untracked writes to them.
  void ignore(const std::string& name) { ignored_.insert(name); }

  std::size_t size() const { return writes_.size(); }
  const Input& input(Number write) const { return writes_[write].input; }
  NodeId at(Number write) const { return writes_[write].at; }

  /// Adds and winning Sets that are visible in a view. If the view contains a value that no client
  /// wrote, `violation` describes it.
  struct Shown {
    Numbers writes;
    Violation violation = {};
  };
  Shown shown_in(const View& view) const;

  /// Describes a write in `these` that is absent from `shown`, or returns "". A Set doesn't count
  /// as missing if a later or concurrent Set has replaced it.
  Description missing(const Numbers& these, const Numbers& shown) const;

  /// Returns the transitive dependencies of a write, based on what its leader had exposed at the
  /// time.
  const Numbers& causes(Number write) const { return writes_[write].causes; }

  /// Describes a write, for example as `"x" = "5" of leader 4`.
  Description to_string(Number write) const;

 private:
  struct Write {
    NodeId at;
    Input input;
    Numbers causes = {};
    Numbers overwrites = {};  // Sets of the same key that it replaces
  };

  struct Key {
    std::map<std::string, Number> by_value;
    Numbers sets;
  };

  Number append(Write write, const Numbers& shown);
  Numbers shown_instead_of(Number write, const Numbers& shown) const;
  void decode(const std::string& counter, std::int64_t sum, Shown& shown) const;

  std::vector<Write> writes_;
  std::map<std::string, Key> keys_;
  std::map<std::string, std::vector<Number>> adds_;  // by counter
  std::set<std::string> ignored_;
};

}  // namespace octet::multi_leader::grader
