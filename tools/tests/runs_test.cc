#include "tools/shared/lessons/runs.h"

#include <gtest/gtest.h>

#include <array>

#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"

namespace octet::lab {
namespace {

TEST(Runs, AMistakeIsReportedWithItsLine) {
  const std::string figure = "figures:\n  a:\n    title: A\n    test: A.B\n    ";
  const std::array<std::string, 3> cases[] = {
      {runs_file, figure + "hide: [x]", "runs.yaml:5: there is no key \"hide\""},
      {runs_file, figure + "from: soon", ":5: from must be a number"},
      {runs_file, figure + "lanes: [server]", ":5: each item of lanes must be a label and"},
      {runs_file, figure + "marks: []", ":5: marks must be a list with at least one"},
      {runs_file, "puzzles:\n  ../a: {}", ":2: ../a must be named with"},
      {measures_file, "measures:\n- {title: a, test: A.B, count: hours}", ":2: count must be one"}};
  for (const auto& [name, text, message] : cases) {
    const TemporaryFolder folder;
    write_file(folder.path() / name, text);
    const std::string error = error_of<Failure>([&] { read_runs(folder.path() / name); });
    EXPECT_PRED_FORMAT2(testing::IsSubstring, message, error);
  }
}

}  // namespace
}  // namespace octet::lab
