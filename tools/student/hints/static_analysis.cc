#include "tools/student/hints/static_analysis.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <vector>

#include "runtime/random.h"
#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/process/parallel.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/parts.h"
#include "tools/shared/project/sources.h"
#include "tools/student/hints/compile_command.h"

namespace octet::hints {
namespace {

namespace fs = std::filesystem;

/// The first one matches our compiler, and is therefore sure to understand the library's headers.
constexpr const char* analyzers[] = {"clang-tidy-22", "clang-tidy"};

constexpr const char* seconds_for_a_file = "60";

/// We leave out every check that is about style, or that reports correct code.
constexpr const char* configuration =
    "{HeaderFilterRegex: '/starter/', Checks: '-*,"
    "bugprone-dangling-handle,bugprone-fold-init-type,bugprone-inaccurate-erase,"
    "bugprone-infinite-loop,bugprone-integer-division,bugprone-misplaced-widening-cast,"
    "bugprone-redundant-branch-condition,bugprone-sizeof-container,bugprone-standalone-empty,"
    "bugprone-string-constructor,bugprone-suspicious-semicolon,bugprone-swapped-arguments,"
    "bugprone-too-small-loop-variable,bugprone-unused-raii,bugprone-unused-return-value,"
    "bugprone-use-after-move,misc-redundant-expression,"
    "clang-analyzer-core.*,clang-analyzer-cplusplus.*'}";

/// By default, the analyzer explores ten times as many paths and follows deeper calls, which takes
/// minutes for a Raft.
constexpr const char* analyzer_limit = "max-nodes=20000,mode=shallow";

/// Returns the source files of the edited parts whose code `part` runs.
std::vector<fs::path> files_to_analyze(const lab::StageFolder& stage, const lab::Part& part) {
  std::vector<fs::path> files;
  for (const lab::Part& edited : lab::edited_parts(stage)) {
    const fs::path folder = stage.folder / "starter" / edited.folder;
    if (!std::ranges::contains(part.links, edited.folder) || !exists(folder)) continue;
    std::ranges::copy(lab::tree_files(folder, {".cc"}), std::back_inserter(files));
  }
  return files;
}

lab::Captured run_analyzer(const char* analyzer, const fs::path& database, const fs::path& file,
                           const std::optional<fs::path>& overlay = {}) {
  lab::Command command = {"timeout", seconds_for_a_file, analyzer, "--quiet", file};
  lab::add_words(command, {"-p", database, fmt::format("--config={}", configuration)});
  if (overlay) lab::add_words(command, {"--vfsoverlay", *overlay});
  for (const char* word : {"-w", "-Xclang", "-analyzer-config", "-Xclang", analyzer_limit}) {
    command.push_back(fmt::format("--extra-arg={}", word));
  }
  return lab::capture(command);
}

/// Analyzes the files as one, since parsing their shared headers takes most of the time. This fails
/// if two of them define the same name.
lab::Captured run_on_all(const char* analyzer, const CompileCommand& command,
                         const std::vector<fs::path>& files) {
  const TemporaryFolder folder;
  const fs::path unified = folder.path() / "UnifiedSource.cc";  // a name that the analyzer knows
  std::string includes;
  for (const fs::path& file : files) includes += fmt::format("#include \"{}\"\n", file.string());
  lab::write_file(unified, includes);

  // For an unlisted file, clang-tidy adapts the command of the most similar one.
  lab::write_file(folder.path() / "compile_commands.json", '[' + command.entry + ']');
  return run_analyzer(analyzer, folder.path(), unified, command.overlay);
}

/// Returns the warnings in the analyzer's output that are about the student's own files.
std::vector<std::string> findings_in(const std::string& output, const lab::StageFolder& stage) {
  constexpr std::string_view label = " warning:";
  std::vector<std::string> findings;
  for (std::string line : lab::lines_of(output)) {
    const std::size_t at = line.find(label);
    if (at == std::string::npos || !line.starts_with((stage.folder / "starter/").string()))
      continue;
    line.erase(at, label.size());
    findings.push_back(line.substr((stage.folder.parent_path() / "").string().size()));
  }
  return findings;
}

struct Analysis {
  std::set<std::string> findings;  // several files can include the same header
  std::vector<std::string> unfinished_files;
};

Analysis analyze_files(const char* analyzer, const lab::Project& project,
                       const lab::StageFolder& stage, const std::vector<fs::path>& files) {
  Analysis analysis;
  if (files.empty()) return analysis;

  if (const auto command = compile_command_for(project.root(), files.front(), analyzer)) {
    if (const lab::Captured all = run_on_all(analyzer, *command, files); all.status == 0) {
      analysis.findings.insert_range(findings_in(all.output, stage));
      return analysis;
    }
  }

  const fs::path database = project.root() / "build";
  std::vector<lab::Captured> runs(files.size());
  lab::parallel_for(files.size(),
                    [&](std::size_t i) { runs[i] = run_analyzer(analyzer, database, files[i]); });
  for (std::size_t i = 0; i < files.size(); ++i) {
    analysis.findings.insert_range(findings_in(runs[i].output, stage));
    if (runs[i].status != 0) analysis.unfinished_files.push_back(files[i].filename());
  }
  return analysis;
}

/// Returns a line that changes with anything that could change the findings.
std::string digest_of_inputs(const char* analyzer, const lab::StageFolder& stage,
                             const lab::Part& part) {
  std::string inputs = fmt::format("{} {} {} {}", analyzer, analyzer_limit, configuration, part.id);
  for (const auto& [name, text] : lab::read_sources(stage.folder / "starter"))
    inputs += name + '\0' + text + '\0';
  return fmt::format("{:016x}\n", hash_of(inputs));
}

}  // namespace

std::string analyze(const lab::Project& project, const lab::StageFolder& stage,
                    const lab::Part& part) {
  const auto* const analyzer = std::ranges::find_if(analyzers, lab::is_installed);
  if (analyzer == std::end(analyzers)) {
    return fmt::format("It isn't installed. Install the package {}, and run this again.\n",
                       analyzers[0]);
  }

  const fs::path cache = project.root() / "build/analysis.txt";
  const std::string digest = digest_of_inputs(*analyzer, stage, part);
  if (const std::string saved = try_read_file(cache).value_or(""); saved.starts_with(digest))
    return saved.substr(digest.size());

  const Analysis analysis = analyze_files(*analyzer, project, stage, files_to_analyze(stage, part));
  std::string text;
  for (const std::string& finding : analysis.findings) text += fmt::format("- {}\n", finding);
  if (!analysis.unfinished_files.empty()) {
    return text + fmt::format("- {} could not finish {}.\n", *analyzer,
                              fmt::join(analysis.unfinished_files, ", "));
  }

  if (text.empty()) text = "It finds nothing suspicious.\n";
  lab::write_file(cache, digest + text);
  return text;
}

}  // namespace octet::hints
