#include <nlohmann/json.hpp>

#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/process/subprocess.h"

namespace octet::selftest {

Checks check_plots(const Request& request) {
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    if (!exists(stage.folder / "reference/tests/plots.cc")) continue;
    const lab::Captured recorded =
        lab::capture({lab::build_stage_program(request.project, stage, lab::SolutionKind::reference,
                                               "plots_" + std::to_string(stage.number))});
    if (recorded.status != 0) throw lab::Failure("cannot record the plots: " + recorded.output);
    const std::map<std::string, std::string> files = nlohmann::json::parse(recorded.output);
    for (const auto& [name, text] : files) {
      checks.push_back({name + " shows real runs",
                        request.update(stage.folder / "lessons" / name, text, "plots")});
    }
  }
  return checks;
}

}  // namespace octet::selftest
