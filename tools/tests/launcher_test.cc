#include <fmt/format.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <thread>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "runtime/version.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"
#include "tools/tests/fresh_tree.h"

namespace octet::lab {
namespace {

/// Returns what a line of progress prints on a terminal of six columns.
std::string progress_on(const std::string& terminal) {
  const std::string script = "stty cols 6; source tools/progress.sh; say 123456789; clear_line";
  return capture({"env", "-C", OCTET_ROOT, "SHELL=/bin/bash", "TERM=" + terminal, "script", "-qc",
                  script, "/dev/null"})
      .output;
}

TEST(Launcher, ProgressFitsTheTerminal) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "\033[K12345\r", progress_on("xterm"));
}

TEST(Launcher, ADumbTerminalGetsNoEscapeSequences) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "123456789", progress_on("dumb"));
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "\033", progress_on("dumb"));
}

TEST(Launcher, WhatItCreatesAsRootBelongsToTheOwnerOfTheTree) {
  if (geteuid() != 0) GTEST_SKIP() << "only root can give files away";
  const FreshTree tree;
  tree.write("tools/student/view/tour",
             "#!/bin/sh\ncd \"$LAB_ROOT\" && mkdir drills && touch -t 200001010000 drills/a.cc\n");
  fs::permissions(tree.path() / "tools/student/view/tour", fs::perms::owner_all);
  must_run({"chown", "-R", "4242", tree.path()});

  EXPECT_EQ(tree.lab({"view", "2a"}).status, 0);
  EXPECT_TRUE(exists(tree.path() / "drills/a.cc"));
  EXPECT_EQ(capture({"find", tree.path(), "-user", "0"}).output, "");
}

TEST(Launcher, AnswersHelpAndAWrongSubcommandWithoutABuild) {
  const FreshTree tree;
  for (const Command& command : std::initializer_list<Command>{
           {"grade", "--help"}, {"grade", "1", "-h"}, {"help", "grade"}}) {
    EXPECT_EQ(tree.lab(command).output, tree.read("tools/help/grade.txt"));
  }
  EXPECT_EQ(tree.lab({"help"}).output, tree.read("tools/help/lab.txt"));
  EXPECT_NE(tree.lab({"run", "1", "x", "--", "--help"}).output, tree.read("tools/help/run.txt"));

  const Captured answer = tree.lab({"grad", "1"});
  EXPECT_EQ(answer.status, 2) << answer.output;
  EXPECT_TRUE(answer.output.starts_with("lab: ")) << answer.output;
}

TEST(Launcher, HelpFitsEightyColumns) {
  for (const auto& file : fs::directory_iterator(OCTET_ROOT "/tools/help")) {
    for (const std::string& line : lines_of(read_file(file))) {
      EXPECT_LE(line.size(), 80U) << file << ": " << line;
    }
  }
}

TEST(Launcher, TheListOfSubcommandsFitsOneScreen) {
  EXPECT_LE(lines_of(read_file(OCTET_ROOT "/tools/help/lab.txt")).size(), 24U);
}

TEST(Launcher, PrintsTheVersionWithoutABuild) {
  const FreshTree tree;
  tree.copy("runtime/version.h");
  EXPECT_EQ(tree.lab({"--version"}).output, fmt::format("octet {}\n", octet_version));
}

TEST(Launcher, SaysWhereToBeginWithoutABuild) {
  const Captured answer = FreshTree().lab({});
  EXPECT_EQ(answer.status, 0);
  EXPECT_EQ(answer.output,
            "Nothing has been graded yet.\n\n"
            "Next: ./lab watch\n"
            "All commands: ./lab --help\n");
}

TEST(Launcher, NoticesWorkThatWasGradedElsewhere) {
  const FreshTree tree;
  tree.write("stage1-sockets/api/starter.digests", "");
  tree.write("stage1-sockets/starter/echo/echo.cc", "given");
  tree.commit();
  EXPECT_TRUE(tree.lab({}).output.starts_with("Nothing has been graded"));

  tree.write("stage1-sockets/starter/echo/echo.cc", "solved");
  tree.commit();
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "configuring", tree.lab({}).output);
}

TEST(Launcher, ShowsTheNextDeadline) {
  const FreshTree tree;
  tree.write("deadlines.txt", "2001-02-14 past\n2998-02-14 next\n2999-02-14 later\n");
  EXPECT_TRUE(tree.lab({}).output.starts_with("Next deadline: 2998-02-14 next\n\nNothing has"));
}

TEST(Launcher, NamesTheVersionsThatItRequires) {
  for (const auto& [program, version] :
       {std::pair("g++", "15.2.0"), std::pair("cmake", "cmake version 4.3.10")}) {
    const FreshTree tree;
    tree.fake_program(program, std::string("echo ") + version);
    const Captured answer = tree.lab({"grade", "1"});
    EXPECT_EQ(answer.status, 3);
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "requires GCC 16 and CMake 4.4", answer.output);
  }
}

TEST(Launcher, RecreatesTheBuildOnAWipedScratchDisk) {
  const FreshTree tree;
  const TemporaryFolder scratch;
  tree.link("build", scratch.path() / "ann/build");
  tree.lab({"grade", "1"});
  EXPECT_TRUE(exists(scratch.path() / "ann/build"));

  tree.remove("build");
  tree.link("build", "/proc/gone");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "link to /proc/gone", tree.lab({"grade", "1"}).output);
}

TEST(Launcher, AFailedBuildIsNoResult) {
  for (const auto& [error, advice] : {std::pair("Disk quota exceeded", "scratch disk"),
                                      {"Killed", "killed by SIGKILL"},
                                      {"LLVM ERROR: out of memory", "needs 1 GB"},
                                      {"no idea", "no idea\nlab: configuring failed"}}) {
    const FreshTree tree;
    tree.fake_program("cmake",
                      fmt::format("[ $1 = --version ] && exec echo 4.4; echo {}; exit 1", error));
    const Captured answer = tree.lab({"grade", "1"});
    EXPECT_EQ(answer.status, 3);
    EXPECT_PRED_FORMAT2(testing::IsSubstring, advice, answer.output);
  }
}

TEST(Launcher, CtrlCIsNoFailure) {
  // Like Ninja, this program catches the signal that the terminal sends to the whole group.
  const FreshTree tree;
  tree.write("build/dev/build.ninja", "default all\n");
  tree.fake_program("ninja", "trap 'exit 2' INT; kill -INT 0");

  const Captured answer = tree.lab({"grade", "1"}, {"setsid", "--wait"});
  EXPECT_EQ(answer.status, 128 + SIGINT);
  EXPECT_FALSE(answer.output.contains("lab: ")) << answer.output;
}

TEST(Launcher, BuildsOnAFileSystemWithoutLocks) {
  const FreshTree tree;
  tree.fake_program("flock", "exit 71");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "configuring", tree.lab({"grade", "1"}).output);
}

TEST(SshAdvice, GivesACommandOnlyOverSsh) {
  const auto advice = [](const std::string& connection, const char* option, const char* value) {
    constexpr auto script = OCTET_ROOT "/tools/ssh-advice";
    return capture({"env", "USER=ann", "SSH_CONNECTION=" + connection, script, option, value})
        .output;
  };
  EXPECT_EQ(advice("", "--ports", "80"), "");
  EXPECT_TRUE(advice("a 1 b 22", "--ports", "80").ends_with("ssh -N -L 80:127.0.0.1:80 ann@b\n"));
  EXPECT_TRUE(advice("a 1 b 2222", "--file", "/a.html").ends_with("scp -P 2222 ann@b:/a.html .\n"));
}

TEST(Connect, ACopyOfATemplateGetsAReleaseThatItHasMissed) {
  const TemporaryFolder folder;
  const Captured ran = capture({OCTET_ROOT "/tools/tests/scripts/connect-copy", folder.path()});
  EXPECT_TRUE(ran.output.ends_with("copy\ncourse\n")) << ran.output;
}

TEST(Launcher, ShowsATourWithoutABuild) {
  const FreshTree tree;
  tree.copy("tools/student/view");
  tree.copy("viewer");
  tree.remove("cmake/guards/check-path");
  tree.copy("cmake");
  tree.write("stage1-sockets/lessons/1a-echo/README.md", "# 1a\n");
  EXPECT_TRUE(tree.lab({"view", "1a"}).output.starts_with("Part 1a has no tour"));
  EXPECT_EQ(tree.lab({"view", "1z"}).status, 2);

  tree.write("stage1-sockets/lessons/1a-echo/tour.js",
             "// An echo\n//\n// 1. It is back.\nwindow.recording = {runs: ['the run']};");
  EXPECT_TRUE(tree.lab({"view", "1a"}).output.starts_with("An echo\n\n1. It is back.\n"));
  const std::string page = tree.read(".lab/1a.html");
  EXPECT_NE(page.find("sourceURL=octet/viewer/page/main.js"), std::string::npos);
  EXPECT_NE(page.find("window.recording = {runs: ['the run']};"), std::string::npos);

  tree.write("stage1-sockets/lessons/1a-echo/lost.puzzle.js",
             "window.recording = {tables: ['the table']};");
  EXPECT_NE(tree.lab({"view", "1a"}).output.find("./lab view 1a-lost\n"), std::string::npos);
  EXPECT_EQ(tree.lab({"view", "1a-found"}).status, 2);
  EXPECT_EQ(tree.lab({"view", "1a-lost"}).status, 0);
  EXPECT_NE(tree.read(".lab/1a-lost.html").find("the table"), std::string::npos);
}

TEST(Launcher, IgnoresFilesThatAnotherBuildRemoves) {
  const FreshTree tree;
  tree.copy("tools/student/view");
  tree.write("stage1-sockets/lessons/1a-echo/README.md", "# 1a\n");

  const std::jthread other_build([&](const std::stop_token& stop) {
    for (int i = 0; !stop.stop_requested(); ++i) {
      tree.write(fmt::format("build/{}", i), "");
      tree.remove(fmt::format("build/{}", i - 200));
    }
  });

  for (int i = 0; i < 50; ++i) {
    const Captured answer = tree.lab({"view", "1a"});
    ASSERT_EQ(answer.status, 0) << answer.output;
  }
}

TEST(Launcher, OnlyBuildingInsistsOnEveryPackage) {
  const FreshTree tree;
  tree.needs_package("book");
  const std::string viewed = tree.lab({"book"}).output;
  EXPECT_NE(viewed.find("lab: continuing without"), std::string::npos) << viewed;

  tree.needs_package("build");
  const std::string built = tree.lab({"view", "1"}).output;
  EXPECT_EQ(built.find("configuring failed"), std::string::npos) << built;
}

TEST(Launcher, InstallsOptionalPackagesWithoutTheirServices) {
  const FreshTree tree;
  tree.needs_package("book");
  tree.fake_program("apt-cache", "echo octet-no-such-package");

  // Like a package's script, this looks for the program that starts a service in APT's PATH.
  tree.fake_program("apt-get", R"sh(readlink "$(PATH=${2#DPkg::Path=} command -v invoke-rc.d)")sh");
  const std::string output = tree.lab({"book"}).output;

  // Without root, we only print the command.
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "tools/without-servers",
                      output + tree.read(".lab/build.log"));
}

TEST(Launcher, BuildsWithoutClangAndLld) {
  const FreshTree tree;
  tree.write("tools/packages/build.txt", "octet-no-clang\noctet-no-lld\n");
  const std::string output = tree.lab({"grade", "1"}).output;
  EXPECT_NE(output.find("configuring failed"), std::string::npos) << output;
}

TEST(Launcher, NeedsNoPackagesBesideACondaEnvironment) {
  const FreshTree tree;
  tree.needs_package("build");
  tree.write(".conda/conda-meta/history", "");
  const std::string output = tree.lab({"grade", "1"}).output;
  EXPECT_NE(output.find("configuring failed"), std::string::npos) << output;
}

TEST(FirstVerdict, WaitsForNoOtherSubcommandAndNoBench) {
  const Captured needed = capture({"ninja", "-C", OCTET_BUILD, "-t", "commands", "lab_grade"});
  ASSERT_EQ(needed.status, 0) << needed.output;
  for (const char* const folder :
       {"bench/", "checker/", "graders/catalog/", "graders/harness/CMakeFiles/",
        "graders/harness/world/", "tools/student/chaos/", "tools/instructor/class/",
        "tools/instructor/release/", "tools/maintainer/selftest/", "viewer/"}) {
    EXPECT_EQ(needed.output.find(fmt::format(" -o {}", folder)), std::string::npos) << folder;
  }
}

TEST(FirstHelp, WaitsOnlyForWhatItRuns) {
  const auto builds = [](const char* program, const char* library) {
    const Captured needed = capture({"ninja", "-C", OCTET_BUILD, "-t", "commands", program});
    EXPECT_EQ(needed.status, 0) << needed.output;
    return needed.output.find(fmt::format("/{}.dir/", library)) != std::string::npos;
  };

  for (const char* const program :
       {"lab_compare", "lab_drill", "lab_hint", "lab_plan", "lab_run"}) {
    EXPECT_FALSE(builds(program, "octet_worlds")) << program;
  }
  EXPECT_TRUE(builds("lab_view", "octet_view"));
  EXPECT_FALSE(builds("lab_view", "octet_history"));
  EXPECT_FALSE(builds("lab_replay", "octet_view"));
}

}  // namespace
}  // namespace octet::lab
