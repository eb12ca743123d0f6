#pragma once

#include <bitset>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "runtime/description.h"
#include "stage3-partitioning/api/multi_leader.h"

namespace octet::multi_leader::grader {

/// All writes of a run. A View tells which of them it shows: no two Sets write the same value, and
/// the Adds to a counter are different powers of -2, so each sum comes from only one set of them.
class Writes {
 public:
  static constexpr std::size_t max_writes = 1024;
  using Number = std::size_t;
  using Numbers = std::bitset<max_writes>;

  /// Makes a new write for a leader that has shown the writes in `shown`.
  Number set(const std::string& key, NodeId at, const Numbers& shown);
  Number set(const std::string& key, const std::string& value, NodeId at, const Numbers& shown);
  Number add(const std::string& counter, NodeId at, const Numbers& shown);

  /// Does not decode the counter and the key with this name, because other writes change them.
  void ignore(const std::string& name) { ignored_.insert(name); }

  std::size_t size() const { return writes_.size(); }
  const Input& input(Number write) const { return writes_[write].input; }
  NodeId at(Number write) const { return writes_[write].at; }

  /// The writes that a view shows: Adds, and the Sets that have won. `violation` describes a value
  /// that no client wrote.
  struct Shown {
    Numbers writes;
    Description violation = {};
  };
  Shown shown_in(const View& view) const;

  /// Describes a write of `these` that a leader lacks if it shows `shown`, or returns "". A Set is
  /// not missing if a later or concurrent one has replaced it.
  Description missing(const Numbers& these, const Numbers& shown) const;

  /// Everything that the leader had shown when it took this write, and all causes of that.
  const Numbers& causes(Number write) const { return writes_[write].causes; }

  /// "\"x\" = \"5\" of leader 4".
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
  std::map<std::string, std::vector<Number>> adds_;  // of each counter
  std::set<std::string> ignored_;
};

}  // namespace octet::multi_leader::grader
