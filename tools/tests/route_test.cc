#include "tools/student/plan/route.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/project/parts.h"
#include "tools/shared/project/steps.h"
#include "tools/shared/system/files.h"
#include "tools/student/plan/pace.h"

namespace octet::plan {
namespace {

/// A student's tree with our stages and lessons, in which nothing is begun.
class Route : public testing::Test {
 protected:
  Route() {
    lab::write_with_folders(project.root() / "build/dev/stages.json",
                            read_file(OCTET_BUILD "/stages.json"));
    for (const lab::StageFolder& stage : project.stages()) {
      create_directories(stage.folder / "starter");
      create_directories(stage.folder / "reference");
      create_symlink(OCTET_ROOT / stage.folder.filename() / "lessons", stage.folder / "lessons");
      for (const auto& [file, text] : starter_digests(stage)) lab::write_with_folders(file, text);
    }
  }

  /// Saves a grading run of one stage's parts, each with whether its tests passed.
  void grade(const std::map<std::string, bool>& parts, const std::string& options = "") const {
    const lab::StageFolder stage = project.stage(parts.begin()->first.substr(0, 1));
    lab::Grade result{.stage = stage.number};
    result.options = options;
    for (const auto& [id, passed] : parts) {
      for (const lab::Step& step : steps_of(stage, select_parts(stage, {id}).front())) {
        for (const std::string& test : step.tests) result.tests.push_back({test, id, passed});
      }
    }
    lab::SavedGrades(project).save(result);
  }

  std::string next_part() const { return what_next(project).value().headline.substr(0, 7); }

  TemporaryFolder folder;
  lab::Project project{folder.path()};
};

TEST_F(Route, SkipsElectives) {
  grade({{"1a", true}});
  EXPECT_EQ(next_part(), "part 2a");
}

TEST_F(Route, ContinuesAnUnfinishedElective) {
  grade({{"5e", false}});
  EXPECT_EQ(next_part(), "part 5e");
}

TEST_F(Route, IgnoresAnElectiveThatOnlySharesFiles) {
  grade({{"5b", true}, {"5g", false}});
  EXPECT_EQ(next_part(), "part 6a");
}

TEST_F(Route, FollowsASavedPlan) {
  save_plan(project, named_tasks(project.stages(), {"1a", "1c"}), 10, {});
  grade({{"1a", true}});
  EXPECT_EQ(next_part(), "part 1c");
}

TEST_F(Route, FollowsTheDeadlinesOfACourse) {
  lab::write_file(project.root() / "deadlines.txt", "2027-02-14 23:59 -1200  first: 1a, 1e\n");
  grade({{"1a", true}});
  EXPECT_EQ(next_part(), "part 1e");
}

TEST_F(Route, ACourseContinuesAfterASavedPlan) {
  lab::write_file(project.root() / "deadlines.txt", "2027-02-14 23:59 -1200  first: 1a, 1e\n");
  save_plan(project, named_tasks(project.stages(), {"1a"}), 10, {});
  grade({{"1a", true}});
  EXPECT_EQ(next_part(), "part 1e");
}

TEST_F(Route, NoticesWorkThatWasNeverGraded) {
  lab::write_with_folders(project.stage("5").folder / "starter/swim/swim.cc", "int work;");
  EXPECT_EQ(what_next(project).value().text(), "grade your work so far: ./lab grade 5");
}

TEST_F(Route, BorrowsASkippedPart) {
  grade({{"7a", true}, {"7b", true}});
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "./lab grade 8a --step 1 --on-reference",
                      what_next(project).value().text());
}

TEST_F(Route, KeepsBorrowingWithinAStage) {
  grade({{"4d", true}}, " --on-reference");
  const lab::StageFolder stage = project.stage("4");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "./lab compare 4d --on-reference",
                      things_to_try(project, stage, select_parts(stage, {"4d"}).front()));
}

TEST_F(Route, ExplainsTheReturnToSkippedParts) {
  grade({{"8a", true}, {"8b", true}, {"8j", true}});
  EXPECT_EQ(why_go_back(project), "");
  grade({{"8a", true}, {"8b", true}, {"8j", true}, {"8k", true}});
  EXPECT_EQ(next_part(), "part 1a");
  EXPECT_TRUE(why_go_back(project).starts_with("Congratulations on finishing 8k!"));
}

TEST_F(Route, EndsIfNothingWasSkipped) {
  save_plan(project, named_tasks(project.stages(), {"1a"}), 10, {});
  grade({{"1a", true}});
  EXPECT_FALSE(what_next(project));
  EXPECT_EQ(why_go_back(project), "");
}

}  // namespace
}  // namespace octet::plan
