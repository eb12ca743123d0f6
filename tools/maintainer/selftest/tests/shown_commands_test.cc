#include "tools/maintainer/selftest/texts/shown_commands.h"

#include <gtest/gtest.h>

namespace octet::selftest {
namespace {

using Shown = std::vector<ShownCommand>;

TEST(ShownCommands, StandInBlocks) {
  EXPECT_EQ(shown_commands("Text\n\n    ./lab grade 1    a remark\n    printf x\n\n    output\n"
                           "```\ncd build\nrm x\n\n./lab\n```\n"),
            (Shown{{3, "./lab grade 1"}, {4, "printf x"}, {8, "cd build"}, {9, "rm x"}}));
}

TEST(ShownCommands, FollowAPromptAmongOutput) {
  EXPECT_EQ(shown_commands("```\n$ date\nMonday\n$ echo 'a  b'  a remark\na  b\n```\n$ no code\n"),
            (Shown{{2, "date"}, {4, "echo 'a  b'"}}));
}

TEST(ShownCommands, HaveSeveralLines) {
  EXPECT_EQ(shown_commands("  ```\n  python3 -c '\n  if True:\n    print(1)'\n  ```\n"
                           "```\n$ seq 3 |\n    wc\n3 3 6\n```\n"),
            (Shown{{2, "python3 -c '\nif True:\n  print(1)'"}, {7, "seq 3 |\n    wc"}}));
}

TEST(ShownCommands, AreExamplesOfAHelpText) {
  EXPECT_EQ(shown_commands("Usage: ./lab run STAGE\n\nExamples:\n  ./lab run 1    list them\n"),
            (Shown{{4, "./lab run 1"}}));
}

TEST(ShownCommands, DoNotFollowANoticeOfALeftOutPart) {
  const std::string text = "<!-- left out -->\n\n  $ no\n## B\n\n  $ yes\n";
  EXPECT_EQ(shown_commands("## A\n" + text), (Shown{{7, "yes"}}));
  EXPECT_EQ(shown_commands(text), Shown());
}

TEST(ShownCommands, AreNotInOtherLanguages) {
  EXPECT_EQ(shown_commands("```yaml\n$ no\n```\n```\n$ yes\n```\n"), (Shown{{5, "yes"}}));
}

}  // namespace
}  // namespace octet::selftest
