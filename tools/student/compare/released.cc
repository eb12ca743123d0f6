#include "tools/student/compare/released.h"

#include <fmt/format.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "graders/harness/results/work_json.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/project/graded_tests.h"
#include "tools/student/compare/measures.h"

namespace octet::compare {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PassedTest, name, part, work, steps)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Measurements, tests)

namespace {

namespace fs = std::filesystem;
using nlohmann::json;

}  // namespace

void release_measurements(const lab::Project& project, const lab::StageFolder& stage,
                          const fs::path& tree, const fs::path& previous) {
  const fs::path old = previous / stage.folder.filename(), now = tree / stage.folder.filename();
  if (lab::capture({"diff", "-rq", lab::grader_of(old), lab::grader_of(now)}).status == 0) {
    if (exists(old / released_file)) fs::copy(old / released_file, now);
    return;
  }

  fmt::print(stderr, "measuring our solution of stage {}\n", stage.number);
  Measurements measured =
      Solution(project, stage, stage.parts, lab::SolutionKind::reference).measure(released_seed);
  const std::set<std::string> released = lab::tests_of(tree, stage);
  std::erase_if(measured.tests, [&](const auto& test) { return !released.contains(test.name); });
  lab::write_file(now / released_file, json(measured).dump(1) + '\n');
}

std::optional<Measurements> released_measurements(const lab::StageFolder& stage) {
  const fs::path file = stage.folder / released_file;
  std::ifstream in(file);
  if (!in) return std::nullopt;
  try {
    return json::parse(in).get<Measurements>();
  } catch (const json::exception&) {
    throw lab::Failure(fmt::format("{0} is damaged; restore it with: git checkout {0}",
                                   fs::proximate(file).string()));
  }
}

}  // namespace octet::compare
