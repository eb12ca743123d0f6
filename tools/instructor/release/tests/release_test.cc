#include <fmt/format.h>
#include <gtest/gtest.h>

#include <string>

#include "runtime/tests/error_of.h"
#include "tools/instructor/release/leaks.h"
#include "tools/instructor/release/tests/fixture.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/project/parts.h"
#include "tools/shared/project/release_list.h"

namespace octet::release {
namespace {

TEST(Release, StudentsGetNoSolutionsAndNoLaterStage) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1});
  EXPECT_TRUE(fixture.has("stage1-first/starter"));
  EXPECT_FALSE(fixture.has("stage1-first/reference"));
  EXPECT_FALSE(fixture.has("graders/stage1-first/sums/mutants.md"));
  EXPECT_FALSE(fixture.has("stage2-second"));
  EXPECT_EQ(fixture.text("README.md"), "- [one](stage1-first/README.md)\nhello\n");
  EXPECT_EQ(fixture.text("stage1-first/README.md"), "See mistakes.\n");
}

TEST(Release, WithholdsRuntimeCodeThatSolvesExercises) {
  const ReleaseFixture fixture;
  for (const char* file : {"runtime/resp/builtin.h", "runtime/resp/server.cc",
                           "runtime/tests/model_checker/election.h"}) {
    fixture.write(file, "// a protocol");
  }
  fixture.commit();
  fixture.release({.through = 2});
  EXPECT_TRUE(fixture.has("runtime/resp/builtin.h"));
  EXPECT_FALSE(fixture.has("runtime/resp/server.cc"));
  EXPECT_FALSE(fixture.has("runtime/tests"));
}

TEST(Release, WithholdsAndReportsUnlistedFiles) {
  const ReleaseFixture fixture;
  fixture.add_products();
  const Words theirs = {"docs/exam.md",
                        "graders/stage1-first/sums/notes.md",
                        "stage1-first/exam.md",
                        "stage1-first/lessons/1a-sums/answers.md",
                        "stage1-first/lessons/1a-sums/solution.cc",
                        "tools/x"};

  for (const std::string& file : theirs) fixture.write(file, "");
  fixture.commit();

  EXPECT_EQ(fixture.release({.through = 1, .solutions = 1}), theirs);
  for (const std::string& file : theirs) EXPECT_FALSE(fixture.has(file)) << file;
}

TEST(Release, APartMustBeDeclared) {
  const ReleaseFixture fixture;
  fixture.write("stage1-first/starter/draft/draft.h", "");
  fixture.commit();
  EXPECT_EQ(fixture.release({.through = 1}), Words{"stage1-first/starter/draft/"});
  EXPECT_FALSE(fixture.has("stage1-first/starter/draft"));
}

TEST(Release, AHandoutShipsWithItsListedStage) {
  const ReleaseFixture fixture;
  const std::string ours = read_file(fixture.project().root() / lab::ReleaseList::file);
  fixture.write(lab::ReleaseList::file, ours + "2 docs/ slides.pdf\n");
  fixture.write("docs/slides.pdf", "");
  fixture.commit();

  fixture.release({.through = 1});
  EXPECT_FALSE(fixture.has("docs/slides.pdf"));

  merge(fixture.course(), fixture.draft({.through = 2}));
  EXPECT_TRUE(fixture.has("docs/slides.pdf"));
}

TEST(ReleaseList, RejectsAMalformedLine) {
  const ReleaseFixture fixture;
  for (const char* line : {"docs/ slides.pdf", "2 docs/slides.pdf", "2 docs slides.pdf"}) {
    fixture.write(lab::ReleaseList::file, line);
    EXPECT_THROW(lab::ReleaseList{fixture.project()}, lab::Failure) << line;
  }
}

TEST(ReleaseList, MentionsAllOfOurFiles) {
  const lab::ReleaseList list{lab::Project(OCTET_ROOT)};
  if (!fs::exists(OCTET_ROOT "/.git")) GTEST_SKIP() << "this tree is not a clone";
  for (const std::string& file : Git(OCTET_ROOT).lines({"ls-files"})) {
    EXPECT_NE(list.first_stage_of(file), lab::ReleaseList::unlisted)
        << "add " << file << " to " << lab::ReleaseList::file;
  }
}

TEST(Release, ComesFromTheLastCommit) {
  const ReleaseFixture fixture;
  fixture.write("stage1-first/starter/sums/answer.cc", solved);
  fixture.release({.through = 1});
  EXPECT_NE(fixture.text("stage1-first/starter/sums/answer.cc"), solved);
  EXPECT_TRUE(has_release(fixture.course()));
  EXPECT_FALSE(has_release(fixture.project().root()));
  fixture.write("README.md", "a change");
  EXPECT_THROW(fixture.draft({.through = 2}), lab::Failure);
}

TEST(Release, IgnoresGitConfigExceptTheIdentity) {
  const ReleaseFixture fixture;
  const TemporaryFolder home;
  write_with_folders(home.path() / "hooks/pre-commit", "#!/bin/sh\nexit 1\n");
  fs::permissions(home.path() / "hooks/pre-commit", fs::perms::owner_all);
  write_with_folders(home.path() / "ignored", "*.md\n");
  constexpr auto settings = R"(
[user]
  name = Ann
  email = ann@example.org
[commit]
  gpgSign = true
[gpg]
  program = false
[init]
  defaultBranch = trunk
  templateDir = {0}
[core]
  excludesFile = {0}/ignored
  hooksPath = {0}/hooks
)";
  write_with_folders(home.path() / "settings", fmt::format(settings, home.path().string()));

  setenv("GIT_CONFIG_GLOBAL", (home.path() / "settings").c_str(), 1);
  fixture.release({.through = 1});
  unsetenv("GIT_CONFIG_GLOBAL");

  const Git git(fixture.course());
  EXPECT_EQ(git({"log", "--format=%an, %D"}), "Ann, HEAD -> main");
  EXPECT_EQ(git({"ls-files", "README.md"}), "README.md");
  EXPECT_FALSE(fixture.has(".git/hooks"));
}

TEST(Release, AListedHandoutIsCommittedEvenIfGitIgnoresIt) {
  const ReleaseFixture fixture;
  const fs::path list = "tools/released.txt";
  fixture.write(list, read_file(fixture.project().root() / list) + "1 ./ one.csv\n2 ./ two.csv\n");
  fixture.write("one.csv", "");
  fixture.write("two.csv", "");
  fixture.commit();
  fixture.write(".gitignore", "/build/\n/*.csv\n");
  fixture.commit();

  fixture.release({.through = 1});
  EXPECT_EQ(Git(fixture.course())({"ls-files", "*.csv"}), "one.csv");
  merge(fixture.course(), fixture.draft({.through = 2}));
  EXPECT_EQ(Git(fixture.course())({"ls-files", "*.csv"}), "one.csv\ntwo.csv");
}

TEST(Release, HintsCanBeLeftOut) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1, .has_hints = false});
  EXPECT_FALSE(fixture.has("stage1-first/hints.json"));
  EXPECT_FALSE(fixture.given().has_hints);
}

TEST(Release, TheWalkthroughComesWithTheSolution) {
  const ReleaseFixture fixture;
  const std::string sentence = "A sentence that two pages have in common.\n";
  fixture.write("stage1-first/reference/README.md", sentence + solved);
  fixture.write("stage1-first/lessons/1a-sums/README.md", sentence);
  fixture.commit();

  fixture.release({.through = 1});
  EXPECT_FALSE(fixture.has("stage1-first/reference/README.md"));
  EXPECT_EQ(find_leaks(fixture.project(), fixture.course(), "HEAD"), Words());

  merge(fixture.course(), fixture.draft({.through = 1, .solutions = 1}));
  EXPECT_TRUE(fixture.has("stage1-first/reference/README.md"));
}

TEST(Release, AnUpdateMergesWithTheWorkOfStudents) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1});
  const fs::path mine = "stage1-first/starter/sums/answer.cc";
  write_with_folders(fixture.course() / mine, "int answer() { return 42; }\n");
  ReleaseFixture::commit(fixture.course());
  write_with_folders(fixture.course() / mine, "int answer() { return 43; }\n");

  merge(fixture.course(), fixture.draft({.through = 2, .solutions = 1}));
  EXPECT_EQ(fixture.text(mine), "int answer() { return 43; }\n");
  EXPECT_EQ(fixture.text("stage1-first/reference/sums/answer.cc"), solved);
  EXPECT_TRUE(fixture.has("stage2-second/starter"));
  const Contents contents = fixture.given();
  EXPECT_EQ(contents.through, 2);
  EXPECT_EQ(contents.parts, (Words{"1a", "1b", "2a"}));
  EXPECT_EQ(contents.solved_parts, (Words{"1a", "1b"}));
}

TEST(Release, RejectsACourseThatIsTooOld) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1});
  const Git git(fixture.course());
  git({"-c", "user.name=a", "-c", "user.email=a@b", "commit", "--amend", "-m",
       "Octet-stages: 1\nOctet-version: 3.9.0"});
  EXPECT_THROW(fixture.given(), lab::Failure);
}

TEST(Release, AnOlderMessageCoversOnlyThePartsThatExistedThen) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1, .solutions = 1});
  Git(fixture.course())(
      {"commit", "--amend", "-m", "Octet-stages: 1\nOctet-solutions: 1\nOctet-version: 5.1.0"});
  fixture.add_products();

  EXPECT_EQ(fixture.given().parts, Words{"1a"});
  EXPECT_EQ(fixture.given().solved_parts, Words{"1a"});
}

TEST(Release, StudentsKeepTheirStarterUnlessItIsCorrected) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1});
  const std::string starter = "stage1-first/starter/sums/answer.cc";
  fixture.write(starter, "long answer() { YOUR_CODE_HERE; }\n");
  fixture.write("README.md", "new\n");
  fixture.commit();

  const Draft draft = fixture.draft({.through = 1});
  EXPECT_EQ(draft.kept, Words{starter});
  EXPECT_EQ(draft.changes, Words{"M\tREADME.md"});
  merge(fixture.course(), draft);
  EXPECT_EQ(fixture.text(starter), "int answer() { YOUR_CODE_HERE; }\n");

  merge(fixture.course(), fixture.draft({.through = 1}, /*correct_starters=*/true));
  EXPECT_EQ(fixture.text(starter), "long answer() { YOUR_CODE_HERE; }\n");
}

TEST(Release, AStarterThatStudentsKeepIsNotBegun) {
  const ReleaseFixture fixture;
  const std::string starter = "stage1-first/starter/sums/answer.cc";
  fixture.write(starter, "int tick();\n");
  fixture.commit();
  fixture.release({.through = 1});
  fixture.write(starter, "/// A new comment.\nlong tick();\n");
  fixture.commit();

  merge(fixture.course(), fixture.draft({.through = 2}));

  lab::StageFolder stage = fixture.project().stage("1");
  stage.folder = fixture.course() / "stage1-first";
  EXPECT_EQ(lab::ids_of(lab::started_parts(stage)), Words());
}

TEST(Release, AnUpdateChangesNoTestOfAStudent) {
  const ReleaseFixture fixture;
  const std::string example = "stage1-first/my-tests/example_test.cc";
  fixture.write(example, "// first\n");
  fixture.commit();
  fixture.release({.through = 1, .hidden_tests = {"1a"}});
  fixture.write(example, "// second\n");
  fixture.commit();

  merge(fixture.course(), fixture.draft({.through = 2}));
  EXPECT_EQ(fixture.text(example), "// first\n");
}

TEST(Release, AConflictIsReportedBeforeAnythingIsWritten) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1});
  fixture.write("README.md", "ours\n");
  fixture.commit();

  const auto problem = [&] {
    return error_of<lab::Failure>([&] { merge(fixture.course(), fixture.draft({.through = 2})); });
  };

  write_with_folders(fixture.course() / "README.md", "theirs\n");
  const std::string uncommitted = problem();
  ReleaseFixture::commit(fixture.course());
  const std::string committed = problem();

  EXPECT_TRUE(uncommitted.ends_with(": README.md")) << uncommitted;
  EXPECT_TRUE(committed.ends_with(": README.md")) << committed;
  EXPECT_EQ(fixture.text("README.md"), "theirs\n");
  EXPECT_FALSE(fixture.has("stage2-second"));
}

TEST(Leaks, SecretFilesAreFoundInTheHistoryEvenWithTheSolution) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1, .solutions = 1});

  Words expected;
  for (const std::string file :
       {"graders/stage1-first/sums/alternatives.md", "graders/stage1-first/sums/mutants.md",
        "graders/stage1-first/sums/survivors.md", "graders/stage1-first/symptoms.txt",
        "stage1-first/reference/tests/a_test.cc", "tools/instructor/class/a.cc",
        "tools/maintainer/a.cc"}) {
    write_with_folders(fixture.course() / file, "");
    expected.push_back(file + " is only for the staff");
  }

  ReleaseFixture::commit(fixture.course());
  Git(fixture.course())({"revert", "--no-edit", "HEAD"});

  EXPECT_EQ(find_leaks(fixture.project(), fixture.course(), "HEAD"), expected);
}

TEST(Leaks, IncludeASolutionThatWasCopiedInByHand) {
  const ReleaseFixture fixture;
  fixture.release({.through = 2, .solutions = 1});
  write_with_folders(fixture.course() / "stage2-second/reference/powers/answer.cc", solved);
  ReleaseFixture::commit(fixture.course());

  EXPECT_EQ(find_leaks(fixture.project(), fixture.course(), "HEAD"),
            Words{"stage2-second/reference/powers/ is a solution that no release has named"});
}

TEST(Leaks, AreFoundInTextsAndPicturesAndInTheHistory) {
  const ReleaseFixture fixture;
  fixture.release({.through = 1});
  const auto leaks = [&] { return find_leaks(fixture.project(), fixture.course(), "HEAD"); };
  EXPECT_EQ(leaks(), Words());

  write_with_folders(fixture.course() / "page.md", std::string("Try:\n\n    ") + solved);
  write_with_folders(fixture.course() / "picture.svg",
                     "<text>int answer() { return six() <b>*</b> seven(); }</text>");
  ReleaseFixture::commit(fixture.course());
  const Words both = {"page.md:3 has a line of stage1-first/reference/sums/answer.cc",
                      "picture.svg:1 has a line of stage1-first/reference/sums/answer.cc"};
  EXPECT_EQ(leaks(), both);

  fs::remove(fixture.course() / "page.md");
  ReleaseFixture::commit(fixture.course());
  EXPECT_EQ(leaks(), both);
  EXPECT_EQ(find_leaks(fixture.project(), fixture.course(), "HEAD", "HEAD^"), Words());
}

}  // namespace
}  // namespace octet::release
