#pragma once

#include <string>
#include <vector>

#include "tools/maintainer/selftest/incremental/tasks.h"

namespace octet::selftest {

/// A share of the complete test run, which one job of the nightly workflow runs from scratch.
struct Shard {
  std::string name;
  double setup_minutes = 0;             // for installing packages and building
  std::vector<std::string> words = {};  // select its tasks, as in Task::matches()
  std::vector<Task> tasks = {};

  /// How long the shard should take on two cores, judging by its setup and its tasks' costs.
  double predicted_minutes() const;
};

/// The file that defines the shards, relative to the root of the tree.
constexpr const char* shards_file = ".ci/shards.txt";

/// Parses `definitions`, the text of that file, and gives each task to the first shard that matches
/// it. Throws lab::Failure if a line is malformed or if a task belongs to no shard.
std::vector<Shard> divide_into_shards(const std::string& definitions,
                                      const std::vector<Task>& tasks);

/// Returns the project's shard of this name, with its share of `tasks`. Throws lab::UsageError if
/// there is no such shard.
Shard find_shard(const lab::Project& project, const std::string& name,
                 const std::vector<Task>& tasks);

}  // namespace octet::selftest
