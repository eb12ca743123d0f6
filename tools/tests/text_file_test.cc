#include "tools/shared/files/text_file.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"

namespace octet::lab {
namespace {

using namespace std::string_literals;

std::string text_of(const std::string& bytes) {
  const TemporaryFolder folder;
  write_file(folder.path() / "file", bytes);
  return read_text(folder.path() / "file");
}

TEST(ReadText, EveryWayOfSavingGivesTheSameText) {
  const std::string text = "é €\nb\n";
  EXPECT_EQ(text_of(text), text);
  EXPECT_EQ(text_of("\xef\xbb\xbfé €\r\nb\r\n"), text);
  EXPECT_EQ(text_of("\xe9 \x80\rb\r"), text);
  EXPECT_EQ(text_of("\xff\xfe\xe9\0 \0\xac\x20\r\0\n\0b\0\n\0"s), text);
  EXPECT_EQ(text_of("\xfe\xff\0\xe9\0 \x20\xac\0\n\0b\0\n"s), text);
  EXPECT_EQ(text_of(""), "");
}

TEST(ReadText, ASingleAccentCountsEvenAtTheEndOfALongFile) {
  std::string prose;
  while (prose.size() < 200'000) prose += "the reasoning in the report is sound\n";

  EXPECT_EQ(text_of(prose + "josé\n"), prose + "josé\n");
  EXPECT_EQ(text_of(prose + "jos\xe9\n"), prose + "josé\n");
}

TEST(ReadText, RefusesAWorkbookAndAnEndlessFile) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "is not a text file",
                      error_of<Failure>([] { text_of("PK\3\4\x14\0\6\0"s); }));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "the limit of 16 MB",
                      error_of<Failure>([] { read_text("/dev/zero"); }));
}

}  // namespace
}  // namespace octet::lab
