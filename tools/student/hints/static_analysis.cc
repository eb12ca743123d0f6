#include "tools/student/hints/static_analysis.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <vector>

#include "tools/shared/files/files.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/process/parallel.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/parts.h"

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

/// By default, the analyzer explores ten times as many paths, which takes minutes for a Raft.
constexpr const char* analyzer_limit = "max-nodes=20000";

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

lab::Captured run_analyzer(const char* analyzer, const fs::path& root, const fs::path& file) {
  lab::Command command = {"timeout", seconds_for_a_file, analyzer, "--quiet", file};
  lab::add_words(command, {"-p", root / "build", fmt::format("--config={}", configuration)});
  for (const char* word : {"-w", "-Xclang", "-analyzer-config", "-Xclang", analyzer_limit}) {
    command.push_back(fmt::format("--extra-arg={}", word));
  }
  return lab::capture(command);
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

}  // namespace

std::string analyze(const lab::Project& project, const lab::StageFolder& stage,
                    const lab::Part& part) {
  const auto* const analyzer = std::ranges::find_if(analyzers, lab::is_installed);
  if (analyzer == std::end(analyzers)) {
    return fmt::format("It isn't installed. Install the package {}, and run this again.\n",
                       analyzers[0]);
  }

  const std::vector<fs::path> files = files_to_analyze(stage, part);
  std::vector<lab::Captured> runs(files.size());
  lab::parallel_for(files.size(), [&](std::size_t i) {
    runs[i] = run_analyzer(*analyzer, project.root(), files[i]);
  });

  std::set<std::string> findings;  // several files can include the same header
  std::vector<std::string> skipped;
  for (std::size_t i = 0; i < files.size(); ++i) {
    for (const std::string& finding : findings_in(runs[i].output, stage)) findings.insert(finding);
    if (runs[i].status != 0) skipped.push_back(files[i].filename());
  }

  std::string text;
  for (const std::string& finding : findings) text += fmt::format("- {}\n", finding);
  if (!skipped.empty()) {
    text += fmt::format("- {} could not finish {}.\n", *analyzer, fmt::join(skipped, ", "));
  }
  return text.empty() ? "It finds nothing suspicious.\n" : text;
}

}  // namespace octet::hints
