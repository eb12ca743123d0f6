#include <gtest/gtest.h>

#include <string>

#include "tools/tests/fresh_tree.h"

namespace octet::lab {
namespace {

TEST(Doctor, NamesWhatACondaEnvironmentLacks) {
  const FreshTree tree;
  tree.copy("tools/doctor");
  tree.write("environment.yml", "channels:\n  - any\ndependencies:\n  - asio=1\n  - fmt=9\n");
  tree.write(".conda/conda-meta/fmt-12.0-0.json", "{}");
  tree.write(".conda/conda-meta/asio-1.0-0.json", "{}");
  const Captured answer = tree.lab({"doctor"});
  EXPECT_EQ(answer.status, 1);
  EXPECT_TRUE(answer.output.starts_with("PROBLEM  packages  .conda lacks fmt=9\n"))
      << answer.output;
  EXPECT_NE(answer.output.find("PROBLEM  compiler"), std::string::npos) << answer.output;
  EXPECT_EQ(answer.output.find("sudo"), std::string::npos) << answer.output;
}

TEST(Doctor, TriesTheProgramsThatTheBuildWillUse) {
  for (const std::string program : {"cmake", "ar"}) {
    const FreshTree tree;
    tree.copy("tools/doctor");
    tree.break_program(program.c_str());
    const std::string output = tree.lab({"doctor"}).output;
    EXPECT_NE(output.find("/programs/" + program + " does not work"), std::string::npos) << output;
  }
}

TEST(Doctor, UnderstandsARecentUbuntu) {
  const FreshTree tree;
  tree.copy("tools/doctor");
  tree.fake_program("df", "[ $1 = -Pk ] && echo disk 9000000 0 5120000 0% /");
  tree.fake_program("cat", "case $1 in */apparmor_restrict_*) echo 1; esac");
  tree.break_program("unshare");
  const std::string output = tree.lab({"doctor"}).output;
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "ok       disk      5000 MB free", output);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "AppArmor restricts user namespaces", output);
}

TEST(Doctor, NoticesAnOldClangd) {
  const FreshTree tree;
  tree.copy("tools/doctor");
  tree.copy("tools/clangd");
  tree.break_program("clangd-22");
  tree.fake_program("clangd", "echo Debian clangd version 14.0.6");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "install -y clangd-22", tree.lab({"doctor"}).output);

  tree.fake_program("clangd", "echo clangd version 23.1.0");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "ok       editor", tree.lab({"doctor"}).output);
}

TEST(Doctor, ANewerClangReplacesClang22) {
  const FreshTree tree;
  tree.copy("tools/doctor");
  tree.write("tools/packages/build.txt", "clang-22\nlibclang-rt-22-dev\nlld-22\n");
  tree.fake_program("dpkg-query", "echo installed clang");
  tree.fake_program("clang++", "echo 23.1.0");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "install -y libclang-rt-dev lld\n",
                      tree.lab({"doctor"}).output);
}

}  // namespace
}  // namespace octet::lab
