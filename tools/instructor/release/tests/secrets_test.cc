#include <gtest/gtest.h>

#include "runtime/tests/error_of.h"
#include "tools/instructor/release/leaks.h"
#include "tools/instructor/release/next_release.h"
#include "tools/instructor/release/tests/fixture.h"
#include "tools/shared/console/errors.h"

namespace octet::release {
namespace {

constexpr auto own_work = "int answer() { return 42; }\n";
const fs::path own_starter = "stage1-first/starter/sums/answer.cc";

/// Returns the error, if any, from updating a course in which part 1a is due on day 1.
std::string update_error(const Contents& last, const Words& hidden, Request request, int day) {
  const ReleaseFixture fixture;
  const lab::StageFolder stage = fixture.project().stage("1");
  const auto start_of = [](int number) { return plan::Timestamp(std::chrono::days(number)); };

  request.course = {.assignments = {{.stage = stage, .due = start_of(1), .hidden = hidden}}};
  return error_of<lab::UsageError>(
      [&] { next_release(fixture.project().stages(), last, request, start_of(day)); });
}

TEST(Secrets, WorkInAnyFolderOfTheStudentsStopsARelease) {
  for (const fs::path& file : {own_starter, own_starter.parent_path() / "helper.h",
                               fs::path("stage1-first/starter/python/raft.py"),
                               fs::path("stage1-first/my-tests/mine_test.cc")}) {
    const ReleaseFixture fixture;
    fixture.write(file, own_work);
    ReleaseFixture::commit(fixture.project().root());

    const std::string error = error_of<lab::Failure>([&] { fixture.release({.through = 1}); });
    EXPECT_PRED_FORMAT2(testing::IsSubstring, file.parent_path().string(), error);
  }
}

TEST(Secrets, WorkOnALaterStageStopsNothing) {
  const ReleaseFixture fixture;
  fixture.write("stage2-second/starter/powers/answer.cc", own_work);
  ReleaseFixture::commit(fixture.project().root());
  EXPECT_NO_THROW(fixture.release({.through = 1}));
}

TEST(Secrets, WorkInTheCourseRepositoryIsFoundUntilSheHasPushedIt) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1});
  write_with_folders(fixture.course() / own_starter, own_work);
  ReleaseFixture::commit(fixture.course());
  EXPECT_EQ(find_unpushed_leaks(fixture.project(), fixture.course()).size(), 1U);

  Git(fixture.course())({"update-ref", "refs/remotes/origin/main", "HEAD"});
  EXPECT_EQ(find_unpushed_leaks(fixture.project(), fixture.course()), Words());
}

TEST(Secrets, AnAmendedReleaseIsCheckedAgain) {
  for (const fs::path& file : {own_starter, fs::path("stage1-first/reference/sums/answer.cc")}) {
    const ReleaseFixture fixture;
    fixture.release({.through = 1});
    EXPECT_EQ(find_unpushed_leaks(fixture.project(), fixture.course()), Words());

    write_with_folders(fixture.course() / file, own_work);
    const Git git(fixture.course());
    git({"add", "--all"});
    git({"commit", "--amend", "--no-edit"});
    EXPECT_NE(find_unpushed_leaks(fixture.project(), fixture.course()), Words()) << file;
  }
}

TEST(Secrets, OfAnotherVersionsReleaseOnlyTheStartersAreChecked) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1});
  const Git git(fixture.course());
  const auto findings_with = [&](const fs::path& file, const char* text) {
    write_with_folders(fixture.course() / file, text);
    git({"add", "--all"});
    git({"commit", "--amend", "-m", "Octet-stages: 1\nOctet-version: 5.0.0"});
    return find_leaks(fixture.project(), fixture.course(), "HEAD");
  };

  EXPECT_EQ(findings_with("page.md", solved), Words());
  EXPECT_EQ(findings_with(own_starter, own_work),
            Words{"stage1-first/starter/sums/ was released with edits that nobody named"});
}

TEST(Secrets, HiddenTestsNeedBothTheirNameAndTheirDeadline) {
  const Contents last{.through = 1, .hidden_tests = {"Sums.Hard"}};
  const Request named{.unhide = {"Sums.Hard"}};

  EXPECT_PRED_FORMAT2(testing::IsSubstring, "--unhide", update_error(last, {}, {}, /*day=*/2));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "--early", update_error(last, {}, named, /*day=*/0));
  EXPECT_EQ(update_error(last, {}, named, /*day=*/2), "");
}

TEST(Secrets, AnotherWordForTheSameTestsRevealsNothing) {
  const Contents last{.through = 1, .hidden_tests = {"Sums.Hard"}};
  EXPECT_EQ(update_error(last, {"hard_test.cc"}, {}, /*day=*/0), "");
}

TEST(Secrets, HintsStayOffUntilTheyAreNamed) {
  const Contents last{.through = 1, .has_hints = false};
  EXPECT_NE(update_error(last, {}, {}, /*day=*/0), "");
  EXPECT_EQ(update_error(last, {}, {.unhide = {"hints"}}, /*day=*/0), "");
}

}  // namespace
}  // namespace octet::release
