#include "tools/maintainer/selftest/incremental/shards.h"

#include <gtest/gtest.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <set>

#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"

namespace octet::selftest {
namespace {

const std::vector<Task>& all_tasks() {
  static const std::vector<Task> tasks = list_tasks(lab::Project(OCTET_ROOT));
  return tasks;
}

std::vector<Shard> our_shards() {
  return divide_into_shards(read_file(std::filesystem::path(OCTET_ROOT) / shards_file),
                            all_tasks());
}

TEST(Shards, TheFirstMatchWins) {
  const std::vector<Task> tasks = {{.name = "lint.stage4", .labels = {"stage4"}},
                                   {.name = "asan.4a", .labels = {"stage4"}}};
  const std::vector<Shard> shards =
      divide_into_shards("# a comment\n\nlint 5 lint.*\nraft 5 stage4\n", tasks);

  ASSERT_EQ(shards.size(), 2U);
  ASSERT_EQ(shards[0].tasks.size(), 1U);
  ASSERT_EQ(shards[1].tasks.size(), 1U);
  EXPECT_EQ(shards[0].tasks[0].name, "lint.stage4");
  EXPECT_EQ(shards[1].tasks[0].name, "asan.4a");
}

TEST(Shards, ATaskWithoutAShardIsAnError) {
  EXPECT_THROW(divide_into_shards("lint 5 lint.*\n", {{.name = "asan.4a"}}), lab::Failure);
}

TEST(Shards, ALineWithoutMinutesIsAnError) {
  EXPECT_THROW(divide_into_shards("raft stage4 stage5\n", {}), lab::Failure);
}

TEST(Shards, OnlyParallelTasksShareTheCores) {
  const Shard shard{.name = "raft",
                    .setup_minutes = 10,
                    .tasks = {{.name = "serial", .cost = 180, .is_serial = true},
                              {.name = "parallel", .cost = 120}}};
  EXPECT_DOUBLE_EQ(shard.predicted_minutes(), 10 + 3 + 1);
}

TEST(NightlyRun, HasEveryTaskExactlyOnce) {
  std::multiset<std::string> expected;
  for (const Task& task : all_tasks()) expected.insert(task.name);

  std::multiset<std::string> sharded;
  for (const Shard& shard : our_shards()) {
    // We look each shard up as --shard does, which also exposes a name that is used twice.
    const Shard found = find_shard(lab::Project(OCTET_ROOT), shard.name, all_tasks());
    EXPECT_FALSE(found.tasks.empty()) << shard.name;
    for (const Task& task : found.tasks) sharded.insert(task.name);
  }
  EXPECT_EQ(sharded, expected);
}

TEST(NightlyRun, HasOneJobForEachShard) {
  std::vector<std::string> names;
  for (const Shard& shard : our_shards()) names.push_back(shard.name);

  const YAML::Node workflow = YAML::LoadFile(OCTET_ROOT "/.github/workflows/nightly.yml");
  const YAML::Node jobs = workflow["jobs"]["shard"]["strategy"]["matrix"]["shard"];
  EXPECT_EQ(jobs.as<std::vector<std::string>>(), names);
}

TEST(NightlyRun, NoShardShouldTakeMoreThanAnHour) {
  for (const Shard& shard : our_shards()) {
    EXPECT_LE(shard.predicted_minutes(), 60) << "move some tasks out of " << shard.name;
  }
}

}  // namespace
}  // namespace octet::selftest
