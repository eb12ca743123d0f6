#include <gtest/gtest.h>

#include <algorithm>
#include <regex>
#include <string>

#include "runtime/tests/error_of.h"
#include "tools/instructor/release/leaks.h"
#include "tools/instructor/release/next_release.h"
#include "tools/instructor/release/syllabus.h"
#include "tools/instructor/release/tests/fixture.h"
#include "tools/instructor/release/texts.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/tree_files.h"

namespace octet::release {
namespace {

/// Releases drop unusable commands from code blocks automatically, but commands in prose need an
/// explicit directive such as <!-- stage 4 -->.
TEST(OurPages, NameOnlyCommandsThatWorkInTheirRelease) {
  const lab::Project project(OCTET_ROOT);
  if (lab::has_changes(project.root()))
    GTEST_SKIP() << "commit your changes first, because this test releases the last commit";

  const Words term = {"1a", "1b", "2a", "2c", "2d", "3a", "3b", "3e",
                      "4",  "5c", "5e", "6a", "7a", "8j", "8k"};
  const std::regex quoted(R"(`\./lab [^`]*`)");
  for (const Contents& contents :
       {Contents{.through = 1}, Contents{.through = 2}, Contents{.through = 4, .solutions = 3},
        Contents{.through = 8, .solutions = 7, .left_out = all_but(project.stages(), term)}}) {
    const TemporaryFolder tree;
    write_students_tree(project, contents, tree.path());
    for (const fs::path& page : lab::tree_files(tree.path(), {".md"})) {
      const std::string text = read_file(page);
      for (std::sregex_iterator at(text.begin(), text.end(), quoted), end; at != end; ++at) {
        EXPECT_TRUE(can_run(at->str(), tree.path(), project.stages()))
            << page.lexically_relative(tree.path()) << " through stage " << contents.through << ": "
            << at->str();
      }
    }
  }
}

TEST(OurPages, QuoteNoSolution) {
  const lab::Project project(OCTET_ROOT);
  if (lab::has_changes(project.root()))
    GTEST_SKIP() << "commit your changes first, because this test releases the last commit";
  const TemporaryFolder tree;
  const Contents contents{.through = 8};
  write_students_tree(project, contents, tree.path());
  begin_history(project, tree.path(), contents);
  EXPECT_EQ(find_leaks(project, tree.path(), "HEAD"), Words());
}

TEST(OurTree, ReleasesDrillsOnlyWithTheirSolutionAndNeverTheExam) {
  const lab::Project project(OCTET_ROOT);
  if (lab::has_changes(project.root()))
    GTEST_SKIP() << "commit your changes first, because this test releases the last commit";

  const TemporaryFolder tree;
  write_students_tree(project, {.through = 2, .solved_parts = {"2c"}}, tree.path());

  Words pools;
  for (const fs::path& file : fs::recursive_directory_iterator(tree.path())) {
    if (file.filename() == "drills.yaml" || file.filename() == "exam.yaml")
      pools.push_back(file.lexically_relative(tree.path()));
  }
  EXPECT_EQ(pools, Words{"graders/stage2-clocks-rpc/drills/rpc/drills.yaml"});
}

TEST(OurTree, ConfiguresAsAReleaseWithAllSolutions) {
  const lab::Project project(OCTET_ROOT);
  if (lab::has_changes(project.root()))
    GTEST_SKIP() << "commit your changes first, because this test releases the last commit";
  const TemporaryFolder tree;
  write_students_tree(project, {.through = 8, .solutions = 8}, tree.path());
  const lab::Captured ran = lab::capture({"env", "-C", tree.path(), "cmake", "--preset", "dev"});
  EXPECT_EQ(ran.status, 0) << ran.output;
}

TEST(LeftOut, APartKeepsOnlyItsCodeUntilAnUpdateBringsIt) {
  const ReleaseFixture fixture;
  fixture.add_products();
  fixture.release({.through = 1,
                   .hidden_tests = {"Sums.Hard"},
                   .left_out = {"1b", "2"},
                   .deadlines = "soon\n"});

  EXPECT_EQ(fixture.text("deadlines.txt"), "soon\n");
  const auto count_files = [&] {
    return std::ranges::count_if(Words{"stage1-first/lessons/1b-products/README.md",
                                       "stage1-first/lessons/1b-products/tour.js",
                                       "graders/stage1-first/products/products_test.cc"},
                                 [&](const std::string& file) { return fixture.has(file); });
  };

  EXPECT_EQ(count_files(), 0);
  EXPECT_TRUE(fixture.has("stage1-first/starter/products/times.h"));
  EXPECT_TRUE(fixture.has("stage1-first/lessons/1a-sums/tour.js"));
  EXPECT_FALSE(fixture.declared("1a").is_left_out);
  EXPECT_EQ(fixture.declared("1a").hidden_weight, 40);
  EXPECT_TRUE(fixture.declared("1b").is_left_out);

  const std::string readme = fixture.text("stage1-first/README.md");
  EXPECT_TRUE(
      readme.starts_with("| [1a](lessons/1a-sums/README.md) |\n\nYour course leaves out 1b,"))
      << readme;
  EXPECT_TRUE(readme.ends_with("\n\nSee part\n1b [not assigned].\n")) << readme;

  EXPECT_EQ(fixture.given().parts, Words{"1a"});
  EXPECT_EQ(fixture.given().hidden_tests, Words{"Sums.Hard"});

  merge(fixture.course(), fixture.draft({.through = 1}));
  EXPECT_EQ(count_files(), 3);
  EXPECT_FALSE(fixture.declared("1b").is_left_out);
}

TEST(LeftOut, ALessonKeepsOnlyTheCardsThatAnotherOneImports) {
  const ReleaseFixture fixture;
  const fs::path cards = "stage1-first/lessons/1b-products/cards";
  fixture.write(cards / "topic.js", "");
  fixture.write(cards / "rows.js", "import { word } from './words.js';\n");
  fixture.write(cards / "words.js", "");
  fixture.write("stage2-second/lessons/2a-powers/cards/topic.js",
                "import { row } from '../../../../" + (cards / "rows.js").string() + "';\n");
  fixture.add_products();

  fixture.release({.through = 1, .left_out = {"1b"}});
  EXPECT_FALSE(fixture.has(cards));
  EXPECT_FALSE(fixture.has("stage2-second"));

  merge(fixture.course(), fixture.draft({.through = 2, .left_out = {"1b"}}));
  EXPECT_TRUE(fixture.has("stage2-second/lessons/2a-powers/cards/topic.js"));
  EXPECT_TRUE(fixture.has(cards / "rows.js"));
  EXPECT_TRUE(fixture.has(cards / "words.js"));
  EXPECT_FALSE(fixture.has(cards / "topic.js"));
}

TEST(Cards, MustNotImportThoseOfALaterStage) {
  const ReleaseFixture fixture;
  fixture.write("stage2-second/lessons/2a-powers/cards/rows.js", "");
  fixture.write("stage1-first/lessons/1a-sums/cards/topic.js",
                "import { row } from '../../../../stage2-second/lessons/2a-powers/cards/rows.js';");
  fixture.commit();

  EXPECT_THROW(fixture.release({.through = 1}), lab::Failure);
}

TEST(LeftOut, APartIsSolvedOnlyOnRequest) {
  const ReleaseFixture fixture;
  fixture.write("stage1-first/reference/products/times.h", "");
  fixture.write("stage1-first/reference/README.md",
                "- [1b P](#1b-p)\n## 1b P\nb\n## 1a S\n<!-- needs 1b. -->\n");
  fixture.add_products();

  fixture.release({.through = 1, .solutions = 1, .left_out = {"1b"}});
  EXPECT_FALSE(fixture.has("stage1-first/reference/products"));
  const std::string walkthrough = fixture.text("stage1-first/reference/README.md");
  EXPECT_EQ(walkthrough.substr(walkthrough.find("## ")),
            "## 1a S\n<!-- left out -->\n> **Your course leaves out part 1b**.\n");
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "1b P", walkthrough);

  merge(fixture.course(), fixture.draft({.through = 1, .solved_parts = {"1b"}}));
  EXPECT_TRUE(fixture.has("stage1-first/reference/products"));
  EXPECT_EQ(fixture.given().solved_parts, Words{"1b"});
}

TEST(LeftOut, AStageStaysOnlyAsCodeThatALaterOneNeeds) {
  const ReleaseFixture fixture;
  fixture.add_products();
  fixture.release({.through = 2, .left_out = {"1"}});
  EXPECT_FALSE(fixture.has("stage1-first"));
  EXPECT_FALSE(fixture.has("graders/stage1-first"));

  fixture.write("stage2-second/api/powers.h", "#include \"stage1-first/api/sums.h\"\n");
  fixture.commit();

  merge(fixture.course(), fixture.draft({.through = 2, .left_out = {"1"}}));
  EXPECT_TRUE(fixture.has("stage1-first/starter"));
  for (const char* file :
       {"stage1-first/README.md", "stage1-first/reference", "graders/stage1-first"}) {
    EXPECT_FALSE(fixture.has(file)) << file;
  }
  EXPECT_EQ(fixture.text("README.md"), "- [two](stage2-second/README.md)\nhello\n");
}

Stages stages_with_needs() {
  const auto part = [](const char* id, const Words& needs) {
    return lab::Part{.id = id, .folder = "", .title = "", .needs = needs};
  };
  Stages stages = {
      {.number = 1,
       .name = "",
       .folder = "",
       .parts = {part("1a", {}), part("1b", {"1a"}), part("1c", {})}},
      {.number = 2, .name = "", .folder = "", .parts = {part("2a", {"1b"}), part("2b", {})}}};
  stages[1].parts[1].challenge = true;
  return stages;
}

TEST(Syllabus, RefusesWhatStudentsCouldNotDo) {
  const auto problem = [](const Contents& contents) {
    return error_of<lab::UsageError>([&] { syllabus(stages_with_needs(), contents); });
  };
  EXPECT_EQ(problem({.through = 2, .left_out = {"1z"}}), "this tree has no stage or part \"1z\"");
  EXPECT_EQ(problem({.through = 2, .left_out = {"1a"}}), "part 1b needs 1a; leave out 1b, 2a, too");
  EXPECT_EQ(problem({.through = 2, .solutions = 1, .left_out = {"1a"}}),
            "part 1b needs 1a; leave out 1b, too");
  EXPECT_EQ(problem({.through = 2, .left_out = {"1"}}),
            "part 2a needs 1b; hand out ours with --solutions 1b, or leave out 2a, too");
  EXPECT_EQ(problem({.through = 2, .solutions = 1, .left_out = {"1"}}), "");
  EXPECT_EQ(problem({.through = 2, .solved_parts = {"1b"}, .left_out = {"1"}}), "");
  EXPECT_EQ(problem({.through = 1, .left_out = {"1b", "2"}}), "");
  EXPECT_TRUE(problem({.through = 2, .left_out = {"2a"}}).starts_with("stage 2 would have only"));
  EXPECT_TRUE(problem({.through = 1, .left_out = {"1"}}).starts_with("all parts"));
}

TEST(Syllabus, ACourseHidesTheTestsOfItsReleasedStages) {
  const Stages stages = stages_with_needs();
  plan::Course course{.file = "", .hints = false};
  course.assignments = {{.name = "x", .stage = stages[0], .due = {}, .hidden = {"1b"}},
                        {.name = "y", .stage = stages[1], .due = {}, .hidden = {"2a"}}};
  Contents contents{.through = 1, .hidden_tests = {"1c"}};
  follow_course(course, contents);
  EXPECT_EQ(contents.hidden_tests, Words{"1b"});
  EXPECT_FALSE(contents.has_hints);
  EXPECT_TRUE(contents.deadlines.ends_with("  y: 2a, 2b\n"));
}

TEST(Syllabus, SolutionsWaitForTheLastLateDayOfTheLastExtension) {
  const auto day = [](int number) { return plan::Timestamp(std::chrono::days(number)); };
  plan::Course course;
  course.assignments = {{.stage = stages_with_needs()[0], .due = day(1), .max_late_days = 2}};
  course.assignments[0].extensions["cem"].due = day(10);
  const Request request{.through = 1, .solutions = {"1a"}, .course = course};

  EXPECT_THROW(next_release(stages_with_needs(), {}, request, day(12)), lab::UsageError);
  const Contents given = next_release(stages_with_needs(), {}, request, day(13));
  EXPECT_NO_THROW(next_release(stages_with_needs(), given, request, day(12)));
}

TEST(Syllabus, ComparesPlansAndReleases) {
  const Stages stages = stages_with_needs();
  EXPECT_EQ(all_but(stages, {"1a", "1b"}), (Words{"1c", "2"}));
  EXPECT_EQ(all_but(stages, {"1", "2"}), Words{"2b"});
  const Contents first{.through = 1, .left_out = {"1c"}};
  const Contents second{.through = 2, .left_out = {"1b", "2b"}};
  EXPECT_EQ(itemized(stages, first).parts, (Words{"1a", "1b"}));
  EXPECT_EQ(itemized(stages, second).parts, (Words{"1a", "1c", "2a"}));
}

}  // namespace
}  // namespace octet::release
