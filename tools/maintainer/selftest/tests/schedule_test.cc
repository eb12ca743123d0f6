#include "tools/maintainer/selftest/incremental/schedule.h"

#include <gtest/gtest.h>

#include <unistd.h>

#include <csignal>
#include <cstdlib>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/maintainer/selftest/incremental/durations.h"
#include "tools/shared/files/files.h"

namespace octet::selftest {
namespace {

/// Fixture with a tree that builds one program, and a task that depends on that program and on the
/// Markdown pages.
struct Schedule : testing::Test {
  Schedule() { clone("first"); }

  void clone(const std::string& name, const std::string& flags = "-O0") {
    root = folder.path() / name;
    lab::write_with_folders(
        root / "build/dev/build.ninja",
        "\nbuild app: CXX " + (root / "a.cc").string() + "\n  FLAGS = " + flags);
    lab::write_file(root / "a.cc", "#include \"b.h\"\n");
    lab::write_file(root / "b.h", "");
  }

  Task task(const std::string& script) const {
    return {.name = "task",
            .command = {"env", "-C", root, "sh", "-c", script},
            .reads = {"app", pages},
            .cost = 1,
            .is_serial = true};
  }

  Outcomes run(const std::vector<Task>& tasks, int seconds = 600) const {
    return run_stale(lab::Project(root), tasks, PassCache(folder.path() / "cache", packages),
                     {std::chrono::steady_clock::now() + std::chrono::seconds(seconds), is_fresh});
  }

  bool runs_again_after(const std::function<void()>& change,
                        const std::string& script = "true") const {
    run({task(script)});
    change();
    return run({task(script)}).cached.empty();
  }

  TemporaryFolder folder;
  std::filesystem::path root;
  bool is_fresh = false;
  std::string pages = "*.md";
  std::string packages = "clang 19\n";
};

TEST_F(Schedule, APassSurvivesIrrelevantChanges) {
  EXPECT_FALSE(runs_again_after([&] { clone("second"); }));
  EXPECT_FALSE(runs_again_after([&] { lab::write_file(root / "unused.h", ""); }));
  EXPECT_FALSE(runs_again_after([&] { packages += "gdb 13\n"; }));
}

TEST_F(Schedule, APassSurvivesConfiguringAgain) {
  lab::write_file(root / "CMakeLists.txt", "project(a CXX)\nadd_executable(app a.cc)\n");
  const auto configure = [&] { lab::must_run(task("cmake -G Ninja -B build/dev").command); };
  configure();
  EXPECT_FALSE(runs_again_after(configure));
}

TEST_F(Schedule, APassSurvivesTheRequestForABorrowingDemo) {
  pages = "demo_3_%";
  const auto declare = [&](const std::string& target) {
    const std::filesystem::path ninja = root / "build/dev/build.ninja";
    lab::write_file(ninja, read_file(ninja) + "\n\nbuild " + target + ": CXX a.cc\n\n");
  };
  declare("demo_3_cart_starter");

  EXPECT_FALSE(runs_again_after([&] { declare("demo_3_cart_starter_on_reference"); }));
  EXPECT_FALSE(runs_again_after([&] { declare("demo_3_cart_starter_with_3a_on_reference"); }));
  EXPECT_TRUE(runs_again_after([&] { declare("demo_3_cart_reference"); }));
}

TEST_F(Schedule, EveryKindOfInputInvalidatesAPass) {
  EXPECT_TRUE(runs_again_after([&] { clone("first", "-O2"); }));
  EXPECT_TRUE(runs_again_after([&] { lab::write_file(root / "b.h", "int b;"); }));
  EXPECT_TRUE(runs_again_after([&] { lab::write_file(root / "new.md", ""); }));
  EXPECT_TRUE(runs_again_after([&] { packages = "clang 20\n"; }));
}

TEST_F(Schedule, TheStructureOfAPageIsAllButItsProse) {
  pages = "*.md#structure";
  const auto notices_edit = [&](const std::string& before, const std::string& after = "") {
    lab::write_file(root / "page.md", before + "old" + after);
    return runs_again_after([&] { lab::write_file(root / "page.md", before + "new" + after); });
  };
  EXPECT_FALSE(notices_edit("# Title\n\n```\ncode\n```\n\nThis text\nis "));
  for (const char* before : {"    ./lab ", "```\n\n./lab ", "### Step 1: ", "**Tests:** `A.B`,\n",
                             "- **4a.1** ", "| ", "> ", "Text\n<!-- "}) {
    EXPECT_TRUE(notices_edit(before)) << before;
  }
  EXPECT_TRUE(notices_edit("Text\n", " -->"));
}

TEST_F(Schedule, AFreshRunIgnoresRecordedPasses) {
  EXPECT_TRUE(runs_again_after([&] { is_fresh = true; }));
}

TEST_F(Schedule, APassSurvivesANewVersionNumber) {
  pages = "runtime/version.h";
  lab::write_with_folders(root / pages, "5.0.0");
  EXPECT_FALSE(runs_again_after([&] { lab::write_file(root / pages, "5.10.0"); }));
}

TEST_F(Schedule, APassRecordsItsDuration) {
  run({task("sleep 0.1")});
  EXPECT_GE(PassCache(folder.path() / "cache", packages).timing("task").value().elapsed, 0.1);
}

TEST_F(Schedule, ABackgroundTaskOverlapsASerialOne) {
  lab::must_run(task("mkfifo ../pipe").command);
  Task reader = task("cat ../pipe");
  reader.is_background = true;
  EXPECT_EQ(run({reader, task("echo >../pipe")}).passed.size(), 2U);
}

TEST_F(Schedule, TheDurationsCountEachStepOfTheBuildOnce) {
  lab::write_file(root / "build/dev/.ninja_log",
                  "# ninja log v5\n"
                  "0\t600000\t1\truntime/rebuilt.o\taa\n"
                  "0\t60000\t2\truntime/rebuilt.o\tbb\n"
                  "0\t120000\t2\truntime/generated.h\tcc\n"
                  "0\t120000\t2\truntime/generated.cc\tcc\n");

  const std::string text =
      durations_of({}, PassCache(folder.path() / "cache", packages), root / "build");
  EXPECT_NE(text.find(" 3.0  runtime\n"), text.npos) << text;
}

TEST_F(Schedule, ATaskWithFixedPortsGetsANetworkOfItsOwn) {
  const std::string isolated = "bwrap --dev-bind / / --unshare-net ";
  if (lab::capture({"sh", "-c", isolated + isolated + "true"}).status != 0) {
    GTEST_SKIP() << "this machine has no network namespaces";
  }

  Task server = task("readlink -n /proc/self/ns/net >../network");
  server.has_fixed_ports = true;
  ASSERT_EQ(run({server}).passed.size(), 1U);
  EXPECT_NE(read_file(folder.path() / "network"),
            std::filesystem::read_symlink("/proc/self/ns/net").string());
}

TEST_F(Schedule, WithoutNamespacesATaskWithFixedPortsRunsAlone) {
  const auto refusing = folder.path() / "bin/bwrap";
  lab::write_with_folders(refusing, "#!/bin/sh\nexit 1\n");
  permissions(refusing, std::filesystem::perms::owner_all);
  const char* const inherited = std::getenv("PATH");
  const std::string path = inherited != nullptr ? inherited : "/usr/bin:/bin";
  setenv("PATH", (refusing.parent_path().string() + ':' + path).c_str(), /*replace=*/1);

  // Parallel tasks come first, so the server finds the file only if it has become serial, too.
  Task server = task("test -e ../serial");
  server.is_serial = false;
  server.has_fixed_ports = true;
  const Outcomes outcomes = run({task("touch ../serial"), server});

  setenv("PATH", path.c_str(), /*replace=*/1);
  EXPECT_EQ(outcomes.passed.size(), 2U);
}

TEST_F(Schedule, ACompileErrorFailsOnlyTheTasksThatNeedTheProgram) {
  for (const char* script : {"cmake/request", "tools/repair-build"}) {
    create_directories((root / script).parent_path());
    std::filesystem::copy_file(std::filesystem::path(OCTET_ROOT) / script, root / script);
  }
  lab::write_file(root / "broken.cc", "int x = ;\n");
  lab::write_file(root / "build/dev/build.ninja",
                  "rule compile\n  command = c++ -c $in -o $out\n\n"
                  "build broken.o: compile ../../broken.cc\n\n"
                  "build good.o: compile ../../a.cc\n");

  const Outcomes outcomes =
      run({{.name = "broken", .command = {"true"}, .builds = {"broken.o", "good.o"}},
           {.name = "good",
            .command = {"test", "-f", root / "build/dev/good.o"},
            .builds = {"good.o"}}});
  EXPECT_EQ(outcomes.failed, std::vector<std::string>{"broken"});
  EXPECT_EQ(outcomes.passed, std::vector<std::string>{"good"});
}

TEST_F(Schedule, ATaskCostsWhatNoEarlierTaskHasCompiled) {
  lab::write_file(root / "build/dev/build.ninja",
                  "\nbuild shared.o: CXX\n\nbuild own.o: CXX\n\nbuild built.o: CXX\n");
  lab::write_file(root / "build/dev/built.o", "");

  const std::vector<Task> tasks = {{.name = "alone", .builds = {"own.o"}, .cost = 2},
                                   {.name = "second", .builds = {"shared.o"}, .cost = 3},
                                   {.name = "first", .builds = {"shared.o"}, .cost = 1},
                                   {.name = "built", .builds = {"built.o"}, .cost = 3}};
  EXPECT_EQ(run(tasks, /*seconds=*/0).owed,
            (std::vector<std::string>{"built", "first", "second", "alone"}));
}

TEST_F(Schedule, OnlyAPassIsCached) {
  EXPECT_TRUE(runs_again_after([] {}, "exit 1"));
  EXPECT_TRUE(runs_again_after([] {}, "exit 77"));  // skipped
}

TEST_F(Schedule, AnEditDuringTheRunVoidsThePass) {
  EXPECT_TRUE(runs_again_after([&] { clone("first"); }, "touch -d yesterday b.h"));
}

TEST_F(Schedule, AFileAddedDuringTheRunVoidsThePass) {
  EXPECT_EQ(run({task("touch -d yesterday new.md .")}).owed.size(), 1U);
}

TEST_F(Schedule, ATaskMayOpenADrill) {
  const Task opens = task("mkdir drills; ln -s drills drill; touch -d yesterday drills/a.md .");
  EXPECT_EQ(run({opens}).passed.size(), 1U);
}

TEST_F(Schedule, WhatTheDeadlineStopsIsOwed) {
  EXPECT_EQ(run({task("sleep infinity"), task("true")}, /*seconds=*/1).owed.size(), 2U);
}

TEST_F(Schedule, AnInterruptedRunLeavesNoTaskRunning) {
  for (const bool has_fixed_ports : {false, true}) {
    const auto interrupt_and_linger = [&] {
      std::signal(SIGINT, SIG_DFL);
      Task lingers = task("exec 3>../lock; flock 3; kill -INT " + std::to_string(getpid()) +
                          "; sleep 60; touch ../survived");
      lingers.has_fixed_ports = has_fixed_ports;
      run({lingers});
    };
    EXPECT_EXIT(interrupt_and_linger(), testing::KilledBySignal(SIGINT), "");

    lab::must_run(task("flock ../lock true").command);  // waits until the task has ended
    EXPECT_FALSE(std::filesystem::exists(folder.path() / "survived")) << has_fixed_ports;
  }
}

TEST_F(Schedule, TheLatestChangeIsTestedFirst) {
  lab::must_run(task("git init && for f in b.h a.cc; do git add $f; "
                     "git -c user.name=a -c user.email=a commit -m a; done")
                    .command);
  const Task earlier{.name = "earlier", .reads = {"b.h"}, .cost = 1};
  EXPECT_EQ(run({{.name = "unaffected"}, earlier, task("true")}, /*seconds=*/0).owed,
            (std::vector<std::string>{"task", "earlier", "unaffected"}));
}

}  // namespace
}  // namespace octet::selftest
