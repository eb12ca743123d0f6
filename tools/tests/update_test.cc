#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/process/subprocess.h"

namespace octet::lab {
namespace {

/// Runs `work` in a clone, and then takes an update that changes every file. Returns the
/// exit status, followed by the words in `files`: by default, two of part a and one of part b.
std::string update_after(const std::string& work, const std::string& files = "stage1/starter/*/*") {
  const TemporaryFolder tree;
  constexpr auto script = OCTET_ROOT "/tools/tests/scripts/update-after-work";
  return capture({script, tree.path(), work, files}).output;
}

TEST(Update, KeepsEveryFileOfABegunPart) {
  EXPECT_EQ(update_after("echo mine >$a/1; commit"), "0 mine old new\n");
}

TEST(Update, DoesNotRestoreADeletedFile) {
  EXPECT_EQ(update_after("rm $a/1; commit"), "0 old new\n");
}

TEST(Update, RefusesUncommittedWork) {
  EXPECT_EQ(update_after("echo mine >$a/3"), "1 old old mine old\n");
}

TEST(Update, FailsIfOtherFilesConflict) {
  EXPECT_EQ(update_after("echo mine | tee $a/1 >lab; commit"), "1 mine old new\n");
}

TEST(Update, KeepsTheDigestOfAChangedStarter) {
  EXPECT_EQ(update_after("sed -i 1s/old/mine/ $a/1 */*.digests; commit", "*/*.digests"),
            "0 mine a new b\n");
}

}  // namespace
}  // namespace octet::lab
