#include <gtest/gtest.h>

#include "runtime/tests/error_of.h"
#include "runtime/version.h"
#include "tools/instructor/release/tests/fixture.h"
#include "tools/shared/console/errors.h"

namespace octet::release {
namespace {

/// Releases two stages, and then replaces the record with `message`.
void release_with_record(const ReleaseFixture& fixture, const std::string& message) {
  fixture.release({.through = 2});
  Git(fixture.course())({"commit", "--amend", "--message", message});
}

/// Opens a record exactly as an earlier version of Octet wrote it.
Contents stored_record(const std::string& version) {
  const fs::path stored = OCTET_ROOT "/tools/instructor/release/tests/stored";
  const ReleaseFixture fixture;
  release_with_record(fixture, read_file(stored / ("record-" + version + ".txt")));
  return fixture.given();
}

std::string error_with_version(const std::string& version) {
  const ReleaseFixture fixture;
  release_with_record(fixture, "Octet-stages: 2\nOctet-version: " + version);
  return error_of<lab::Failure>([&] { fixture.given(); });
}

TEST(Record, Versions510And520OpenWithTheSameMeaning) {
  for (const char* const version : {"5.1.0", "5.2.0"}) {
    SCOPED_TRACE(version);
    const Contents given = stored_record(version);

    EXPECT_EQ(given.through, 2);
    EXPECT_EQ(given.parts, (Words{"1a", "2a"}));
    EXPECT_EQ(given.solved_parts, Words{"1a"});
    EXPECT_EQ(given.left_out, Words{"1b"});
    EXPECT_EQ(given.hidden_tests, Words{"Powers.*"});
    EXPECT_TRUE(given.has_hints);
    EXPECT_TRUE(given.has_tutor_instructions);
  }
}

TEST(Record, Version530AlsoHasTheHiddenTestsOfLaterStages) {
  const Contents given = stored_record("5.3.0");

  EXPECT_EQ(given.through, 2);
  EXPECT_EQ(given.parts, (Words{"1a", "2a", "2c", "2d"}));
  EXPECT_EQ(given.solved_parts, Words{"1a"});
  EXPECT_EQ(given.left_out.size(), 28U);
  EXPECT_EQ(given.hidden_tests, Words{"Hybrid.*"});
  EXPECT_EQ(given.hidden_later, Words{"Election.*"});
  EXPECT_TRUE(given.has_hints);
  EXPECT_TRUE(given.has_tutor_instructions);
}

TEST(Record, OneFromANewerOctetIsRefused) {
  const std::string ours = octet_version;
  const std::string major = ours.substr(0, ours.find('.'));
  for (const std::string& newer : {ours + "1", major + ".10.0", "v" + major + ".99.0"})
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "update Octet", error_with_version(newer));

  EXPECT_PRED_FORMAT2(testing::IsSubstring, "no valid version", error_with_version("soon"));
  EXPECT_EQ(error_with_version(ours), "");
}

TEST(Record, ACourseFileMakesTheListOfOmittedPartsUnnecessary) {
  Contents contents{.through = 1, .left_out = {"1b"}, .parts = {"1a"}};
  EXPECT_EQ(contents_of(message_of(contents)).left_out, Words{"1b"});

  contents.deadlines = "2027-02-07  sums: 1a\n";
  EXPECT_EQ(contents_of(message_of(contents)).left_out, Words());
}

}  // namespace
}  // namespace octet::release
