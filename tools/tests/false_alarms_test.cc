// Our own warnings about a student's code must stay silent on correct solutions.

#include <gtest/gtest.h>

#include <filesystem>

#include "graders/harness/source/moves.h"
#include "runtime/read_file.h"

namespace octet::source {
namespace {

TEST(Moves, NoneRepeatsInOurSolutions) {
  namespace fs = std::filesystem;
  for (const fs::path& stage : fs::directory_iterator(OCTET_ROOT)) {
    if (!stage.filename().string().starts_with("stage")) continue;
    for (const fs::path& file : fs::recursive_directory_iterator(stage / "reference")) {
      if (file.extension() != ".cc") continue;
      EXPECT_TRUE(repeated_moves(read_file(file)).empty()) << file;
    }
  }
}

}  // namespace
}  // namespace octet::source
