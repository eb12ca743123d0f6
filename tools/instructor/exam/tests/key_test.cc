#include "tools/instructor/exam/key.h"

#include <gtest/gtest.h>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"

namespace octet::exam {
namespace {

namespace fs = std::filesystem;

/// Keys exactly as earlier versions of Octet wrote them.
const fs::path stored = OCTET_ROOT "/tools/instructor/exam/tests/stored";

std::string error_in(const std::string& text) {
  const TemporaryFolder folder;
  lab::write_file(folder.path() / "key.yaml", text);
  return error_of<lab::Failure>([&] { read_key(folder.path() / "key.yaml"); });
}

TEST(Key, Version520HasNoDigests) {
  const std::vector<Hand> hands = read_key(stored / "key-5.2.0.yaml");
  ASSERT_EQ(hands.size(), 2U);
  ASSERT_EQ(hands[1].bugs.size(), 3U);

  const DealtBug& last = hands[1].bugs[2];
  EXPECT_EQ(hands[1].student, "cem");
  EXPECT_EQ(last.folder, "bug-3");
  EXPECT_EQ(last.part, "3b");
  EXPECT_EQ(last.mutant, "239_adds_to_what_it_has");
  EXPECT_EQ(last.dealt, "");
}

TEST(Key, Version530LosesNothingWhenItIsWrittenAgain) {
  const TemporaryFolder folder;
  const fs::path file = folder.path() / "key.yaml";
  write_key(file, read_key(stored / "key-5.3.0.yaml"));

  EXPECT_EQ(read_file(file), ".version: 2\n" + read_file(stored / "key-5.3.0.yaml"));
  EXPECT_EQ(read_key(file).size(), 2U);
  EXPECT_EQ(fs::status(file).permissions(), fs::perms::owner_read | fs::perms::owner_write);
}

TEST(Key, ANewerFormatIsRefused) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "update Octet", error_in(".version: 3\nhands: [ann]"));
}

TEST(Key, AMalformedKeyIsRefused) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "no students", error_in(""));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "slash", error_in("a/b: {bug-1: {part: 1a}}"));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "no key \"delt\"",
                      error_in("ann: {bug-1: {part: 1a, delt: 1}}"));
}

}  // namespace
}  // namespace octet::exam
