#include <gtest/gtest.h>

#include <ranges>
#include <regex>

#include "runtime/random.h"
#include "tools/instructor/class/tests/term_test.h"

namespace octet::classroom {
namespace {

/// Ann has a final 40 in echo, and Bob a final 20.
class Finals : public TermTest {
 protected:
  Finals() {
    push("ann", 6, "1a", 40);
    push("bob", 6, "1a", 20);
    snapshot_on(8);
    grade_on(12);
  }

  /// Returns a job whose list has these lines, in which {} stands for our folder.
  Job with_list(const std::string& lines, int day, const char* name = "echo") const {
    const Job listing = job_on(day, name);
    write_with_folders(path("list"),
                       std::regex_replace(lines, std::regex(R"(\{\})"), path("").string()));
    return listing;
  }
};

TEST_F(Finals, AChangeStopsTheRunUntilItsKeyIsGiven) {
  const std::string before = read("reasons.csv") + read("_records/published.json");
  set_course("due: 2027-02-07, teams: [[ann, bob]]");
  Job wrong = job_on(20, "store");
  wrong.accepted = {"12345678"};
  EXPECT_THROW(grade(wrong), UnacceptedChanges);
  EXPECT_EQ(read("reasons.csv") + read("_records/published.json"), before);

  EXPECT_HAS(accept(job_on(20)),
             "echo: the final grade of bob would change from 20 points to 40 of 40");
  EXPECT_EQ(echo_of("bob"), "40 final");
}

TEST_F(Finals, ACorrectionIsItsOwnAcceptanceButOnlyForItsStudent) {
  set_course("due: 2027-02-07, corrections: {bob: {points: 30, reason: x}}");
  EXPECT_EQ(error_in(), "");

  set_course("due: 2027-02-07, teams: [[ann, bob]], corrections: {BOB: {points: 30, reason: y}}");
  EXPECT_HAS(error_in(), "ann would change from 40 points to 30");
  set_course("due: 2027-02-07");
  EXPECT_HAS(error_in(), "bob would lose the correction to 30 points");
}

TEST_F(Finals, NewWeightsChangeNoFinalTotal) {
  close_on(20, "store");
  EXPECT_HAS(read("registrar.csv"), "\n,ann,50\n");

  const std::string course = read_file(path("course.yaml"));
  write_with_folders(
      path("course.yaml"),
      std::regex_replace(course, std::regex(R"(1a\], weight: 1)"), "1a], weight: 3"));
  EXPECT_HAS(error_in(), "the final total of ann from 50 to 75");
}

TEST_F(Finals, WorkKeepsItsDateUnderANewUrl) {
  push("bob", 13, "1b", 30);
  grade(with_list("ann {}ann\nbob {}bob", 14));
  grade(with_list("ann file://{}ann\nbob file://{}bob", 28, "store"));
  EXPECT_HAS(read("gradebook.csv"), "\nbob,20,30,50,0,final\n");
}

TEST_F(Finals, AUrlThatWasListedByMistakeStopsCounting) {
  EXPECT_THROW(grade(with_list("ann {}bob\nbob {}ann", 20)), UnacceptedChanges);
  EXPECT_EQ(error_in(), "");
  EXPECT_EQ(echo_of("bob"), "20 final");
}

TEST_F(Finals, ACloneOfAClassmatesRepositoryIsOnTheList) {
  push("ann", 13, "1b", 60);
  lab::must_run({"git", "clone", "-q", path("ann"), path("eve")});
  push("eve", 14, "2a", 1);
  snapshot_on(15);
  EXPECT_HAS(grade_on(20, "store"), "  eve (60)\n    has the same commit or upload as ann");
  EXPECT_HAS(read("gradebook.csv"), "store is provisional\nbob,");
}

TEST_F(Finals, AnExcusedAssignmentLeavesTheTotal) {
  set_course("due: 2027-02-07, excused: [bob]");
  push("bob", 13, "1b", 45);
  close_on(20, "store");
  EXPECT_HAS(read("gradebook.csv"), "\nbob,excused,45,75,0,final\n");
  EXPECT_HAS(read("canvas.csv"), "\nbob,,,bob,,EX,45\n");
}

/// A term of daily runs, between which the staff edits the course file, the roster and the URLs.
class RandomEdits : public TermTest, public testing::WithParamInterface<std::uint64_t> {
 protected:
  void play() {
    write_with_folders(path("tree/graders/stage1-x/1a/a_test.cc"), "GRADED_TEST(A, One, 1, x)");
    write_with_folders(path("tree/graders/stage1-x/1a/b_test.cc"), "GRADED_TEST(A, Hidden, 1, x)");
    for (const char* const student : {"ann", "bob", "cem"})
      push(student, 6, "1a", 10 + 10 * below(4));

    for (int day = 7; day <= 20 && !HasFailure(); ++day) {
      if (day > 7) edit();
      push(below(2) == 0 ? "ann" : "bob", day, "1a", 10 + 10 * below(4));
      run(day);
    }
  }

 private:
  struct Files {
    std::vector<bool> keys = {true, true, true, false, false};
    int due = 7;
    int spelling = 0;  // of the names and the URLs
    bool has_swapped_urls = false;
  };

  int below(int bound) { return static_cast<int>(random_.below(bound)); }

  void edit() {
    const int choice = below(10);
    if (choice < 5) files_.keys[choice].flip();
    if (choice == 5) files_.due = 5 + below(5);
    if (choice == 6) files_.has_swapped_urls = !files_.has_swapped_urls;
    if (choice > 6) ++files_.spelling;
  }

  Job job_with_files(int day) const {
    constexpr const char* keys[] = {"hidden: [b_test.cc]", "extensions: {cem: 2027-02-10}",
                                    "corrections: {cem: {points: 7, reason: x}}",
                                    "teams: [[ann, bob]]", "excused: [cem]"};
    std::string chosen = fmt::format("due: 2027-02-{:02}", files_.due);
    for (const auto& [key, is_set] : std::views::zip(keys, files_.keys))
      chosen += is_set ? std::string(", ") + key : "";
    write_with_folders(
        path("course.yaml"),
        fmt::format("start: 2027-02-01\nroster: roster.csv\nlate: {{max_days: 3, free_days: 1, "
                    "penalty: 10}}\nassignments: [{{name: echo, parts: [1a], weight: 1, {}}}]",
                    chosen));

    std::string roster = "name,login,url\n";
    for (const std::string login : {"ann", "bob", "cem"}) {
      const std::string owner = !files_.has_swapped_urls || login == "cem" ? login
                                : login == "ann"                           ? "bob"
                                                                           : "ann";
      roster += fmt::format("Name{},{},{}{}\n", files_.spelling, login, path(owner).string(),
                            std::string(files_.spelling % 3, '/'));
    }
    write_with_folders(path("roster.csv"), roster);

    Job term = job_on(day);
    term.sources = {path("roster.csv")};
    term.is_of_term = true;
    return term;
  }

  /// Returns the points of the final grades, by login.
  std::map<std::string, std::string> finals() const {
    static const std::regex row(R"(Name\d+ \((\w+)\),echo,([^,]*),.*,final)");
    std::map<std::string, std::string> all;
    std::smatch found;
    for (const std::string& line : lab::lines_of(read("reasons.csv"))) {
      if (std::regex_match(line, found, row)) all[found[1]] = found[2];
    }
    return all;
  }

  /// After a stop, the staff either accepts the changes or undoes the edit.
  void run(int day) {
    SCOPED_TRACE(fmt::format("day {}", day));
    const std::string stop = error_of<UnacceptedChanges>([&] { grade(job_with_files(day)); });
    const bool accepts = !stop.empty() && below(2) == 0;
    if (!stop.empty() && !accepts) files_ = accepted_;

    std::map<std::string, std::string> now = finals();
    const bool decides_on_cem =
        (files_.keys[2] && !accepted_.keys[2]) || (files_.keys[4] && !accepted_.keys[4]);
    if (decides_on_cem) promised_.erase("cem");
    for (const auto& [student, points] : promised_) EXPECT_EQ(now[student], points) << student;

    const plan::Course course = job_with_files(day).course;
    if (noon(day) <= hidden_until_ && fs::exists(path("results/echo/students"))) {
      for (const fs::path& page : fs::directory_iterator(path("results/echo/students")))
        EXPECT_LACKS(read_file(page), "A.Hidden");
    }

    if (accepts) accept(job_with_files(day));
    accepted_ = files_;
    promised_ = finals();
    hidden_until_ = files_.keys[0] && hidden_until_ >= noon(day)
                        ? course.assignments[0].cutoffs_for({"cem"}).back()
                        : plan::Timestamp();
  }

  Random random_{GetParam(), "edits"};
  Files files_;
  Files accepted_;
  std::map<std::string, std::string> promised_;
  plan::Timestamp hidden_until_ = plan::Timestamp::max();
};

TEST_P(RandomEdits, ChangeNoFinalGradeAndRevealNothingWithoutAnAcceptance) {
  play();
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomEdits, testing::Range<std::uint64_t>(1, 4));

}  // namespace
}  // namespace octet::classroom
