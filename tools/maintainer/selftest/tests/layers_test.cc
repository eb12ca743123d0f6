#include "tools/maintainer/selftest/layers.h"

#include <gtest/gtest.h>

#include "tools/maintainer/selftest/imports.h"

namespace octet::selftest {
namespace {

using Files = std::vector<std::string>;

/// Expects that each of the `files` in `folder` can import exactly those that precede it.
void expect_bottom_up(const std::string& folder, const Files& files) {
  for (const std::string& file : files) {
    for (const std::string& imported : files) {
      EXPECT_EQ(violates_layering(folder + file, folder + imported), &imported > &file)
          << file << " " << imported;
    }
  }
}

TEST(Layers, TheTreeImportsOnlyDownward) {
  expect_bottom_up("", {"runtime/a.h", "checker/a.h", "viewer/tests/a.js",
                        "stage4-raft/lessons/a.js", "graders/stage4-raft/a.h",
                        "stage4-raft/reference/tests/a.h", "bench/a.h", "tools/student/a.js"});
}

TEST(Layers, TheToolsImportOnlyDownward) {
  expect_bottom_up("tools/", {"shared/files/a.h", "shared/project/a.h", "shared/grading/a.h",
                              "student/a.h", "instructor/a.h", "maintainer/a.h", "tests/a.h"});
}

TEST(Layers, TheHarnessImportsOnlyDownward) {
  expect_bottom_up("graders/harness/",
                   {"sandbox/a.h", "a.h", "results/a.h", "net/a.h", "sealed/a.h", "runner/a.h",
                    "nemesis/a.h", "world/a.h", "processes/a.h", "net/tests/a.h"});
}

TEST(Layers, NeighborsCannotImportEachOther) {
  EXPECT_TRUE(violates_layering("graders/stage4-raft/a.h", "stage4-raft/apps/kv/a.h"));
  EXPECT_TRUE(violates_layering("stage4-raft/apps/kv/a.h", "graders/stage4-raft/a.h"));
  EXPECT_TRUE(violates_layering("stage4-raft/api/a.h", "graders/harness/a.h"));
  EXPECT_TRUE(violates_layering("graders/harness/a.h", "stage4-raft/api/a.h"));
}

TEST(Layers, AStageCannotImportALaterOne) {
  expect_bottom_up("", {"stage4-raft/api/a.h", "stage5-membership/api/a.h"});
  expect_bottom_up("graders/", {"stage4-raft/a.h", "stage5-membership/a.h"});
}

TEST(Layers, AFolderMustBeInTheTable) {
  EXPECT_TRUE(violates_layering("runtime/a.h", "utilities/a.h"));
}

TEST(Imports, AreFoundInEveryLanguage) {
  const ImportGraph graph = imports_among(
      {{"a/a.cc", "#include \"b/b.h\"\n#include \"a.h\"  // beside it\n"},
       {"a/a.js", "import {\n  b,\n} from '../b/b.js';\n/** @import {C} from './c.js' */\n"},
       {"a/a.html", R"(<link href="a.css"><script src="a.js"></script>)"},
       {"a/a.css", "@import url(../b/b.css);"},
       {"a/a.h", ""},
       {"a/c.js", ""},
       {"b/b.css", ""},
       {"b/b.h", ""},
       {"b/b.js", ""}},
      TypeImports::included);

  using Imports = std::set<std::string>;
  EXPECT_EQ(graph.at("a/a.cc"), (Imports{"a/a.h", "b/b.h"}));
  EXPECT_EQ(graph.at("a/a.js"), (Imports{"a/c.js", "b/b.js"}));
  EXPECT_EQ(graph.at("a/a.html"), (Imports{"a/a.css", "a/a.js"}));
  EXPECT_EQ(graph.at("a/a.css"), Imports{"b/b.css"});
}

TEST(Imports, ACycleIsReportedUnlessOnlyATypeClosesIt) {
  std::map<std::string, std::string> files = {{"a.js", "import './b.js';"},
                                              {"b.js", "import { c } from './c.js';"},
                                              {"c.js", "/** @import {B} from './b.js' */"}};
  EXPECT_TRUE(cycles_in(imports_among(files, TypeImports::ignored)).empty());

  files["c.js"] = "const b = await import('./b.js');";
  const Files cycle = {"b.js", "c.js", "b.js"};
  EXPECT_EQ(cycles_in(imports_among(files, TypeImports::ignored)), std::vector<Files>{cycle});
}

}  // namespace
}  // namespace octet::selftest
