#include "tools/instructor/class/grading/unassigned_code.h"

#include <gtest/gtest.h>

#include "tools/instructor/class/tests/fixture.h"

namespace octet::classroom {
namespace {

/// Returns the suspect in a solution with code in `folders`. The assigned part links three others,
/// of which it needs "base".
std::string suspect(const std::string& error, const std::vector<std::string>& folders) {
  const Fixture fixture;
  lab::StageFolder stage = fixture.stage();
  stage.parts[0].needs = {"1b"};
  stage.parts[0].links = {"echo", "base", "next", "last"};
  stage.left_out = {{.id = "1b", .folder = "base", .title = "Base"},
                    {.id = "1c", .folder = "next", .title = "Next"},
                    {.id = "1d", .folder = "last", .title = "Last"},
                    {.id = "1e", .folder = "unlinked", .title = "Unlinked"}};
  lab::SolutionFiles files;
  for (const std::string& folder : folders) files[folder + "/own.cc"] = "int mine;";
  return suspected_draft(error, files, stage);
}

TEST(SuspectedDraft, IsTheOneThatTheErrorNames) {
  EXPECT_EQ(suspect("does not compile: next/own.cc:1: expected ')'", {"next", "last"}), "next");
}

TEST(SuspectedDraft, IsTheLatestLinkedOneAfterALinkerError) {
  EXPECT_EQ(suspect("does not compile: undefined symbol: f()", {"next", "last", "unlinked"}),
            "last");
}

TEST(SuspectedDraft, IsNeverAssignedOrAPrerequisite) {
  EXPECT_EQ(suspect("does not compile: base/own.cc:1: expected ')'", {"echo", "base"}), "");
}

TEST(SuspectedDraft, RequiresACompileError) {
  EXPECT_EQ(suspect("", {"next"}), "");
}

}  // namespace
}  // namespace octet::classroom
