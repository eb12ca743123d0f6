#include <fmt/format.h>

#include <filesystem>
#include <functional>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/shared_folder.h"
#include "graders/stage6-mapreduce/mapreduce/attempt.h"
#include "graders/stage6-mapreduce/mapreduce/tasks.h"
#include "testing/random.h"

namespace octet::mapreduce::grader {
namespace {

namespace fs = std::filesystem;
using grading::fail;

/// Expects that the task throws an exception that names this file or folder.
void expect_error(const std::string& what, const std::string& path,
                  const std::function<void()>& task, AttemptLimits limits = {}) {
  const Attempt attempt(task, limits);
  if (attempt.error().text.find(path) != std::string::npos) return;

  // Ignoring the error violates safety, since the output is wrong. A vague message does not.
  const Violation error = attempt.error().empty()
                              ? "it returns" + cite("6a.8").as(FailureKind::safety)
                              : "it says: " + attempt.error() + cite("6a.8");
  fail(fmt::format("{} must throw an exception that names {}, but ", what, path) + error);
}

/// Checks that a failed reduce task left the output folder empty.
void expect_empty(const fs::path& output_folder) {
  for (const auto& entry : fs::directory_iterator(output_folder)) {
    fail(fmt::format("a reduce task that fails must leave no file, but it leaves {}",
                     entry.path().filename().string()) +
         cite("6a.6", "6a.8"));
  }
}

GRADED_TEST(MapReduce, MissingFiles, 1,
            "a function that cannot open a file throws an exception that names it" + cite("6a.8")) {
  const grading::SharedFolder folder;
  const std::string missing = folder.path() / "missing";
  expect_error("make_splits() of a missing file", missing,
               [&] { make_splits(missing, /*split_bytes=*/100); });
  expect_error("a map task without its input", missing,
               [&] { run_map("checksums", {missing, 0, 10}, {.folder = folder.path()}); });

  const JobRun run{.job = "checksums", .input = "key value 1\n"};
  std::vector<std::string> files = run_maps(run, folder.path()).front();
  expect_error("a reduce task without a folder for its output", missing,
               [&] { run_reduce(run.job, files, missing + "/output"); });
  files.push_back(missing);

  const fs::path output_folder = folder.path() / "place";
  fs::create_directory(output_folder);
  expect_error("a reduce task without one of its files", missing,
               [&] { run_reduce(run.job, files, output_folder / "output"); });
  expect_empty(output_folder);
}

GRADED_TEST(MapReduce, AnInputTooLargeToMap, 1,
            "if mmap() fails, a map task either manages without it or throws an exception that "
            "names the file" +
                cite("6a.8")) {
  JobRun run{.job = "checksums"};
  add_key(run, "key", {{"value", 1}});
  expect_correct_outputs(run);

  const grading::SharedFolder folder;
  grading::write_file(folder.path() / "input", run.input);
  const fs::path output_folder = folder.path() / "place";
  fs::create_directory(output_folder);

  grading::log_step("a map task gets the first line of a file that is too large for mmap()");
  const Split line{folder.path() / "input", 0, run.input.size()};
  fs::resize_file(line.file, 250 << 20);  // sparse, so it uses no disk space
  const Attempt map([&] { run_map(run.job, line, {.folder = output_folder, .max_memory = 1000}); },
                    {.addresses = 200 << 20});

  if (!map.error().empty() && map.error().text.find(folder.path()) == std::string::npos)
    fail("the map task must succeed or throw an exception that names the file" + cite("6a.8") +
         ": " + map.error());
}

/// Returns a job with half a megabyte of keys.
JobRun incompressible_run() {
  JobRun run{.job = "checksums"};
  grading::Random random(grading::seed(), "keys");
  for (int i = 1'000; i < 2'000; ++i) {
    std::string key = std::to_string(i);
    // We use random letters in case the solution compresses files.
    while (key.size() < 500) key += static_cast<char>('a' + random.below(26));
    add_key(run, key, {{"value", 1}});
  }
  return run;
}

constexpr AttemptLimits full_disk{.file_size = 100'000};

GRADED_TEST(MapReduce, AFullDisk, 1,
            "a reduce task that runs out of disk space throws an exception and leaves no output" +
                cite("6a.8")) {
  const JobRun run = incompressible_run();
  const grading::SharedFolder folder;
  const auto files = run_maps(run, folder.path()).front();
  const fs::path whole = folder.path() / "whole";
  run_reduce(run.job, files, whole);
  expect_output(run, 0, whole);

  const fs::path output_folder = folder.path() / "place";
  fs::create_directory(output_folder);

  // The disk fills up either early or at the very last byte.
  for (const std::size_t size : {full_disk.file_size, fs::file_size(whole) - 1}) {
    expect_error("a reduce task on a full disk", output_folder,
                 [&] { run_reduce(run.job, files, output_folder / "output"); },
                 {.file_size = size});
    expect_empty(output_folder);
  }
}

GRADED_TEST(MapReduce, AFullDiskInAMapTask, 1,
            "a map task throws an exception if any write fails" + cite("6a.8")) {
  const JobRun run = incompressible_run();
  const grading::SharedFolder folder;
  run_maps(run, folder.path());

  // With only a single pair, a buffered write won't fail until the file is closed.
  for (const std::size_t end : {run.input.size(), run.input.find('\n') + 1}) {
    const fs::path again = folder.path() / fmt::format("again-{}", end);
    fs::create_directory(again);
    const Split split{folder.path() / "input", 0, end};
    expect_error(fmt::format("a map task with {} bytes of input on a full disk", end), again,
                 [&] { run_map(run.job, split, {.folder = again}); }, {.file_size = end / 5});
  }
}

GRADED_TEST(MapReduce, AFailureKeepsEarlierOutput, 1,
            "a reduce task that fails leaves an earlier attempt's output intact" + cite("6a.8")) {
  const JobRun run = incompressible_run();
  const grading::SharedFolder folder;
  const auto files = run_maps(run, folder.path()).front();
  const fs::path whole = folder.path() / "whole";
  run_reduce(run.job, files, whole);
  expect_output(run, 0, whole);

  grading::log_step(
      "a second attempt runs on a full disk while the first attempt's output already exists");
  const Attempt later([&] { run_reduce(run.job, files, whole); }, full_disk);
  if (!fs::exists(whole))
    fail("an attempt that fails must not remove the output of an earlier one" + cite("6a.8"));
  expect_output(run, 0, whole);
}

}  // namespace
}  // namespace octet::mapreduce::grader
