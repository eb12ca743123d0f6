#include <gtest/gtest.h>

#include "runtime/random.h"
#include "tools/instructor/class/gradebook/gradebook.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/spreadsheets/csv_rows.h"
#include "tools/instructor/class/tests/term_test.h"

namespace octet::classroom {
namespace {

struct Person {
  int id = 0;
  std::string name = {};
  int section = 0;
  int points = 0;  // 0 if she hands in nothing
  bool has_stray_file = false;

  bool is_seen_in_time = false;
  bool is_collected = false;
  bool is_collected_after_late_days = false;

  bool has_evidence() const {
    if (points == 0 || !is_seen_in_time) return false;
    return points == 40 || (!has_stray_file && is_collected_after_late_days);
  }
};

/// A class on Canvas with namesakes and renamed students, whose sections are downloaded separately.
class RandomRosters : public TermTest, public testing::WithParamInterface<std::uint64_t> {
 protected:
  RandomRosters() {
    enrolls_unknown = false;
    set_course("due: 2027-02-07", "roster: roster.csv");
    for (int id = 101; id <= 106; ++id) {
      people_.push_back({.id = id, .name = any_name(), .section = id % 2});
      people_.back().points = id <= 102 ? 40 : 10 * below(5);  // so that no download is empty
      people_.back().has_stray_file = below(3) == 0;
    }
  }

  void play() {
    for (const int day : {8, 9, 12, 13, 14, 15}) {
      people_[below(6)].name = any_name();
      write_roster();
      download(below(2), day);

      Job echo = job_on(day);
      echo.closes = below(3) == 0;
      if (echo.closes) confirmed_ = shown_;
      grade(echo);

      for (const Person& person : people_) {
        if (day >= 12 || person.points == 40) shown_[person.id] = person.is_collected;
      }
      check(day);
    }
  }

 private:
  int below(int bound) { return static_cast<int>(random_.below(bound)); }
  std::string any_name() {
    return below(2) == 0 ? "Chen, Wei" : fmt::format("Lee{}, Ann", below(3));
  }

  void write_roster() const {
    std::string table = "Student,ID,SIS User ID,SIS Login ID,Section\n";
    for (const Person& each : people_)
      table += fmt::format("\"{0}\",{1},,u{1},{2}\n", each.name, each.id, each.section);
    write_with_folders(path("roster.csv"), table);
  }

  void download(int section, int day) {
    fs::remove_all(path("mail"));
    fs::create_directories(path("mail"));
    for (Person& person : people_) {
      if (person.section != section || person.points == 0) continue;
      person.is_seen_in_time |= day == 8;
      person.is_collected = true;
      person.is_collected_after_late_days |= day >= 12;

      const fs::path work = fmt::format("work{}", person.id);
      solve(work, "1a", person.points);
      write_with_folders(path(work) / "stage1-x/starter/1b/1b.cc", std::to_string(person.id));
      if (person.has_stray_file) write_with_folders(path(work) / "solution.7z", "7z");
      const std::string file = fmt::format("name{}_{}_1_x.tar", below(100), person.id);
      lab::must_run({"tar", "-C", path(work), "-cf", path("mail") / file, "."});
    }
  }

  void check(int day) const {
    const RecordsFolder folder(path("results"));
    const plan::Course course = job_on(day).course;
    const Records records = folder.read();
    const Gradebook book = make_gradebook(course, records, folder.read_scores());
    ASSERT_EQ(book.rows.size(), people_.size());

    for (const Person& person : people_) {
      SCOPED_TRACE(fmt::format("student {} on day {}", person.id, day));
      const std::string label = fmt::format("{} (u{})", first_name_first(person.name), person.id);
      const GradebookEntry& entry = book.entry(label, "echo");

      const bool is_confirmed =
          confirmed_.contains(person.id) && confirmed_.at(person.id) == person.is_collected;
      if (entry.status == Status::final) EXPECT_TRUE(person.has_evidence() || is_confirmed);
      if (person.has_evidence()) EXPECT_EQ(entry.status, Status::final);
      if (person.is_seen_in_time) EXPECT_EQ(entry.points, person.points);
      if (entry.points > 0) EXPECT_EQ(entry.points, person.points);
    }

    std::set<std::string> ids;
    for (const Row& row : split_csv(read("canvas.csv"), ',').rows) {
      EXPECT_TRUE(ids.insert(row.cells.at(1)).second) << "two rows for " << row.cells.at(1);
      EXPECT_NE(row.cells.back(), "");
    }
  }

  Random random_{GetParam(), "rosters"};
  std::vector<Person> people_;
  std::map<int, bool> shown_;  // by ID: whether we had her upload when the staff last saw a list
  std::map<int, bool> confirmed_;
};

TEST_P(RandomRosters, NoGradeIsFinalWithoutEvidenceOrAConfirmation) {
  play();
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomRosters, testing::Range<std::uint64_t>(1, 7));

}  // namespace
}  // namespace octet::classroom
