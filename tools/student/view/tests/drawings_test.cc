#include "tools/student/view/drawings.h"

#include <gtest/gtest.h>

#include <fstream>

#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"

namespace octet::lab {
namespace {

Drawings declared(const std::string& text) {
  const TemporaryFolder folder;
  std::ofstream(folder.path() / "drawings.json") << text;
  return read_drawings(folder.path());
}

TEST(Drawings, AMalformedDeclarationIsRejected) {
  for (const char* const text :
       {"", "[1]", R"({"field": {}})", R"({"fields": {"a": {"as": "tree"}}})",
        R"({"fields": {"a": {"as": "queue", "size": 1}}})",
        R"({"fields": {"a": {"as": "log", "term": 1}}})"}) {
    EXPECT_THROW(declared(text), Failure) << text;
  }
}

}  // namespace
}  // namespace octet::lab
