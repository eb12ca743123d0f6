// The files in stored/VERSION were written by that release, in a student's .lab/. Never edit them.
// When a format changes, add the files of the last release that wrote the old one.
#include <gtest/gtest.h>

#include <sstream>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "runtime/trace/json_lines.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/stored_json.h"
#include "tools/shared/grading/grades.h"
#include "tools/student/plan/pace.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

/// A project whose .lab/ was written by an earlier release.
class OldProject : public Project {
 public:
  OldProject(const TemporaryFolder& folder, const std::string& release) : Project(folder.path()) {
    write_with_folders(root() / "build/dev/stages.json", read_file(OCTET_BUILD "/stages.json"));
    fs::copy(OCTET_ROOT "/tools/tests/stored/" + release, state(), fs::copy_options::recursive);
  }
};

TEST(StoredData, OldGradesOpenWholeAndKeepTheirScores) {
  for (const auto& [release, score] : {std::pair("5.2.0", 12.43), {"5.3.0", 5.73}}) {
    const TemporaryFolder folder;
    const OldProject project(folder, release);
    const fs::path file = project.state() / "grades/stage2.json";
    const json before = json::parse(read_file(file));

    const SavedGrades saved(project);
    EXPECT_EQ(saved.last(2).value().score().value(), score);
    saved.save(saved.last(2).value());

    const json after = json::parse(read_file(file));
    EXPECT_EQ(after.at("format_version"), 1);
    for (const json& change : json::diff(before, after))
      EXPECT_EQ(change.at("op"), "add") << change;
  }
}

TEST(StoredData, OldPlansKeepTheirPartsAndDates) {
  const TemporaryFolder first;
  const OldProject of_5_2(first, "5.2.0");
  EXPECT_EQ(plan::planned_parts(of_5_2).size(), 8U);
  EXPECT_EQ(plan::pace(of_5_2, *plan::read_date("2027-01-01")), "Your plan begins on 2027-01-04.");

  const TemporaryFolder second;
  const OldProject of_5_3(second, "5.3.0");
  EXPECT_EQ(plan::planned_parts(of_5_3), (std::vector<std::string>{"2a", "2c"}));
  EXPECT_TRUE(plan::pace(of_5_3, *plan::read_date("2027-02-08")).ends_with("and 7 are due."));
}

TEST(StoredData, AnOldTraceOpensWhole) {
  const std::string file = read_file(OCTET_ROOT "/tools/tests/stored/5.3.0/run.trace");
  std::istringstream in(file);
  std::ostringstream out;
  trace::write_json_lines(out, trace::read_json_lines(in));
  EXPECT_EQ(out.str(), file);
}

TEST(StoredData, ALaterReleasesFilesAreRefusedUntouched) {
  const TemporaryFolder folder;
  const OldProject project(folder, "5.3.0");
  const std::string newer = R"({"format_version":2})";
  write_file(project.state() / "grades/stage2.json", newer);
  write_file(project.state() / "plan.json", newer);

  EXPECT_THROW(SavedGrades(project).last(2), RefusedFile);
  EXPECT_THROW(SavedGrades(project).save({.stage = 2}), RefusedFile);
  EXPECT_THROW(plan::planned_parts(project), RefusedFile);
  EXPECT_THROW(plan::save_plan(project, {}, /*hours_per_week=*/5, plan::Date()), RefusedFile);

  EXPECT_EQ(read_file(project.state() / "grades/stage2.json"), newer);
  EXPECT_EQ(read_file(project.state() / "plan.json"), newer);
}

}  // namespace
}  // namespace octet::lab
