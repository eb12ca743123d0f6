#include "tools/student/drill/working_folder.h"

#include <fmt/format.h>

#include "runtime/terminal/screen.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/grader_run.h"
#include "tools/shared/project/file_lock.h"

namespace octet::drill {

namespace fs = std::filesystem;

void write_drill(const lab::StageFolder& stage, const lab::Part& part, const Drill& drill,
                 const fs::path& folder) {
  fs::create_directories(folder.parent_path());
  const TemporaryFolder temporary(folder.parent_path());
  const fs::path draft = temporary.path() / "draft";
  write_sources(sources_with(stage, part, drill.bug), draft);
  lab::write_file(draft / lab::incident_file,
                  fmt::format("part: {}\ntest: {}\nreport: >-\n{}", part.id, drill.test,
                              wrap_text("  " + drill.report, 80)));
  fs::rename(draft, folder);
}

void write_sources(const variants::Sources& sources, const fs::path& folder) {
  // The build compiles the whole folder, so files that our solution no longer has must go.
  for (const auto& [name, text] : lab::read_sources(folder)) {
    if (!sources.contains(name)) fs::remove(folder / name);
  }

  for (const auto& [name, text] : sources) {
    if (try_read_file(folder / name) != text) lab::write_with_folders(folder / name, text);
  }
}

void open_drill(const lab::Project& project, const lab::StageFolder& stage,
                const fs::path& folder) {
  const lab::FileLock lock(project, "lock", "building");
  const fs::path link = stage.folder / name_of(lab::SolutionKind::drill);
  if (exists(link) && !is_symlink(link))
    throw lab::Failure(fmt::format("{} is in the way; rename it", fs::proximate(link).string()));
  if (exists(link) && equivalent(link, folder)) return;

  // Keep the old timestamp of every file that is unchanged, so that Ninja doesn't recompile it.
  const auto now = fs::file_time_type::clock::now();
  for (const auto& [name, text] : lab::read_sources(folder)) {
    fs::last_write_time(
        folder / name, try_read_file(link / name) == text ? fs::last_write_time(link / name) : now);
  }

  fs::remove(link);
  fs::create_directory_symlink(fs::relative(folder, stage.folder), link);
}

lab::GraderProgram build_variants(const lab::Project& project, const lab::StageFolder& stage,
                                  const variants::Sources& sources, const std::string& part) {
  const lab::DelayedInterrupt interrupt("run the same command again");
  const fs::path previous = weakly_canonical(stage.folder / name_of(lab::SolutionKind::drill));
  const fs::path folder = project.state() / "variants" / part;

  write_sources(sources, folder);
  open_drill(project, stage, folder);
  lab::write_file(folder / lab::incident_file, "");  // marks the folder as a drill for this build

  const std::shared_ptr<void> on_exit(nullptr, [&](void*) {
    fs::remove(folder / lab::incident_file);
    if (exists(previous / lab::incident_file)) open_drill(project, stage, previous);
  });
  return {project, stage, {.kind = lab::SolutionKind::drill, .parts = {part}}};
}

lab::Grade grade_variant(const lab::GraderProgram& grader, int number, const lab::Command& tests) {
  lab::Command command = {"env", fmt::format("OCTET_VARIANT={}", number)};
  lab::add_words(command, grader.command());
  lab::add_each(command, "--test", tests);
  return lab::run_grader(command).grade();
}

}  // namespace octet::drill
