#include "tools/student/plan/route.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/lessons/steps.h"
#include "tools/shared/project/parts.h"
#include "tools/student/plan/offers.h"
#include "tools/student/plan/pace.h"

namespace octet::plan {
namespace {

/// A student's tree with our stages and lessons, in which nothing is begun.
class Route : public testing::Test {
 protected:
  Route() {
    lab::write_with_folders(project.root() / "build/dev/stages.json",
                            read_file(OCTET_BUILD "/stages.json"));
    lab::write_file(project.root() / "build/dev/demos.txt", read_file(OCTET_BUILD "/demos.txt"));
    create_symlink(std::filesystem::path(OCTET_ROOT "/graders"), project.root() / "graders");
    for (const lab::StageFolder& stage : project.stages()) {
      create_directories(stage.folder / "starter");
      create_directories(stage.folder / "reference");
      create_symlink(OCTET_ROOT / stage.folder.filename() / "lessons", stage.folder / "lessons");
      for (const auto& [file, text] : starter_digests(stage)) lab::write_with_folders(file, text);
    }
  }

  lab::StageFolder stage_of(const std::string& id) const { return project.stage(id.substr(0, 1)); }
  lab::Part part(const std::string& id) const { return select_parts(stage_of(id), {id}).at(0); }

  void begin(const std::string& id) const {
    lab::write_with_folders(stage_of(id).folder / "starter" / part(id).folder / "a.cc", "int a;");
  }

  void give_up(const std::string& id) const {
    remove_all(stage_of(id).folder / "starter" / part(id).folder);
  }

  /// Saves a grading run of one stage's parts, each with whether its tests passed.
  void grade(const std::map<std::string, bool>& parts, const std::string& options = "") const {
    const lab::StageFolder stage = project.stage(parts.begin()->first.substr(0, 1));
    lab::Grade result{.stage = stage.number};
    result.options = options;
    for (const auto& [id, passed] : parts) {
      if (passed) begin(id);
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

TEST_F(Route, ContinuesAnUnfinishedElective) {
  grade({{"5e", false}});
  EXPECT_EQ(next_part(), "part 5e");
}

TEST_F(Route, IgnoresAnElectiveThatOnlySharesFiles) {
  grade({{"5b", true}, {"5g", false}});
  EXPECT_EQ(next_part(), "part 6a");
}

TEST_F(Route, ReturnsToAPartThatWasGivenUp) {
  grade({{"1a", true}});
  give_up("1a");
  EXPECT_EQ(next_part(), "part 1a");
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

TEST_F(Route, ExplainsTheReturnToSkippedParts) {
  grade({{"8a", true}, {"8b", true}, {"8j", true}});
  EXPECT_EQ(why_go_back(project), "");
  grade({{"8a", true}, {"8b", true}, {"8j", true}, {"8k", true}});
  EXPECT_EQ(next_part(), "part 1a");
  EXPECT_TRUE(why_go_back(project).starts_with("Only parts that you skipped"));
}

TEST_F(Route, EndsIfNothingWasSkipped) {
  save_plan(project, named_tasks(project.stages(), {"1a"}), 10, {});
  grade({{"1a", true}});
  EXPECT_FALSE(what_next(project));
  EXPECT_EQ(why_go_back(project), "");
}

/// The same tree, once a part has full marks.
class Offers : public Route {
 protected:
  void release_solutions(const std::string& id) const {
    const lab::StageFolder stage = stage_of(id);
    remove(stage.folder / "reference");
    create_symlink(OCTET_ROOT / stage.folder.filename() / "reference", stage.folder / "reference");
  }
  void withhold_solutions(const std::string& id) const {
    remove(stage_of(id).folder / "reference");
  }

  /// Adds full marks for a part to the saved grade of its stage.
  void finish(const std::string& id) const {
    const lab::SavedGrades saved(project);
    const int stage = stage_of(id).number;
    lab::Grade result = saved.last(stage).value_or(lab::Grade{.stage = stage});
    const std::string test = "Only." + id;
    result.tests.push_back({test, id, /*passed=*/true});
    result.parts.push_back({.id = id, .points = part(id).points, .weights = {{test, 1}}});
    saved.save(result);
    begin(id);
  }

  bool has_offer(const std::string& id, const std::string& text) const {
    return things_to_try(project, stage_of(id), part(id)).find(text) != std::string::npos;
  }
};

TEST_F(Offers, APartThatWasGivenUpHasNoPoints) {
  finish("2a");
  EXPECT_TRUE(is_done(project, part("2a")));

  give_up("2a");
  EXPECT_FALSE(is_done(project, part("2a")));
  const lab::Grade saved = lab::SavedGrades(project).last(2).value();
  EXPECT_EQ(without_abandoned_parts(saved, stage_of("2a")).score(), 0);
}

TEST_F(Offers, NameTheDemoOfThePartAndItsSection) {
  withhold_solutions("2d");
  EXPECT_EQ(things_to_try(project, stage_of("2d"), part("2d")),
            "  run it       ./lab cluster 2 chat --nodes 3\n"
            "               see \"A chat, without and with a total order\"\n"
            "               in stage2-clocks-rpc/lessons/try-it.md\n"
            "  play it      ./lab play 2d\n");
}

TEST_F(Offers, BorrowAnUntouchedPartThatTheDemoNeeds) {
  finish("6a");
  EXPECT_TRUE(has_offer("6a", "./lab run 6 wordcount --on-reference -- --input"));
}

TEST_F(Offers, WaitWhileANeededPartIsADraft) {
  finish("7a");
  begin("7b");
  EXPECT_FALSE(has_offer("7a", "run it"));

  finish("7b");
  EXPECT_TRUE(has_offer("7a", "./lab cluster 7 party\n"));
}

TEST_F(Offers, NeverRelyOnAWithheldSolution) {
  withhold_solutions("2c");
  finish("2c");
  EXPECT_FALSE(has_offer("2c", "run it"));
  EXPECT_FALSE(has_offer("2c", "compare it"));
  EXPECT_FALSE(has_offer("2c", "read ours"));
  EXPECT_TRUE(has_offer("2c", "./lab play 2c\n"));
}

TEST_F(Offers, CompareOnlyWithOurCodeOrItsCosts) {
  EXPECT_TRUE(has_offer("2b", "compare it"));
  withhold_solutions("2b");
  EXPECT_FALSE(has_offer("2b", "compare it"));

  withhold_solutions("2c");
  lab::write_file(stage_of("2c").folder / "measured.json", "");
  EXPECT_TRUE(has_offer("2c", "./lab compare 2c\n"));
}

TEST_F(Offers, KeepBorrowingWithinAStage) {
  release_solutions("4d");
  grade({{"4d", true}}, " --on-reference");
  EXPECT_TRUE(has_offer("4d", "./lab cluster 4 --nodes 3 --resp 7400 --on-reference"));
  EXPECT_TRUE(has_offer("4d", "./lab compare 4d --on-reference"));
}

TEST_F(Offers, BorrowNothingForAPartThatStandsAlone) {
  grade({{"3a", true}}, " --on-reference");
  EXPECT_FALSE(has_offer("3a", "--on-reference"));
}

TEST_F(Offers, EndWithTheClosingPageEvenIfPartsWereSkipped) {
  finish("8k");
  EXPECT_TRUE(has_offer("8k", "real-systems/README.md"));
  EXPECT_FALSE(has_offer("8j", "real-systems/README.md"));
  EXPECT_FALSE(has_offer("4d", "real-systems/README.md"));
}

TEST_F(Offers, FindTheSectionOfEveryDemo) {
  for (const lab::StageFolder& stage : project.stages()) {
    for (const lab::Part& each : stage.parts) {
      if (const std::optional<Demo> demo = declared_demo(project, each)) {
        EXPECT_TRUE(has_offer(each.id, "see \"" + demo->section + "\"")) << each.id;
      }
    }
  }
}

TEST_F(Offers, FindEveryPartInTheWalkthrough) {
  for (const lab::StageFolder& stage : project.stages()) {
    release_solutions(stage.parts.front().id);
    const std::string overview = read_file(OCTET_ROOT / stage.folder.filename() / "README.md");
    for (const lab::Part& each : stage.parts) {
      const bool is_ours = overview.find(each.page()) != std::string::npos;  // not an instructor's
      EXPECT_TRUE(!is_ours || has_offer(each.id, "read ours")) << each.id;
    }
  }
}

}  // namespace
}  // namespace octet::plan
