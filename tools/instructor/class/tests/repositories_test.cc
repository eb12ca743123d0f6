#include "tools/instructor/class/submissions/repositories.h"

#include <gtest/gtest.h>

#include "tools/instructor/class/tests/fixture.h"

namespace octet::classroom {
namespace {

/// Reads every commit that can count, starting with the oldest.
std::vector<Attempt> fetch(const Fixture& fixture, const char* remote) {
  const fs::path mirror = fixture.path("mirror");
  const Snapshot snapshot = take_snapshot(fixture.path(remote), mirror, {}, {});

  std::vector<Attempt> attempts;
  for (const Commit& commit : read_history(mirror, {snapshot}, fixture.stage()).commits)
    attempts.push_back(read_commit(mirror, commit.hash, fixture.stage()));
  return attempts;
}

/// Runs `commands` in a repository that has the starter, and returns the distinct solutions.
std::set<std::string> solutions_after(const std::string& commands) {
  const Fixture fixture;
  const std::string script = R"(
    set -e; git init -q -b main "$0"; cd "$0"; git config user.name ann; git config user.email a@b
    save() { mkdir -p "${2%/*}"; echo -n "$1" >"$2"; git add .; git commit -q -m work; }
    code=stage1-x/starter/echo/codec.cc; save starter $code; )";
  fixture.run("ann", script + commands);

  std::set<std::string> solutions;
  for (const Attempt& attempt : fetch(fixture, "ann"))
    solutions.insert(attempt.files.empty() ? attempt.problem : attempt.files.at(source));
  return solutions;
}

TEST(History, HasTheCommitsOfEveryBranch) {
  EXPECT_EQ(solutions_after("save one $code; git checkout -q -b idea; save two $code"),
            (std::set<std::string>{"starter", "one", "two"}));
}

TEST(History, HasWorkThatAMergeHasDiscarded) {
  EXPECT_EQ(solutions_after("git checkout -q -b idea; save one $code; git checkout -q main; "
                            "git merge -q -s ours -m merge idea; git branch -D idea"),
            (std::set<std::string>{"starter", "one"}));
}

TEST(History, CopesWithACommitThatDeletesEverything) {
  EXPECT_TRUE(
      solutions_after("save one $code; git rm -q -r .; git commit -q -m x").contains("one"));
}

TEST(History, OmitsOnlyCommitsToTheStartersOfOtherStages) {
  const Fixture fixture;
  write_with_folders(fixture.path("stage2-y/starter") / source, "");
  fixture.run("ann", R"(
    set -e; git init -q -b main "$0"; cd "$0"; git config user.name ann; git config user.email a@b
    for folder in stage2-y/starter/echo runtime/echo stage1-x/api/echo echo; do
      mkdir -p $folder; echo "int ${folder%%[-/]*};" >$folder/codec.cc; git add .; git commit -q -m x
    done)");

  const std::vector<Attempt> attempts = fetch(fixture, "ann");
  ASSERT_EQ(attempts.size(), 3U);
  EXPECT_EQ(attempts[2].files.at(source), "int echo;\n");
}

TEST(ReadClass, ARepositoryThatCannotBeReadIsNotEmpty) {
  const Fixture fixture;
  fixture.run("new.git", R"(git init -q --bare "$0")");
  EXPECT_TRUE(fetch(fixture, "new.git").empty());
  EXPECT_THROW(fetch(fixture, "typo.git"), ReadError);
}

TEST(ReadClass, ARepositoryWithBillionsOfFilesIsRefused) {
  const Fixture fixture;
  fixture.run("eve.git", R"(
    git init -q --bare "$0" && cd "$0" && object=$(git hash-object -w --stdin </dev/null) &&
    object=$(printf '100644 blob %s\tx.cc\n' $object | git mktree)
    for level in {1..10}; do
      object=$(printf "040000 tree $object\t%s\n" {0..9} | git mktree)
    done
    git update-ref HEAD $(git -c user.name=eve -c user.email=a@b commit-tree -m bomb $object))");
  EXPECT_EQ(fetch(fixture, "eve.git").at(0).problem, "unpacks to too many files or too much data");
}

}  // namespace
}  // namespace octet::classroom
