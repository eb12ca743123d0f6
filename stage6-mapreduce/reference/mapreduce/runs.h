#pragma once

#include <queue>
#include <string>
#include <string_view>
#include <vector>

#include "stage6-mapreduce/api/mapreduce.h"

/// A run is a string of pairs in the order of their keys. A map task writes one whenever its memory
/// is full, and a reduce task merges the runs of all map tasks.
namespace octet::mapreduce {

struct Pair {
  std::string_view key;
  std::string_view value;
};

/// Adds a pair at the end of a run.
void append(const Pair& pair, std::string& run);

/// Returns the pairs of many runs in the order of their keys. It looks only at the next pair of
/// each run, and copies none.
class Merge {
 public:
  /// The memory of the runs must live longer than this object and its pairs.
  explicit Merge(const std::vector<std::string_view>& runs);

  bool is_empty() const { return heap_.empty(); }
  const Pair& front() const { return heap_.top().first; }
  Pair pop();

 private:
  /// What is left of a run.
  struct Cursor {
    Pair first;
    std::string_view others;
    bool operator<(const Cursor& other) const { return first.key > other.first.key; }
  };

  void add(std::string_view run);

  std::priority_queue<Cursor> heap_;  // the one with the smallest key is on top
};

/// Calls `function` once for each key, with all its values.
void reduce_all(Merge& pairs, const Reduce& function, const Emit& emit);

}  // namespace octet::mapreduce
