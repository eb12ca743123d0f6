#include "tools/shared/replay/origin.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/parse.h"
#include "tools/shared/project/sources.h"

namespace octet::lab {
namespace {

std::optional<SolutionKind> solution_in(const std::string& command) {
  const std::vector<std::string> words = split_at_spaces(command);
  if (!command.starts_with("./lab replay ") || std::ranges::contains(words, "--program"))
    return std::nullopt;
  if (std::ranges::contains(words, "--reference")) return SolutionKind::reference;
  return std::ranges::contains(words, "--drill") ? SolutionKind::drill : SolutionKind::starter;
}

}  // namespace

std::optional<RunOrigin> origin_of(const Project& project, const trace::Trace& run) {
  if (run.replay.empty()) return std::nullopt;
  for (const StageFolder& stage : project.stages()) {
    const auto has_run = [&](const std::string& suite) {
      return run.replay.starts_with(fmt::format("./lab replay {} {}.", stage.number, suite)) ||
             run.replay.starts_with(fmt::format("./lab grade {} --test {}.", stage.number, suite));
    };
    if (has_run("My")) return RunOrigin{stage, std::nullopt, solution_in(run.replay)};
    for (const Part& part : stage.parts) {
      if (std::ranges::any_of(part.suites, has_run))
        return RunOrigin{stage, part, solution_in(run.replay)};
    }
  }
  return std::nullopt;
}

replay::Handlers handlers_of(const Project& project, const trace::Trace& run) {
  const std::optional<RunOrigin> origin = origin_of(project, run);
  if (!origin || !origin->solution) return {};

  const std::filesystem::path folder = origin->stage.folder / name_of(*origin->solution);
  SolutionFiles files = read_sources(folder);
  std::erase_if(files, [&](const auto& file) {
    const std::string top = file.first.substr(0, file.first.find('/'));
    return origin->part && !std::ranges::contains(origin->part->links, top);
  });

  return replay::locate_handlers(run, files, folder.lexically_relative(project.root()));
}

}  // namespace octet::lab
