#include "tools/maintainer/selftest/incremental/shards.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"

namespace octet::selftest {
namespace {

Shard parse_shard(const std::string& line) {
  std::istringstream columns(line);
  Shard shard;
  columns >> shard.name >> shard.setup_minutes;
  for (std::string word; columns >> word;) shard.words.push_back(word);

  if (shard.words.empty()) {
    throw lab::Failure(
        fmt::format("{}: expected a name, minutes and tasks in \"{}\"", shards_file, line));
  }
  return shard;
}

bool selects(const Shard& shard, const Task& task) {
  return std::ranges::any_of(shard.words,
                             [&](const std::string& word) { return task.matches(word); });
}

}  // namespace

double Shard::predicted_minutes() const {
  constexpr double cores = 2;
  constexpr double seconds_per_minute = 60;

  double seconds = 0;
  for (const Task& task : tasks) seconds += task.is_serial ? task.cost : task.cost / cores;
  return setup_minutes + seconds / seconds_per_minute;
}

std::vector<Shard> divide_into_shards(const std::string& definitions,
                                      const std::vector<Task>& tasks) {
  std::vector<Shard> shards;
  for (const std::string& line : lab::lines_of(definitions)) {
    if (!line.empty() && !line.starts_with('#')) shards.push_back(parse_shard(line));
  }

  for (const Task& task : tasks) {
    const auto owner =
        std::ranges::find_if(shards, [&](const Shard& shard) { return selects(shard, task); });
    if (owner == shards.end()) {
      throw lab::Failure(
          fmt::format("the task {} belongs to no shard; add it to {}", task.name, shards_file));
    }
    owner->tasks.push_back(task);
  }
  return shards;
}

Shard find_shard(const lab::Project& project, const std::string& name,
                 const std::vector<Task>& tasks) {
  const std::vector<Shard> shards =
      divide_into_shards(read_file(project.root() / shards_file), tasks);

  const auto found = std::ranges::find(shards, name, &Shard::name);
  if (found == shards.end()) {
    throw lab::UsageError(
        fmt::format("there is no shard \"{}\"; {} lists them", name, shards_file));
  }
  return *found;
}

}  // namespace octet::selftest
