#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "tools/maintainer/selftest/graders/trial.h"
#include "tools/maintainer/selftest/suite.h"

namespace octet::selftest {
namespace {

constexpr int default_design_seeds = 200;

Trial reference_of(const lab::Part& part) {
  return {
      .variant = {.name = "0"},
      .graded = {.kind = GradedSolution::Kind::reference, .name = "reference", .part = part.id}};
}

/// Creates trials for the reference and alternatives of each selected part.
std::vector<Trial> designs_of(const Request& request, const lab::StageFolder& stage) {
  std::vector<Trial> all;
  std::ranges::transform(stage.parts, std::back_inserter(all), reference_of);
  std::ranges::move(catalog_trials(stage), std::back_inserter(all));
  std::erase_if(all, [&](const Trial& trial) {
    return trial.graded.kind == GradedSolution::Kind::mutant || !is_selected(request, trial);
  });

  for (Trial& design : all) {
    if (request.every_test && design.variant.is_alternative) continue;
    const auto part = std::ranges::find(stage.parts, design.graded.part, &lab::Part::id);
    if (part == stage.parts.end()) continue;
    for (const std::string& suite : part->suites) design.tests.push_back(suite + ".*");
  }
  return all;
}

/// Formats a title such as "4a reference, seeds 1 to 200".
std::string title_of(const Request& request, const Trial& design) {
  return fmt::format("{} {}{}, seeds {} to {}", design.graded.part, design.graded.name,
                     design.tests.empty() ? " with every test" : "", request.first_seed,
                     request.first_seed + static_cast<std::uint64_t>(request.seeds) - 1);
}

Checks check_designs_of(const Request& request, const lab::StageFolder& stage) {
  std::vector<Trial> designs = designs_of(request, stage);
  if (designs.empty()) return {};
  const std::filesystem::path program = build_variants_grader(request, stage);

  Checks checks;
  grade(request, program, designs, [&](const Trial& design) {
    const Check check{title_of(request, design), check_scores(design.graded).problem};
    fmt::print(stderr, "  {}: {}\n", check.what, check.holds() ? "every point" : "FAILED");
    checks.push_back(check);
  });
  return checks;
}

}  // namespace

Checks check_designs(const Request& request) {
  Request thorough = request;
  if (thorough.seeds <= 0) thorough.seeds = default_design_seeds;
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    std::ranges::move(check_designs_of(thorough, stage), std::back_inserter(checks));
  }
  return checks;
}

}  // namespace octet::selftest
