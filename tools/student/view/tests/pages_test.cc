#include "tools/student/view/pages.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "viewer/recording.h"

namespace octet::lab {
namespace {

using testing::IsNotSubstring;
using testing::IsSubstring;

std::string page_for(const std::filesystem::path& lesson) {
  return viewer_page(Project(OCTET_ROOT), view::script_of({}), lesson);
}

TEST(ViewerPage, IsSelfContained) {
  const std::string html = page_for("");
  for (const char* const link : {"http://", "https://", "src=", "href=\"styles", "url("}) {
    EXPECT_EQ(html.find(link), std::string::npos) << link;
  }
}

TEST(ViewerPage, HasOnlyTheModulesThatItsCardsImport) {
  const TemporaryFolder lessons;
  write_with_folders(lessons.path() / "first/cards/shared.js", "export const shared = 'lent';\n");
  write_with_folders(lessons.path() / "first/cards/topic.js", "export const topic = 'unused';\n");
  write_with_folders(lessons.path() / "second/cards/topic.js",
                     "export { shared as topic } from '../../first/cards/shared.js';\n");

  const std::string html = page_for(lessons.path() / "second");
  EXPECT_TRUE(html.find("shared = 'lent'") != std::string::npos);
  EXPECT_TRUE(html.find("topic = 'unused'") == std::string::npos);
}

TEST(ViewerPage, NamesAMissingImport) {
  const TemporaryFolder lesson;
  write_with_folders(lesson.path() / "cards/topic.js", "export { topic } from './gone.js';\n");

  try {
    page_for(lesson.path());
    FAIL() << "the page was made";
  } catch (const Failure& failure) {
    EXPECT_PRED_FORMAT2(IsSubstring, "cards/topic.js refers to ./gone.js", failure.what());
    EXPECT_PRED_FORMAT2(IsNotSubstring, "data:", failure.what());
  }
}

TEST(ViewerPage, ADeclarationCannotEndItsScript) {
  const TemporaryFolder lesson;
  write_file(lesson.path() / "drawings.json", R"({"names": {"7": "</script>"}})");
  EXPECT_TRUE(page_for(lesson.path()).find(R"("7": "\u003c/script>")") != std::string::npos);
}

}  // namespace
}  // namespace octet::lab
