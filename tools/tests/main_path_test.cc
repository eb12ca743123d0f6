// A student who follows only the main path must not wait for an elective's application, or install
// its packages.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "runtime/read_file.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/project.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

struct MainPath {
  Command targets;
  std::set<std::string> elective_apps;  // such as "stage6-mapreduce/apps/kafka/"
};

/// Sorts a stage's applications by the parts that add_app() lists for their programs.
void add_applications(const StageFolder& stage, MainPath& path) {
  for (const std::string& demo : demos_of(stage)) {
    const auto uses =
        try_read_file(fs::path(OCTET_BUILD) / stage.folder.filename() / "uses" / demo);
    if (!uses) continue;  // the programs of apps/demo/ belong to no application

    const bool is_elective = std::ranges::any_of(stage.parts, [&](const Part& part) {
      return !part.on_main_path && uses->find(part.id) != std::string::npos;
    });
    if (is_elective) {
      path.elective_apps.insert(app_of(stage, demo).lexically_relative(OCTET_ROOT) / "");
    } else {
      path.targets.push_back(fmt::format("demo_{}_{}_starter", stage.number, demo));
    }
  }
}

MainPath read_main_path() {
  MainPath path;
  path.targets = {"lab", "piece_collector_starter", "piece_membership_starter",
                  "piece_books_starter", "piece_audience_starter"};
  for (const StageFolder& stage : Project(OCTET_ROOT).stages()) {
    add_applications(stage, path);
    for (const Part& part : stage.parts) {
      if (!part.on_main_path) continue;
      path.targets.push_back(fmt::format("grade_{}_starter.{}", stage.number, part.id));
    }
  }
  return path;
}

TEST(MainPath, BuildsWithoutTheApplicationsOfElectives) {
  const MainPath path = read_main_path();
  ASSERT_TRUE(path.elective_apps.contains("stage8-capstone/apps/postgres/"));

  Command command = {"ninja", "-C", OCTET_BUILD, "-t", "commands"};
  add_words(command, path.targets);
  const Captured needed = capture(command);
  ASSERT_EQ(needed.status, 0) << needed.output;

  for (const std::string& app : path.elective_apps) {
    EXPECT_EQ(needed.output.find(app), std::string::npos) << "the main path builds " << app;
  }
}

}  // namespace
}  // namespace octet::lab
