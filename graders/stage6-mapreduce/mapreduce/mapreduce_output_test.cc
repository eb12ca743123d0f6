#include <fmt/format.h>
#include <sys/inotify.h>
#include <unistd.h>

#include <array>
#include <filesystem>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/shared_folder.h"
#include "graders/stage6-mapreduce/mapreduce/attempt.h"
#include "graders/stage6-mapreduce/mapreduce/tasks.h"
#include "runtime/descriptor.h"

namespace octet::mapreduce::grader {
namespace {

namespace fs = std::filesystem;
using grading::fail;
using grading::log_step;

/// Detects writes to the files in a folder, provided that the system supports inotify.
class WriteWatch {
 public:
  explicit WriteWatch(const fs::path& folder) : events_(inotify_init1(IN_CLOEXEC | IN_NONBLOCK)) {
    inotify_add_watch(events_.number(), folder.c_str(), IN_MODIFY);
  }

  /// Returns whether a file was written under this name since the last call.
  bool was_modified(const std::string& name) const {
    alignas(inotify_event) std::array<char, 4096> events;
    bool found = false;
    for (ssize_t size = 0; (size = read(events_.number(), events.data(), events.size())) > 0;) {
      for (ssize_t at = 0; at < size;) {
        const auto* const event = reinterpret_cast<const inotify_event*>(&events.at(at));
        found = found || (event->len > 0 && event->name == name);
        at += static_cast<ssize_t>(sizeof(inotify_event) + event->len);
      }
    }
    return found;
  }

 private:
  Descriptor events_;
};

/// Reduce task with 300 KB of output that pauses after one third and two thirds of the keys.
class PausableTask {
 public:
  PausableTask() : files_(run_maps(run_, folder_.path()).front()) {}

  void execute(const std::string& job = "stops") const { run_reduce(job, files_, output()); }

  void expect_no_output(const std::string& when) const {
    if (fs::exists(output()))
      fail(fmt::format("{}, the output must not exist yet", when) + cite("6a.6"));
  }

  void expect_whole_output(const std::string& when) const {
    log_step(when + ", the test reads the output");
    expect_output(run_, 0, output());
    if (!writes_.was_modified(output().filename())) return;
    fail(
        "an attempt writes into the file that is already the output, so readers can see partial "
        "output" +
        cite("6a.6"));
  }

  void expect_no_other_file() const {
    for (const auto& entry : fs::directory_iterator(output_folder_)) {
      if (entry.path() == output()) continue;
      fail(fmt::format("all attempts have ended, but one has left {} beside the output",
                       entry.path().filename().string()) +
           cite("6a.6"));
    }
  }

 private:
  static JobRun make_run() {
    JobRun run{.job = "checksums", .max_memory = 2'000};  // forces many spills
    for (int i = 10'000; i < 19'000; ++i) {
      const bool stops = i == 13'000 || i == 16'000;
      add_key(run, fmt::format("{}{}", i, stops ? "stop" : ""), {{"value", 2}});
    }
    return run;
  }

  static fs::path make_folder(const fs::path& path) {
    fs::create_directory(path);
    return path;
  }

  fs::path output() const { return output_folder_ / "output"; }

  grading::SharedFolder folder_;
  fs::path output_folder_ = make_folder(folder_.path() / "outputs");
  WriteWatch writes_{output_folder_};
  JobRun run_ = make_run();
  std::vector<std::string> files_;
};

void expect_success(const std::string& who, const Attempt& attempt) {
  if (!attempt.has_ended()) {
    // The job stops its process at two of the keys, and we have resumed it twice.
    fail(fmt::format("{} must have ended, but it calls `reduce` for some key a second time", who) +
         cite("6a.6"));
  }
  if (attempt.error().empty()) return;
  fail(fmt::format("{} must succeed, whatever others do, but: ", who) + attempt.error() +
       cite("6a.6"));
}

GRADED_TEST(MapReduce, ACrashLeavesNoOutput, 6,
            "a reduce task's output does not appear until it is complete" + cite("6a.6")) {
  const PausableTask task;
  {
    Attempt first([&] { task.execute(); });
    task.expect_no_output("after a third of the task");
    first.resume();
    task.expect_no_output("after two thirds of the task");
    log_step("the process of the first attempt is killed");
  }
  task.expect_no_output("after a crash of the only attempt");

  Attempt second([&] { task.execute(); });
  second.resume();
  second.resume();
  expect_success("an attempt after a crash", second);
  task.expect_whole_output("after the second attempt");
}

GRADED_TEST(MapReduce, AnExceptionLeavesNoFiles, 1,
            "if `reduce` throws, the task leaves no files behind and can be retried" +
                cite("6a.6")) {
  const PausableTask task;
  const Attempt failing([&] { task.execute("throws"); });
  task.expect_no_output("when `reduce` has thrown an exception");
  task.expect_no_other_file();
  const Attempt retry([&] { task.execute("checksums"); });
  expect_success("an attempt after an exception", retry);
  task.expect_whole_output("after the second attempt");
}

GRADED_TEST(MapReduce, TwoAttemptsAtOnce, 4,
            "concurrent attempts at a reduce task do not interfere with each other" +
                cite("6a.6")) {
  const PausableTask task;
  Attempt first([&] { task.execute(); });
  first.resume();
  log_step("the first attempt has done two thirds");

  Attempt second([&] { task.execute(); });
  log_step("the second attempt has done one third");

  first.resume();
  expect_success("the first attempt", first);
  task.expect_whole_output("when the first attempt has ended");

  second.resume();
  task.expect_whole_output("when the second attempt has done two thirds");
  second.resume();
  expect_success("the second attempt", second);
  task.expect_whole_output("when both attempts have ended");

  Attempt third([&] { task.execute(); });  // the coordinator might not know that the task is done
  third.resume();
  third.resume();
  expect_success("a later attempt", third);
  task.expect_whole_output("after a later attempt");
  task.expect_no_other_file();
}

GRADED_TEST(MapReduce, TwoAttemptsInOneProcess, 1,
            "two threads can run the same reduce task without interfering with each other" +
                cite("6a.6")) {
  const PausableTask task;
  log_step("while an attempt waits, another thread of its process executes the same task");
  const Attempt both([&] { task.execute("overtaken"); });
  expect_success("each of two attempts in one process", both);
  task.expect_whole_output("when both threads have ended");
  task.expect_no_other_file();
}

}  // namespace
}  // namespace octet::mapreduce::grader
