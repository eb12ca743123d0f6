#include "tools/instructor/class/grading/unassigned_code.h"

#include <gtest/gtest.h>

#include "tools/instructor/class/tests/fixture.h"

namespace octet::classroom {
namespace {

/// Returns a stage whose assigned part links three others, of which it needs "base".
lab::StageFolder assignment(const Fixture& fixture) {
  lab::StageFolder stage = fixture.stage();
  stage.parts[0].needs = {"1b"};
  stage.parts[0].links = {"echo", "base", "next", "last"};
  stage.left_out = {{.id = "1b", .folder = "base", .title = "Base"},
                    {.id = "1c", .folder = "next", .title = "Next"},
                    {.id = "1d", .folder = "last", .title = "Last"},
                    {.id = "1e", .folder = "unlinked", .title = "Unlinked"}};
  return stage;
}

lab::SolutionFiles code_in(const std::vector<std::string>& folders) {
  lab::SolutionFiles files;
  for (const std::string& folder : folders) files[folder + "/own.cc"] = "int mine;";
  return files;
}

std::string suspect(const std::string& broken_folder, const std::vector<std::string>& folders) {
  const Fixture fixture;
  return suspected_draft(broken_folder, code_in(folders), assignment(fixture));
}

bool is_unclear(const std::string& broken_folder, const std::vector<std::string>& folders) {
  const Fixture fixture;
  return has_unclear_origin(broken_folder, code_in(folders), assignment(fixture));
}

TEST(SuspectedDraft, IsTheOneThatTheErrorNames) {
  EXPECT_EQ(suspect("next", {"next", "last"}), "next");
}

TEST(SuspectedDraft, IsTheLatestLinkedOneAfterALinkerError) {
  EXPECT_EQ(suspect("", {"next", "last", "unlinked"}), "last");
}

TEST(SuspectedDraft, IsNeverAssignedOrAPrerequisite) {
  EXPECT_EQ(suspect("base", {"echo", "base"}), "");
}

TEST(OriginOfError, IsUnclearAfterALinkerErrorWithADraft) {
  EXPECT_TRUE(is_unclear("", {"echo", "next"}));
}

TEST(OriginOfError, IsClearWithoutADraft) {
  EXPECT_FALSE(is_unclear("", {"echo"}));
}

TEST(OriginOfError, IsClearIfTheErrorNamesAFolder) {
  EXPECT_FALSE(is_unclear("echo", {"echo", "next"}));
}

}  // namespace
}  // namespace octet::classroom
