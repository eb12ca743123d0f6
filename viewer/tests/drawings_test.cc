#include "viewer/drawings.h"

#include <gtest/gtest.h>

#include <fstream>

#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"
#include "viewer/picture/logs.h"

namespace octet::view {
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
    EXPECT_THROW(declared(text), lab::Failure) << text;
  }
}

TEST(Drawings, ADeclarationCannotEndItsScript) {
  EXPECT_EQ(declared(R"({"names": {"7": "</script>"}})").json.find('<'), std::string::npos);
}

TEST(Drawings, APanelShowsEachLogAsOfItsEvent) {
  const trace::Trace run{
      .events = {{.node = 1,
                  .state = R"({"status":{"commit":5},"first":5,"log":[{"term":1},{"term":3}]})"},
                 {.node = 2, .state = R"({"log":[]})"},
                 {.node = 1, .state = R"({"log":[]})"}}};
  const DrawnLogs drawn =
      draw_logs(run, {{"log", "term", "first", "commit"}, {{1, "Ann"}}, {{2, "(a)"}}}, 500);
  EXPECT_EQ(drawn.description,
            "The logs at (a)\n"
            "Ann has committed up to index 5; entry 5 is from term 1; entry 6 is from term 3\n");
}

}  // namespace
}  // namespace octet::view
