#include "tools/instructor/class/submissions/repositories.h"

#include <gtest/gtest.h>

#include "tools/instructor/class/tests/fixture.h"

namespace octet::classroom {
namespace {

TEST(ReadRepositories, AListMayComeFromWindows) {
  const Fixture fixture;
  const std::string list = "# the class\r\nj\xc3\xb6rg x /srv/1.git \r\n\r\n";
  write_with_folders(fixture.path("utf8"), list);
  write_with_folders(fixture.path("marked"), "\xef\xbb\xbf" + list);
  fixture.run("", R"(cd "$0" && iconv -f UTF-8 -t UTF-16 utf8 >utf16)");
  for (const char* file : {"utf8", "marked", "utf16"}) {
    const std::vector<Repository> all = read_repositories(fixture.path(file));
    ASSERT_EQ(all.size(), 1u) << file;
    EXPECT_EQ(all[0].student, "j\xc3\xb6rg x");
    EXPECT_EQ(all[0].remote, "/srv/1.git");
  }
}

Attempt fetch(const Fixture& fixture, const char* remote, const std::string& day = "2999-01-01") {
  const plan::Timestamp due = plan::TimeZone::named("UTC")->read(day).value();
  const lab::StageFolder stage = fixture.stage();
  const fs::path mirror = fixture.path("mirror");
  const Snapshot snapshots[] = {take_snapshot(fixture.path(remote), mirror, {}, due)};
  return CommitReader(stage).last_before(due, mirror, snapshots);
}

TEST(ReadClass, ARepositoryIsTakenAsItWasAtTheDeadline) {
  const Fixture fixture;
  fixture.run("ann.git", R"(
    git init -q "$0" && cd "$0" && mkdir echo && git config user.name ann && git config user.email a@b
    for day in 1 2; do
      echo "// day $day" >echo/codec.cc && git add . &&
        GIT_AUTHOR_DATE="2026-10-0$day 12:00 +0000" git commit -q -m "day $day"
    done)");
  EXPECT_EQ(fetch(fixture, "ann.git", "2026-10-01 23:59:59").files.at(source), "// day 1\n");
  EXPECT_EQ(fetch(fixture, "ann.git", "2026-10-02").files.at(source), "// day 2\n");
  EXPECT_EQ(fetch(fixture, "ann.git", "2026-09-30 23:59:59").problem,
            "has no commit before the deadline");
}

TEST(ReadClass, WorkBesideTheDefaultBranchIsFound) {
  const Fixture fixture;
  fixture.run("ann.git", R"(
    git init -q -b master "$0" && cd "$0" && git config user.name ann && git config user.email a@b
    echo Ann >README.md && git add . && git commit -q -m first && git checkout -q --orphan work
    mkdir echo && echo "// mine" >echo/codec.cc && git add . && git commit -q -m work
    git checkout -q master)");
  const Attempt attempt = fetch(fixture, "ann.git");
  EXPECT_EQ(attempt.files.at(source), "// mine\n");
  EXPECT_HAS(attempt.remarks, "the branch work was graded");
}

TEST(ReadClass, AnOlderStarterDoesNotHideWorkOnAnotherBranch) {
  const Fixture fixture;
  fixture.run("ann.git", R"(
    git init -q -b master "$0" && cd "$0" && git config user.name ann && git config user.email a@b
    mkdir echo && echo "// older starter" >echo/codec.cc && git add . && git commit -q -m first
    git checkout -q -b work && echo "int mine;" >echo/codec.cc && git commit -q -am work
    git checkout -q master)");
  EXPECT_EQ(fetch(fixture, "ann.git").files.at(source), "int mine;\n");
}

TEST(ReadClass, AnOlderStarterDoesNotHideAReadErrorOnAnotherBranch) {
  const Fixture fixture;
  fixture.run("ann.git", R"(
    git init -q -b master "$0" && cd "$0" && git config user.name ann && git config user.email a@b
    mkdir echo && echo "// older starter" >echo/codec.cc && git add . && git commit -q -m first
    git checkout -q -b work && echo "int mine;" >echo/codec.cc && mkdir one two
    cp -r echo one && mv echo two && echo "int other;" >two/echo/codec.cc
    git add . && git commit -q -m work && git checkout -q master)");
  const Attempt attempt = fetch(fixture, "ann.git");
  EXPECT_FALSE(attempt.is_readable);
  EXPECT_HAS(attempt.problem, "contains several solutions");
}

TEST(ReadClass, ARepositoryThatCannotBeReadIsNotEmpty) {
  const Fixture fixture;
  fixture.run("all", R"(
    mkdir "$0" && cd "$0" && git init -q --bare -b master new.git && git init -q --bare bob.git &&
    git init -q -b main ann && mkdir ann/echo && echo "// mine" >ann/echo/codec.cc && cd ann &&
    git add . && git -c user.name=ann -c user.email=a@b commit -q -m work && git push -q ../bob.git main)");
  EXPECT_EQ(fetch(fixture, "all/bob.git").files.at(source), "// mine\n");
  EXPECT_EQ(fetch(fixture, "all/new.git").problem, "has no commit");
  EXPECT_THROW(fetch(fixture, "all/typo.git"), ReadError);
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
  EXPECT_EQ(fetch(fixture, "eve.git").problem, "unpacks to too many files or too much data");
}

/// Runs `commands` in a repository where Ann finished on day 2 and the instructor fixed the starter
/// on day 3, then fetches the work due on day 4.
Attempt after_the_deadline(const std::string& commands) {
  const Fixture fixture;
  const std::string script = R"(
    set -e; git init -q -b main "$0"; cd "$0"; mkdir echo
    git config user.name ann; git config user.email a@b
    on() { d="2026-10-0$1 12:00 +0000"; GIT_AUTHOR_DATE=$d GIT_COMMITTER_DATE=$d git "${@:2}"; }
    echo "// starter" >echo/codec.cc; git add .; on 1 commit -m release; git branch course
    echo "// mine" >echo/codec.cc; on 2 commit -a -m work
    git checkout course; echo "// hint" >echo/codec.h; git add .; on 3 commit -m hint
    git checkout main; )";
  fixture.run("ann", script + commands);
  return fetch(fixture, "ann", "2026-10-04");
}

TEST(Deadline, ALatePullChangesNothing) {
  for (const char* const pull : {"on 5 merge --no-edit course", "on 5 rebase course",
                                 "git checkout course; on 5 merge --no-edit main"}) {
    EXPECT_EQ(after_the_deadline(pull).files.at(source), "// mine\n") << pull;
  }
}

TEST(Deadline, TheRemarksNameLateWork) {
  const Attempt late =
      after_the_deadline("echo >>echo/codec.cc; on 5 commit -a -m late; on 6 rebase course");
  EXPECT_EQ(late.files.at(source), "// mine\n");
  for (const char* const remark : {"was graded", "rebased or amended", "has later work"}) {
    EXPECT_HAS(late.remarks, remark);
  }
  EXPECT_LACKS(after_the_deadline("true").remarks, "later");
}

}  // namespace
}  // namespace octet::classroom
