#include "tools/instructor/exam/exam.h"

#include "runtime/text/untrusted_text.h"
#include "tools/instructor/exam/deck.h"
#include "tools/instructor/release/students_tree.h"
#include "tools/instructor/release/syllabus.h"
#include "tools/shared/project/graded_tests.h"
#include "tools/shared/project/grader_run.h"
#include "tools/shared/project/parts.h"
#include "tools/shared/submission/sealed.h"
#include "tools/shared/submission/submission_compiler.h"
#include "tools/shared/system/csv_cell.h"
#include "tools/shared/system/files.h"
#include "tools/shared/system/terminal.h"
#include "tools/shared/system/yaml_value.h"
#include "tools/student/drill/working_folder.h"

namespace octet::exam {
namespace {

namespace fs = std::filesystem;

/// Grades exam folders, compiling each part's grader on first use.
class Examiner {
 public:
  Examiner(const lab::Project& project, std::vector<fs::path> secrets)
      : project_(project), secrets_(std::move(secrets)) {}

  /// Explains why a folder fails, or returns "" if it passes.
  std::string problem_of(const fs::path& folder, const std::string& part) try {
    if (!is_directory(folder) || is_symlink(folder) || is_symlink(folder.parent_path()))
      return "not handed in";

    const lab::StageFolder whole = project_.stage(part.substr(0, 1));
    check_part_ids(whole, {part});
    const lab::StageFolder stage = with_only(whole, select_parts(whole, {part}));
    const auto& compiler =
        compilers_.try_emplace(part, project_, stage, /*is_sealed=*/true).first->second;
    lab::check_jail();
    check_hidden(project_, stage, secrets_);

    const lab::Submission submission = read_submission(folder, whole);
    const TemporaryFolder build;
    lab::Command grader = compiler.compile(with_starter_files(submission, whole),
                                           perhaps_replaced(submission), build.path());
    grader.insert(grader.end(), {"--part", part, "--verdict-only"});
    const std::vector<std::string> failed = lab::run_grader(grader).grade().failed_tests();
    return failed.empty() ? "" : failed.front() + " fails";
  } catch (const lab::DoesNotCompile& error) {
    if (!compilers_.contains(part)) throw;  // the error is in our grader, not the submission
    return printable_line(error.what());
  }

 private:
  const lab::Project& project_;
  std::vector<fs::path> secrets_;
  std::map<std::string, lab::SubmissionCompiler> compilers_;
};

}  // namespace

void write_exam(const lab::Project& project, release::Contents contents, const fs::path& roster,
                std::uint64_t seed, const fs::path& out) {
  if (!is_regular_file(roster)) throw lab::Failure("there is no file " + roster.string());

  contents.has_hints = false;
  contents.deadlines.clear();
  write_students_tree(project, contents, out / "octet");
  lab::write_file(out / "octet/README.md",
                  read_file(project.root() / "tools/instructor/exam/instructions.txt"));

  std::vector<Question> pool;
  for (const lab::StageFolder& stage : syllabus(project.stages(), contents)) {
    for (const lab::Part& part : stage.parts) {
      // The exam's tree has no solutions to earlier stages for such a part to run on.
      if (std::ranges::find_first_of(part.needs, stage.uses) != part.needs.end()) continue;
      for (const drill::Drill& each : drill::read_pool(stage, part, drill::exam_file).drills) {
        if (tests_of(out / "octet", stage).contains(each.test)) pool.push_back({stage, part, each});
      }
    }
  }

  Deck deck(std::move(pool), seed);
  std::string key;
  for (const std::string& name : lab::lines_of(read_file(roster))) {
    if (name.empty()) continue;
    const fs::path folder = out / "students" / name;
    if (name[0] == '.' || name.find('/') != name.npos || printable_line(name) != name ||
        exists(folder)) {
      throw lab::Failure(
          fmt::format("\"{}\" appears twice in the roster or is not a valid folder name",
                      printable_line(name)));
    }

    key += nlohmann::json(name).dump() + ":\n";
    int number = 0;
    for (const auto& [stage, part, drill] : deck.deal()) {
      write_drill(stage, part, drill, folder / fmt::format("bug-{}", ++number));
      key += fmt::format("  bug-{}: {{part: {}, mutant: {}}}\n", number, part.id, drill.bug.name);
    }
  }

  if (key.empty()) throw lab::Failure("the roster is empty; write one name per line");
  lab::write_file(out / "key.yaml", key);
}

void grade_exam(const lab::Project& project, const fs::path& key, const fs::path& handed_in,
                const fs::path& out) {
  const auto students = lab::YamlValue::load(key).entries();
  if (!is_directory(handed_in)) throw lab::Failure("there is no folder " + handed_in.string());
  for (const fs::path& folder : fs::directory_iterator(handed_in)) {
    if (students.contains(folder.filename()) || lab::is_tool_artifact(folder.filename())) continue;
    throw lab::Failure(fmt::format("{} is not in the roster; rename or remove it",
                                   printable_line(folder.string())));
  }

  Examiner examiner(project, {absolute(key), absolute(handed_in)});
  std::string table = "name,bug,part,result,reason\n";
  std::string fault;
  for (const auto& [name, bugs] : students) {
    for (const auto& [bug, question] : bugs.entries()) {
      const std::string part = question.at("part").text();
      std::string result = "no result";
      std::string reason;
      try {
        reason = examiner.problem_of(handed_in / name / bug, part);
        result = reason.empty() ? "pass" : "fail";
      } catch (const lab::NoResult& error) {
        reason = fault = error.what();
      } catch (const std::system_error& error) {  // such as a path that is too long
        reason = fault = fmt::format("cannot read {}/{}: {}", name, bug, error.code().message());
      }
      lab::print_now(fmt::format("{}, {}: {}  {}", name, bug, result, reason));
      table += fmt::format("{},{},{},{},{}\n", lab::csv_cell(name), bug, part, result,
                           lab::csv_cell(reason));
    }
  }

  lab::write_with_folders(out / "exam.csv", table);
  lab::print_now((out / "exam.csv").string());
  if (!fault.empty()) throw lab::NoResult(fault);
}

}  // namespace octet::exam
