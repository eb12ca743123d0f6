#include <array>
#include <chrono>
#include <set>
#include <string>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage6-mapreduce/topics/group_checker.h"
#include "testing/random.h"

/// These tests script a log of commands, while GroupChecker checks every event.
namespace octet::topics::grader {
namespace {

using namespace std::chrono_literals;

GRADED_TEST(Groups, EveryPartitionHasAnOwner, 2,
            "the partitions are divided evenly among the members as they join and leave" +
                cite("6d.10")) {
  for (const std::uint32_t partitions : {1, 5, 12, grading::large_count}) {
    GroupChecker group(partitions);
    std::set<std::string> members;
    for (const char* const name : {"ann", "bob", "cem", "dora", "eli", "fay"}) {
      members.insert(name);
      group.expect_balanced(members);
    }

    for (const char* const name : {"dora", "ann", "eli"}) {
      members.erase(name);
      group.run(Leave{name});
      group.expect_balanced(members);
    }

    const std::size_t generations = group.generation_count();
    group.run(Leave{"eli"});  // a duplicate
    group.expect_balanced(members);
    EXPECT_EQ(group.generation_count(), generations)
        << "the members have stayed the same, so they must keep their partitions" << cite("6d.10");
  }
}

GRADED_TEST(Groups, HandoversDoNotOverlap, 1,
            "a member is assigned a partition only after the previous owner has given it up" +
                cite("6d.10")) {
  GroupChecker group(/*partitions=*/4);
  group.expect_balanced({"ann", "bob"});
  group.run(Join{"cem"});
  group.keep_alive({"bob", "cem"}, /*seconds=*/5);  // ann is still busy with an old record
  for (const std::uint32_t partition : group.partitions_of("ann")) {
    group.commit("ann", partition, /*position=*/7);
  }
  group.expect_balanced({"ann", "bob", "cem"});
  group.run(Join{"bob"});  // bob has restarted
  group.run(Join{"bob"});
  group.expect_balanced({"ann", "bob", "cem"});
}

GRADED_TEST(
    Groups, SilentMembersLoseTheirPartitions, 1,
    "a member that stays silent or fails to rejoin loses its partitions after `session_timeout`" +
        cite("6d.11")) {
  GroupChecker group(/*partitions=*/5);
  group.expect_balanced({"ann", "bob", "cem"});

  // 1. Sessions last exactly 10 s and are renewed by heartbeats, but not by commits.
  group.heartbeat("cem");
  group.advance(10s - 1ns);
  for (const char* const name : {"ann", "bob", "cem"}) {
    group.commit(name, *group.partitions_of(name).begin(), /*position=*/3);  // accepted
  }
  group.heartbeat("cem");
  group.advance(1ns);
  group.run(Tick{});
  group.heartbeat("ann");  // ann's session has expired
  group.expect_balanced({"cem"});

  // 2. During a rebalance, cem keeps sending heartbeats but fails to rejoin.
  group.run(Join{"dora"});
  for (int second = 0; second < 20; ++second) {
    group.keep_alive({"dora"}, /*seconds=*/1);
    group.heartbeat("cem");
  }
  group.expect_balanced({"dora"});
  group.expect_balanced({"ann", "bob", "cem", "dora"});

  // 3. All sessions expire except eli's, since eli is waiting for an assignment.
  group.run(Join{"eli"});
  group.advance(15s);
  group.run(Tick{});
  group.expect_balanced({"eli"});

  // 4. Late heartbeats and commits must be rejected even without a preceding Tick.
  group.advance(10s);
  group.heartbeat("eli");
  group.expect_balanced({"eli"});
  group.advance(10s);
  group.commit("eli", /*partition=*/0, /*position=*/4);
}

GRADED_TEST(Groups, OldGenerationsCannotCommit, 1,
            "only a partition's owner can commit the position at which the next owner starts" +
                cite("6d.12")) {
  GroupChecker group(/*partitions=*/2);
  group.expect_balanced({"ann", "bob"});
  const std::uint32_t partition = *group.partitions_of("ann").begin();
  const Commit old{"ann", group.generation_of("ann"), partition, 43};

  group.commit("ann", partition, /*position=*/40);
  group.commit("bob", partition, /*position=*/50);
  group.commit("ann", partition, /*position=*/41);

  group.keep_alive({"bob"}, /*seconds=*/10);  // ann pauses until her session expires
  group.expect_balanced({"bob"});
  group.commit("bob", partition, /*position=*/60);
  group.commit("ann", partition, /*position=*/42);  // ann resumes with a stale generation
  group.expect_balanced({"ann", "bob"});

  group.run(old);
  group.run(Heartbeat{"ann", old.generation});
  group.commit("bob", /*partition=*/2, /*position=*/61);  // there is no such partition

  group.run(Join{"ann"});
  group.commit("ann", *group.partitions_of("ann").begin(),
               /*position=*/70);  // she has just given it up
  group.run(Leave{"ann"});
  group.expect_balanced({"bob"});

  group.commit("ann", partition, /*position=*/44);
  group.run(Commit{"zoe", group.generation_of("bob"), partition, 45});
  group.run(Leave{"bob"});  // the positions outlive the last member
  group.expect_balanced({"cem"});
}

/// Makes members randomly join, leave, pause, resume and commit.
void run_random_members(GroupChecker& group, grading::Random& random) {
  const std::array<std::string, 4> names = {"ann", "anna", "bob", "cem"};
  std::set<std::string> alive = {names.begin(), names.end()};
  group.keep_alive(alive, /*seconds=*/3);

  for (int i = 0; i < 100; ++i) {
    const std::string& name = names[random.below(names.size())];
    const std::uint64_t what = random.below(20);
    if (what < 3) group.run(Leave{name});
    if (what < 6) alive.erase(name);
    if (what > 12) alive.insert(name);

    const bool is_silent = i >= 60 && i < 63;  // two long silences evict every member
    group.advance(is_silent ? Duration(1000h) : Duration(random.below(1'500) * 1ms));
    group.keep_alive(is_silent ? std::set<std::string>() : alive, /*seconds=*/1);

    const auto partition = static_cast<std::uint32_t>(random.below(5));
    const std::uint64_t wrong_generation = group.generation_of(name) + (what % 2 == 0 ? 1 : -1);
    if (random.below(4) == 0) group.run(Commit{name, wrong_generation, partition, 1});

    // A third of the positions are 0, and many others exceed 32 bits.
    const std::uint64_t factor = random.below(3);
    group.commit(name, partition, factor * random.below(10'000'000'000));
    if (random.below(20) == 0) group.run(Join{name});  // the member has restarted
  }

  group.expect_balanced({names.begin(), names.end()});
}

GRADED_TEST(Groups, RandomMembers, 2,
            "no partition ever has two owners, and replaying the log produces the same events" +
                cite("6d.10", "6d.11", "6d.12")) {
  grading::expect_marks({"a group has many generations"});
  for (std::uint64_t run = 0; run < 30; ++run) {
    grading::Random random(grading::seed() + run, "members");
    GroupChecker group(std::array{5U, 2U, 4U, 11U}.at(run % 4),
                       std::array{10'000ms, 6'500ms, 15'000ms}.at(run % 3));
    run_random_members(group, random);
    group.expect_deterministic_replay();
    if (group.generation_count() > 6) grading::mark("a group has many generations");
  }
}

}  // namespace
}  // namespace octet::topics::grader
