#pragma once

#include <map>
#include <string>
#include <vector>

#include "viewer/explain/explain.h"

namespace octet::explain {

/// Finds the events nearest to a failure, by Dijkstra's algorithm. Its sources are what the check
/// has looked at, and its edges lead backward along the dependencies of a step.
class Search {
 public:
  explicit Search(const Run& run) : run_(run) {}

  /// Adds a source. Any event stands for its step.
  void add(int distance, Finding finding);
  void add_fact(int distance, std::string text);
  void add_ending(int distance, NodeId node);

  /// Adds the last step before `end` that changed the node's value at `path`, and returns it.
  Number add_last_change(int distance, const States& states, NodeId node, const std::string& path,
                         Number end);

  /// Returns the nearest findings, except that a step yields to those of handlers not yet shown.
  std::vector<Finding> nearest(std::size_t count);

 private:
  struct Reached {
    int distance;
    Finding finding;
  };

  std::vector<Reached> explore(std::size_t count);
  void follow(Number step, int distance);
  void follow_overwritten(Number step, int distance);
  void follow_addressed(Number step, int distance);
  void follow_restart(Number step, int distance);
  void follow_faults(Number step, int distance);
  bool only_passes_on(const Finding& finding) const;

  const Run& run_;
  std::multimap<int, Finding> queue_;  // by distance, and then in the order of their addition
};

}  // namespace octet::explain
