#include "tools/instructor/release/walkthrough.h"

#include <gtest/gtest.h>

#include "tools/instructor/release/tests/fixture.h"

namespace octet::release {
namespace {

TEST(Walkthrough, OnlyTheSectionOfASolvedPartIsPublic) {
  const ReleaseFixture fixture;
  const lab::StageFolder stage = fixture.project().stage("1");
  const std::string section = "## 1a Sums\n\n### Carry\n\n```sh\n# a comment\n```\n\nAdd.\n\n";

  for (const std::string heading :
       {"## 1b Products", "## 1b: Products", "## Part 1b", "## Notes", "# Notes", "##Notes",
        "### 1B", "## 1a and 1b", "## 1ab", "Notes\n-----", "```\n## Notes"}) {
    const std::string secret = heading + "\n\nThe trick\n\n";
    for (const std::string& page : {secret + section, section + secret, "The trick\n" + section}) {
      const std::string text = public_walkthrough(lab::Page(page), stage, {"1a"});

      EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "The trick", text);
      if (!heading.starts_with("```")) {
        EXPECT_PRED_FORMAT2(testing::IsSubstring, section, text);
      }
    }
  }
}

TEST(Walkthrough, NoneOfOurSectionsIsLostOnceEverythingIsSolved) {
  for (const lab::StageFolder& stage : lab::Project(OCTET_ROOT).stages()) {
    const lab::Page ours = lab::Page::load(stage.folder / "reference/README.md");
    const Words ids = lab::ids_of(stage.parts);

    const std::string text = public_walkthrough(ours, stage, {ids.begin(), ids.end()});
    EXPECT_TRUE(text.ends_with(ours.text().substr(ours.text().find("\n## ")))) << stage.number;
  }
}

}  // namespace
}  // namespace octet::release
