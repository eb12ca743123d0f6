#pragma once

#include <fmt/format.h>

#include "runtime/read_file.h"
#include "tools/instructor/class/class_run.h"
#include "tools/instructor/class/reports/books.h"
#include "tools/instructor/class/term_run.h"
#include "tools/instructor/class/tests/fixture.h"
#include "tools/shared/project/parts.h"

namespace octet::classroom {

/// Stands in for the tests of `part`, by reading the score from the solution.
inline AttemptResults fake_grade(const Attempt& attempt, const std::string& part) {
  return scoring(std::stoi(attempt.files.at(fmt::format("{0}/{0}.cc", part))), part);
}

/// Fake course with parts 1a (40 points), 1b (60) and 2a (100), and one git repository per student.
/// Each part's "solution" is a file containing the score that it should receive.
class Term {
 public:
  Term() {
    auto stages = nlohmann::json::parse(R"([
        {"number": 1, "name": "x", "nodes": false, "uses": [], "parts": []},
        {"number": 2, "name": "x", "nodes": false, "uses": [], "parts": []}])");
    for (const auto& [id, points] :
         {std::pair<std::string, int>("1a", 40), {"1b", 60}, {"2a", 100}}) {
      nlohmann::json part = {{"points", points}, {"hours", 1}, {"challenge", false}};
      part["id"] = part["folder"] = part["title"] = part["suites"][0] = id;
      stages[id[0] == '1' ? 0 : 1]["parts"].push_back(part);
      write_with_folders(path("tree") / file_of(id), "0");
    }

    for (const char* name : {"runtime", "checker", "graders/harness", "graders/stage1-x",
                             "graders/stage2-x", "stage1-x/api", "stage2-x/api", "cmake"}) {
      fs::create_directories(path("tree") / name);
    }

    write_with_folders(path("tree/build/dev/stages.json"), stages.dump());
    write_with_folders(path("tree/tools/released.txt"),
                       "1 ./ *.md\n1 runtime/ *\n1 library/ *\n1 STAGE/** *\n");
    record_digests();
  }

  /// Vouches for the current starters.
  void record_digests() const {
    for (const lab::StageFolder& stage : project().stages()) {
      for (const auto& [file, text] : lab::starter_digests(stage)) write_with_folders(file, text);
    }
  }

  fs::path path(const fs::path& name) const { return folder_.path() / name; }
  lab::Project project() const { return lab::Project(path("tree")); }
  std::string read(const char* file) const { return read_file(path("results") / file); }

  void solve(const fs::path& folder, const std::string& part, int points) const {
    write_with_folders(path(folder) / file_of(part), std::to_string(points));
  }

  /// Commits the student's files, amending the last commit if `amends` is set, and returns the
  /// hash.
  std::string commit(const std::string& student, plan::Timestamp date, bool amends = false) const {
    const char* const script = R"(
        set -e
        cd "$0"
        git init -q -b main --template=
        git add .
        GIT_COMMITTER_DATE="$1" git -c user.name=x -c user.email=x@y commit -q --allow-empty -m $$ --date "$1" $2)";
    lab::must_run({"sh", "-c", script, path(student),
                   fmt::format("@{} +0000", date.time_since_epoch().count()),
                   amends ? "--amend" : ""});
    return lab::last_line(lab::capture({"git", "-C", path(student), "rev-parse", "HEAD"}).output);
  }

  /// Returns a job that reads these students' repositories and the "mail" folder but grades
  /// nothing, as on a broken machine.
  Job job(const plan::Course& course, const std::string& name, const plan::Team& students,
          plan::Timestamp now) const {
    std::string list;
    for (const std::string& student : students) list += path(student).string() + "\n";
    write_with_folders(path("list"), list);

    std::vector<fs::path> sources;
    if (!list.empty()) sources.push_back(path("list"));
    if (fs::exists(path("mail"))) sources.push_back(path("mail"));

    return {.course = course,
            .assignment = course.assignment(name),
            .sources = sources,
            .root = path("results"),
            .formats = {"canvas", "moodle"},
            .enrolls_unknown = enrolls_unknown,
            .delegate = [] {},
            .clock = [now] { return now; }};
  }

  /// Runs the job with a fake grader, in which A.Hidden always fails.
  void grade(Job job) const {
    job.delegate = nullptr;
    job.grader = [id = job.assignment.stage.parts.front().id](const Attempt& attempt,
                                                              const GradingOptions& options) {
      AttemptResults grade = fake_grade(attempt, id);
      if (options.tests.empty()) grade.tests.push_back({"A.Hidden", id});
      return grade;
    };
    (job.is_of_term ? run_term : grade_class)(project(), job);
  }

  /// Runs the job, and again with the key of any changes that stop it. Returns those changes.
  std::string accept(Job job) const {
    const std::string changes = error_of<UnacceptedChanges>([&] { grade(job); });
    if (changes.empty()) return changes;

    const std::string option = "--accept ";
    job.accepted = {changes.substr(changes.find(option) + option.size(), 8)};
    grade(job);
    return changes;
  }

  /// Runs the job, and then again to close its assignment.
  void close(Job job) const {
    grade(job);
    job.closes = true;
    grade(job);
  }

  bool enrolls_unknown = true;  // for tests that aren't about the roster

 private:
  static std::string file_of(const std::string& id) {
    return fmt::format("stage{0}-x/starter/{1}/{1}.cc", id[0], id);
  }

  TemporaryFolder folder_;
};

inline plan::Timestamp noon(int day_of_february) {
  return plan::Date(std::chrono::February / day_of_february / 2027) + std::chrono::hours(12);
}

}  // namespace octet::classroom
