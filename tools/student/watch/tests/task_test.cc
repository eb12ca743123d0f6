#include "tools/student/watch/task.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "tools/shared/lessons/lesson.h"
#include "tools/shared/project/parts.h"
#include "tools/student/watch/keys.h"

namespace octet::watch {
namespace {

using Words = std::vector<std::string>;

const lab::Project& project() {
  static const lab::Project ours(OCTET_ROOT);
  return ours;
}

Subject step_of(const std::string& id, int step, const lab::Command& options = {}) {
  const lab::StageFolder stage = project().stage(id.substr(0, 1));
  return subject_for(project(), stage, lab::select_parts(stage, {id}).front(), step, options);
}

std::vector<Subject> all_steps() {
  std::vector<Subject> all;
  for (const lab::StageFolder& stage : project().stages()) {
    for (const lab::Part& part : stage.parts) {
      Subject subject = step_of(part.id, 1);
      for (; subject.step <= std::ssize(subject.steps); ++subject.step) all.push_back(subject);
    }
  }
  return all;
}

TEST(Task, EveryStepHasATextAndAPlaceThatExists) {
  const std::vector<Subject> all = all_steps();
  ASSERT_GT(all.size(), 200U);

  for (const Subject& subject : all) {
    SCOPED_TRACE(subject.name() + ", step " + std::to_string(subject.step));
    const std::string& text = subject.current_step().text;
    EXPECT_GT(text.size(), 30U);
    EXPECT_FALSE(text.contains("](") || text.contains("Tests:") || text.contains("```")) << text;

    const std::string place = places_to_edit(subject).at(0);
    EXPECT_TRUE(exists(project().root() / place.substr(0, place.find(':')))) << place;
  }
}

TEST(Task, ThePlaceIsTheFunctionThatTheStepNames) {
  EXPECT_EQ(places_to_edit(step_of("1a", 1)),
            Words{"stage1-sockets/starter/echo/frame_codec.cc:7"});
  EXPECT_EQ(places_to_edit(step_of("4a", 2)), Words{"stage4-raft/starter/election/election.cc:10"});
  EXPECT_TRUE(places_to_edit(step_of("4a", 4)).at(0).contains("replication/replication.cc:"));
  EXPECT_TRUE(places_to_edit(step_of("1a", 7)).at(0).contains("echo/connection.h:"));
}

TEST(Task, TheReadingIsJustTheSectionsThatTheStepLinksTo) {
  const std::vector<Passage> passages = passages_for(step_of("1a", 2));
  ASSERT_EQ(passages.size(), 1U);
  EXPECT_EQ(passages[0].title, "Frames");
  EXPECT_TRUE(passages[0].location.starts_with("stage1-sockets/lessons/1a-echo/README.md:"));
  EXPECT_LT(passages[0].text.size(), whole_chapter(step_of("1a", 2)).text.size() / 3);

  EXPECT_EQ(rules_for(step_of("4a", 2)), (Words{"4a.1", "4a.3"}));
}

TEST(Subject, OneTestReplacesTheSelectionButKeepsTheOtherOptions) {
  EXPECT_EQ(command_line(grade_arguments(project(), step_of("1a", 2, {"--seed", "7"}))),
            "./lab grade 1a --step 2 --seed 7");
  EXPECT_EQ(command_line(grade_arguments(project(), step_of("1a", 2, {"--seed", "7"}), "A.B")),
            "./lab grade 1a --test A.B --seed 7");

  const Subject ours = step_of("1a", 2, {"--reference"});
  EXPECT_FALSE(ours.follows_steps());
  EXPECT_EQ(command_line(grade_arguments(project(), ours)), "./lab grade 1a --reference --step 2");
  EXPECT_EQ(command_line(grade_arguments(project(), ours, "A.B")),
            "./lab grade 1a --test A.B --reference");
}

}  // namespace
}  // namespace octet::watch
