#include "tools/instructor/exam/deck.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "runtime/temporary_folder.h"
#include "tools/instructor/exam/pool.h"
#include "tools/shared/console/errors.h"

namespace octet::exam {
namespace {

namespace fs = std::filesystem;
using Room = std::vector<std::vector<Question>>;  // a hand for each seat

std::vector<lab::StageFolder> main_path_through(int last_stage) {
  std::vector<lab::StageFolder> stages = lab::Project(OCTET_ROOT).stages();
  stages.resize(last_stage);
  for (lab::StageFolder& stage : stages)
    std::erase_if(stage.parts, [](const lab::Part& part) { return !part.on_main_path; });
  return stages;
}

const std::vector<Question>& pool_through(int last_stage) {
  static std::map<int, std::vector<Question>> pools;
  if (!pools.contains(last_stage))
    pools[last_stage] = read_questions(main_path_through(last_stage));
  return pools[last_stage];
}

Room deal_to_sixty(int last_stage, std::uint64_t seed) {
  Deck deck(pool_through(last_stage), seed);
  Room room(60);
  for (std::vector<Question>& hand : room) hand = deck.deal();
  return room;
}

TEST(Deck, DealsEachDifficultyFromUnrelatedCodeEvenIfThePoolIsSmall) {
  for (const std::vector<Question>& hand : deal_to_sixty(2, 1)) {
    std::string difficulties;
    std::map<std::string, int> copies;
    for (const Question& question : hand) {
      difficulties += question.drill.difficulty + ' ';
      for (const std::string& folder : question.part.links) ++copies[folder];
    }

    for (const Question& question : hand) EXPECT_EQ(copies[question.part.folder], 1);
    EXPECT_EQ(difficulties, "easy medium hard ");
  }
}

TEST(Deck, DealsHandsOfSimilarSize) {
  for (const int last_stage : {2, 3, 4, 8}) {
    std::set<int> sizes;
    for (const std::vector<Question>& hand : deal_to_sixty(last_stage, 1)) {
      sizes.insert(hand[0].lines + hand[1].lines + hand[2].lines);
      EXPECT_LE(hand[0].lines, std::max(hand[1].lines, hand[2].lines));
    }

    EXPECT_LE(*sizes.rbegin(), 1.5 * *sizes.begin()) << "through stage " << last_stage;
  }
}

TEST(Deck, GivesNeighborsDifferentPartsInAMidterm) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const Room room = deal_to_sixty(3, seed);
    for (std::size_t seat = 1; seat < room.size(); ++seat) {
      std::set<std::string> parts;
      for (const Question& question : room[seat - 1]) parts.insert(question.part.id);
      for (const Question& question : room[seat]) parts.insert(question.part.id);
      EXPECT_EQ(parts.size(), 6U) << "seed " << seed << ", seat " << seat;
    }
  }
}

TEST(Deck, SpreadsAMidtermsBugsAcrossTheRoom) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    std::map<std::string, int> next_allowed_seat;
    int seat = 0;
    for (const std::vector<Question>& hand : deal_to_sixty(3, seed)) {
      for (const Question& question : hand) {
        EXPECT_GE(seat, next_allowed_seat[question.drill.bug.name]) << "seed " << seed;
        next_allowed_seat[question.drill.bug.name] = seat + 3;
      }
      ++seat;
    }

    EXPECT_GE(next_allowed_seat.size(), 30U);
  }
}

TEST(Deck, RejectsAPoolOfOnePart) {
  EXPECT_THROW(Deck(pool_through(1), 1), lab::UsageError);
}

TEST(Pool, AnInstructorsOwnBugsReplaceOurs) {
  const TemporaryFolder own;
  const std::vector<lab::StageFolder> stages = main_path_through(2);
  fs::copy(stages[1].grader() / "rpc", own.path() / "rpc");

  const std::vector<Question> questions = read_questions(stages, own.path());
  ASSERT_FALSE(questions.empty());
  for (const Question& question : questions) EXPECT_EQ(question.part.id, "2c");

  fs::rename(own.path() / "rpc", own.path() / "rcp");
  EXPECT_THROW(read_questions(stages, own.path()), lab::Failure);
}

}  // namespace
}  // namespace octet::exam
