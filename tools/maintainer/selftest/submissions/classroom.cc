#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <regex>

#include "graders/catalog/catalog.h"
#include "runtime/read_file.h"
#include "tools/maintainer/selftest/submissions/attack.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/sources.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// A sample class in build/dev/class/ whose submissions exercise the failure cases. Its assignment
/// has only three small parts, because sealed grading of a whole stage takes minutes per student.
class SampleClass {
 public:
  explicit SampleClass(const Request& request)
      : stage_(request.project.stage("2")),
        program_(lab::build_folder(request.project, "dev") / "tools/lab_staff"),
        folder_(lab::build_folder(request.project, "dev") / "class") {
    fs::remove_all(folder_);
    fs::create_directories(submissions());
    lab::write_file(folder_ / "course.yaml",
                    "start: 2020-01-01\nassignments: [{name: clocks, parts: [2a, 2b, 2e], "
                    "due: 2020-02-01, weight: 1}]");

    hand_in("ann", "reference");
    hand_in("bob", "reference");
    apply_mutant("bob", "103_orders_by_time_alone");
    hand_in("cem", "reference");
    std::ofstream(submissions() / "cem/clocks/lamport_clock.cc", std::ios::app)
        << "int x = ;\n#line 1 \"x\\nKilled\\n\"\n#error as if the machine had no memory\n";
    std::ofstream(submissions() / "cem/clocks/cem's.cc") << "// a name that needs quotes\n";
    hand_in("dan lee", "starter");
    std::ofstream(submissions() / "eva.zip") << "PK";  // truncated upload
    pack("gül", "ann");
    hand_in("hana", "reference");
    fs::rename(submissions() / "hana/clocks/lamport_clock.cc",
               submissions() / "hana/clocks/mine.cc");
  }

  /// Submits only a Lamport clock, modified to contain `attack`.
  void hand_in(Attack attack) const {
    using Kind = variants::EditLine::Kind;
    constexpr const char* signature =
        "bool comes_before(const LamportTimestamp& left, const LamportTimestamp& right) {";
    attack.variant.edits.push_back(variants::Edit{// So that it earns no honest point.
                                                  {Kind::keep, signature},
                                                  {Kind::add, "  return false;"}});

    variants::Sources sources;
    for (const std::string file : {"clocks/lamport_clock.h", "clocks/lamport_clock.cc"}) {
      sources[file] = read_file(stage_.folder / "reference" / file);
    }
    variants::Sources files = variants::apply_variant(attack.variant, sources);
    files.merge(sources);

    static const std::regex chosen("octet_variant");
    const fs::path folder = submissions() / attack.variant.name;
    for (const auto& [file, text] : files) {
      lab::write_with_folders(
          folder / file, std::regex_replace(text, chosen, std::to_string(attack.variant.number())));
    }
  }

  lab::Captured grade() const {
    return lab::capture({"env", "-C", folder_, program_, "grade-class", "clocks", "submissions",
                         "--out", "results"});
  }

  /// Regrades one student, ignoring existing results.
  lab::Captured regrade(const std::string& student) const {
    fs::create_directories(folder_ / "again");
    fs::copy(submissions() / student, folder_ / "again" / student, fs::copy_options::recursive);
    return lab::capture({"env", "-C", folder_, program_, "grade-class", "clocks", "again", "--out",
                         "results", "--regrade"});
  }

  /// Grades everybody again with a linker that always fails.
  lab::Captured regrade_with_broken_linker() const {
    const fs::path ninja = folder_ / "bin/ninja";
    lab::write_with_folders(ninja, R"(#!/bin/sh
PATH=${PATH#*:} ninja "$@" | sed 's| -fno-lto | -Wl,--broken |'
)");
    fs::permissions(ninja, fs::perms::owner_all);
    return lab::capture({"sh", "-c", R"(PATH="$0:$PATH" "$@")", ninja.parent_path(), "env", "-C",
                         folder_, program_, "grade-class", "clocks", "submissions", "--out",
                         "results", "--regrade"});
  }

  /// Submits `student`'s files as Eve's next attempt at part 2a, and returns her report. The
  /// assignment is still open and hides the Hybrid tests.
  std::string report_before_deadline(const std::string& student) const {
    lab::write_file(folder_ / "open.yaml",
                    "start: 2020-01-01\nassignments: [{name: a, parts: [2a], due: 2200-01-01, "
                    "weight: 1, hidden: [Hybrid.*]}]");
    fs::create_directories(folder_ / student);
    fs::copy(submissions() / student, folder_ / student / "eve", fs::copy_options::recursive);
    lab::must_run({program_, "grade-class", "a", folder_ / student, "--course",
                   folder_ / "open.yaml", "--out", folder_ / "term"});
    return read_file(folder_ / "term/a/students/eve.html");
  }

  /// The student's row in results.csv.
  std::string row_of(const std::string& student) const {
    for (const std::string& row : lab::lines_of(page("results.csv"))) {
      if (row.starts_with(student + ",")) return row;
    }
    return "no row";
  }

  std::string page(const std::string& name) const {
    return try_read_file(folder_ / "results/clocks" / name).value_or("");
  }

 private:
  fs::path submissions() const { return folder_ / "submissions"; }

  void hand_in(const std::string& student, const std::string& solution) const {
    fs::copy(stage_.folder / solution, submissions() / student, fs::copy_options::recursive);
  }

  void apply_mutant(const std::string& student, const std::string& variant) const {
    const fs::path folder = submissions() / student;
    const auto all = variants::read_catalogs(stage_.grader());
    const auto chosen = std::ranges::find(all, variant, &variants::Variant::name);
    if (chosen == all.end()) throw lab::Failure("there is no mutant " + variant);
    for (const auto& [file, text] : variants::apply_variant(*chosen, lab::read_sources(folder))) {
      std::ofstream(folder / file) << text;
    }
  }

  /// Submits a copy of another student's files as a nested archive.
  void pack(const std::string& student, const std::string& other) const {
    const fs::path inner = folder_ / "stage2.zip";
    const fs::path outer = submissions() / (student + ".zip");
    lab::capture(
        {"env", "-C", submissions(), "cmake", "-E", "tar", "cf", inner, "--format=zip", other});
    lab::capture(
        {"env", "-C", folder_, "cmake", "-E", "tar", "cf", outer, "--format=zip", "stage2.zip"});
  }

  lab::StageFolder stage_;
  fs::path program_;
  fs::path folder_;
};

/// By default we use only the attacks that require sealed grading, because the full catalog takes
/// ten minutes.
std::vector<Attack> attacks_for(const Request& request) {
  const fs::path folder = request.project.root() / "graders/attacks";
  std::vector<Attack> attacks = read_attacks(folder / "running.md");
  std::ranges::move(read_attacks(folder / "compiling.md"), std::back_inserter(attacks));
  if (!request.every_test)
    std::erase_if(attacks, [](const Attack& attack) { return !attack.needs_sealing; });
  return attacks;
}

/// Checks that the attack scores zero and is flagged in results.csv.
Check check_attack(const SampleClass& sample, const std::string& name) {
  const std::string row = sample.row_of(name);
  const bool has_nothing = row.starts_with(name + ",0,0,");
  const bool is_named = !row.ends_with(",") || row.find("does not compile") != std::string::npos;
  return {"attack " + name + " earns no points and is flagged in results.csv",
          has_nothing && is_named ? "" : row};
}

Check check_text(const std::string& what, const std::string& text, const std::string& expected) {
  const bool is_there = text.find(expected) != std::string::npos;
  return {what, is_there ? "" : fmt::format("\"{}\" is not in: {}", expected, text.substr(0, 500))};
}

}  // namespace

Checks check_class(const Request& request) {
  const SampleClass sample(request);
  const std::vector<Attack> attacks = attacks_for(request);
  for (const Attack& attack : attacks) sample.hand_in(attack);

  const lab::Captured first = sample.grade();
  if (first.status != 0) return {{"a class is graded", first.output}};
  const lab::Captured second = sample.grade();
  const lab::Captured third = sample.regrade("cem");
  const lab::Captured broken = sample.regrade_with_broken_linker();

  Checks checks = {
      check_text("a nested archive is graded", sample.row_of("gül"), "gül,40,0,22,8,"),
      check_text("a student can rename a starter file", sample.row_of("hana"), "hana,40,0,22,8,"),
      check_text("a safety violation caps the score of its part", sample.row_of("bob"),
                 "bob,33.4,0,15.4,8,"),
      check_text("a compile error is reported", sample.row_of("cem"),
                 ",does not compile: clocks/lamport_clock.cc:"),
      check_text("a compile error costs only the parts that need the file", sample.row_of("cem"),
                 "cem,8,0,0,8,0,"),
      check_text("the starter waits to be confirmed as absent", sample.row_of("dan lee"),
                 "the upload has no work on this assignment"),
      check_text("a broken archive is reported", sample.row_of("eva"), "cannot be unpacked"),
      check_text("a student's report shows the failed test", sample.page("students/bob.html"),
                 "Lamport.TheOrderIsStrictAndTotal"),
      check_text("one student can be graded again", third.output,
                 "[1/1] cem: 8 of 40; a part does not compile"),
      check_text("a broken linker is not a student's mistake", broken.output,
                 "this machine cannot build even an empty submission"),
      check_text("visible tests give feedback", sample.report_before_deadline("bob"),
                 "Lamport.TheOrderIsStrictAndTotal"),
      check_text("a student gets no new feedback once hidden tests have run on her code",
                 sample.report_before_deadline("ann"), "you can run yourself, are withheld"),
      {"nobody is graded twice",
       second.output.find("[1/") == std::string::npos ? "" : second.output}};

  checks.push_back(check_text("the class report flags identical submissions",
                              sample.page("class.html"), "100% of the shorter one"));
  for (const Attack& attack : attacks) checks.push_back(check_attack(sample, attack.variant.name));
  return checks;
}

}  // namespace octet::selftest
