#include <fmt/format.h>

#include "runtime/terminal/screen.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/building/build.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/yaml_value.h"
#include "tools/shared/grading/open_drills.h"
#include "tools/student/drill/hunt.h"
#include "tools/student/drill/working_folder.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

struct Options {
  std::string what;  // "4b", "4b-2" or a folder
  bool give_up = false;
  bool hunt = false;
  bool prepare = false;
};

fs::path folder_of(const Project& project, const Part& part, std::size_t number) {
  return fs::proximate(drills_folder(project) / fmt::format("{}-{}", part.id, number));
}

/// Returns the folders bug-1, bug-2 and so on, which exist only in an exam's tree.
std::vector<fs::path> exam_folders(const Project& project) {
  std::vector<fs::path> folders;
  for (std::size_t number = 1; number <= drill::difficulties.size(); ++number) {
    const fs::path folder = project.root() / fmt::format("bug-{}", number);
    if (exists(folder / incident_file)) folders.push_back(folder);
  }
  return folders;
}

/// Installs and builds what an exam needs, without showing any incident.
int prepare_exam(const Project& project) {
  const std::vector<fs::path> folders = exam_folders(project);
  if (folders.empty()) throw Failure("first put the exam's folders bug-1 to bug-3 next to ./lab");

  install_packages(project, {"exam.txt"});
  build_tool(project, "lab_grade");
  for (const fs::path& folder : folders) {
    const std::string part = YamlValue::load(folder / incident_file).at("part").text();
    const StageFolder stage = project.stage(part.substr(0, 1));
    if (stage.nodes) {
      build_tool(project, "lab_replay");
      build_tool(project, "lab_view");
    }

    drill::open_drill(project, stage, folder);
    for (const char* const sanitizer : {"", "debug"}) {
      const GraderProgram built(
          project, stage, {.kind = SolutionKind::drill, .parts = {part}, .sanitizer = sanitizer});
    }
    fmt::print("{} is ready\n", folder.filename().string());
  }

  fmt::print("This machine can now go offline. To begin: ./lab drill bug-1\n");
  return 0;
}

int list_drills(const Project& project) {
  if (!exam_folders(project).empty()) {
    fmt::print("{}", read_file(project.root() / "README.md"));
    return 0;
  }

  std::string list;
  std::string first_part;
  for (const StageFolder& stage : project.stages()) {
    for (const Part& part : stage.parts) {
      const std::size_t count = drill::read_pool(stage, part).drills.size();
      std::size_t done = 0;
      for (std::size_t n = 1; n <= count; ++n)
        done += exists(folder_of(project, part, n) / answer_file);
      if (count == 0) continue;
      list += fmt::format("  {}  {} of {} done  {}\n", part.id, done, count, part.title);
      if (first_part.empty()) first_part = part.id;
    }
  }
  if (list.empty())
    throw Failure("drills come with our solutions, and your course has released none yet");
  fmt::print("{}\nStart one: ./lab drill {}\n", list, first_part);
  return 0;
}

/// Prints the incident report and runs the failing test, followed by all of the part's tests if
/// that one passes.
bool is_repaired(const Project& project, const fs::path& folder, const std::string& name) {
  const YamlValue incident = YamlValue::load(folder / incident_file);
  const std::string stage = incident.at("part").text().substr(0, 1);
  drill::open_drill(project, project.stage(stage), folder);

  const std::optional<Screen> screen = stdout_screen();
  const std::string report =
      wrap_text("Incident: " + printable(incident.at("report").text()) + "\n\n",
                screen.value_or(Screen()).columns);
  print_wrapped(report);
  if (screen) {  // tell the grader how many screen rows remain below the report
    const std::size_t rows = screen->rows - std::min(screen->rows - 1, lines_of(report).size());
    setenv("COLUMNS", std::to_string(screen->columns).c_str(), 1);
    setenv("LINES", std::to_string(rows).c_str(), 1);
  }

  const std::string lab = fs::read_symlink("/proc/self/exe");
  int status = run({lab, "grade", stage, "--drill", "--test", incident.at("test").text()});
  if (status == 0) {
    print_wrapped("\nThat run passes now. Next come the part's other tests.\n\n");
    status = run({lab, "grade", stage, "--drill"});
  }

  if (status > 1) std::exit(status);
  if (status == 1)
    fmt::print("Fix the bug in {}, then run: ./lab drill {}\n", (folder / "").string(), name);
  return status == 0;
}

void reveal(const StageFolder& stage, const Part& part, const drill::Drill& drill,
            const fs::path& folder) {
  const TemporaryFolder both;
  drill::write_sources(drill::sources_with(stage, part, drill.bug), both.path() / "bug");
  drill::write_sources(drill::sources_with(stage, part), both.path() / "fix");

  std::string answer = wrap_text(drill.explanation, 80) + "\nOur fix:\n";
  for (const std::string& line :
       lines_of(capture({"env", "-C", both.path(), "diff", "-rpU1", "bug", "fix"}).output)) {
    if (line.starts_with("diff ") || line.starts_with("--- ")) continue;
    answer += (line.starts_with("+++ fix/") ? line.substr(8, line.find('\t') - 8) : line) + '\n';
  }

  write_file(folder / answer_file, answer);
  fmt::print("\n{}", answer);
}

/// Returns 2 for "4b-2", or the number of the first unfinished drill for "4b".
std::size_t chosen_number(const Project& project, const Part& part, std::size_t count,
                          const std::string& what) {
  if (count == 0)
    throw Failure(fmt::format("part {} has no drills; ./lab drill lists them", part.id));
  for (std::size_t number = 1; number <= count; ++number) {
    const fs::path folder = folder_of(project, part, number);
    if (what == part.id ? !exists(folder / answer_file) : what == folder.filename()) return number;
  }
  throw UsageError(fmt::format("part {0} has the drills {0}-1 to {0}-{1}{2}", part.id, count,
                               what == part.id ? ", and you have finished them all" : ""));
}

int practice(const Project& project, const StageFolder& stage, const Part& part,
             const Options& options) {
  if (!has_reference(project, part.id))
    throw Failure("drills come with our solutions, and your course has not released " + part.id);
  if (options.hunt) return drill::hunt(project, stage, part);

  const std::vector<drill::Drill> drills = drill::read_pool(stage, part).drills;
  const std::size_t number = chosen_number(project, part, drills.size(), options.what);
  const fs::path folder = folder_of(project, part, number);
  const bool is_new = !exists(folder);
  if (is_new) write_drill(stage, part, drills[number - 1], folder);

  if (!options.give_up && !is_repaired(project, folder, options.what)) return is_new ? 0 : 1;
  reveal(stage, part, drills[number - 1], folder);
  fmt::print("\nNext: ./lab drill{}\n", number < drills.size() ? " " + part.id : "");
  return 0;
}

int run_drill(const Project& project, const Options& options) {
  if (options.prepare) return prepare_exam(project);
  if (options.what.empty()) return list_drills(project);

  const std::string name =
      (fs::absolute(options.what) / "").lexically_normal().parent_path().filename();
  for (const StageFolder& stage : project.stages()) {
    const auto part = std::ranges::find(stage.parts, name.substr(0, name.find('-')), &Part::id);
    if (part != stage.parts.end())
      return practice(project, stage, *part, {name, options.give_up, options.hunt});
  }

  if (!exists(fs::path(options.what) / incident_file))
    throw UsageError(fmt::format("there is no drill \"{}\"; ./lab drill lists them", options.what));
  if (options.give_up || options.hunt) throw UsageError("an exam has no --give-up or --hunt");
  return is_repaired(project, options.what, options.what) ? 0 : 1;
}

void define(CLI::App& app, Options& options) {
  CLI::Option* const what = app.add_option("WHAT", options.what);
  app.add_flag("--give-up", options.give_up)->needs(what);
  app.add_flag("--hunt", options.hunt)->needs(what)->excludes("--give-up");
  app.add_flag("--prepare", options.prepare)->excludes(what);
}

const Subcommand subcommand("drill", define, run_drill);

}  // namespace
}  // namespace octet::lab
