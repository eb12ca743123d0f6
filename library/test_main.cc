// The main() of a test program outside the course. It runs the tests as a grader does, and draws
// their failed runs. Each program that links Octet::testing compiles this file with its own paths.
#include <algorithm>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/runner/grade.h"
#include "graders/harness/sandbox/locations.h"
#include "runtime/process/child_process.h"
#include "runtime/support/exit_status.h"

namespace octet::grading {

const char* const source_folder = OCTET_SOURCE_DIR;
const char* const explainer_program = OCTET_EXPLAINER;

namespace {

namespace fs = std::filesystem;

int run_tests_of(const fs::path& program, std::vector<std::string> arguments) {
  std::vector<char*> argv;
  argv.reserve(arguments.size() + 1);
  for (std::string& argument : arguments) argv.push_back(argument.data());
  argv.push_back(nullptr);

  const Part part{.id = "my",
                  .title = "Your own tests",
                  .points = static_cast<int>(graded_tests().size()),  // the score counts tests
                  .suites = {"My"}};
  const Stage stage{.name = program.filename(),
                    .parts = {part},
                    .is_graded = false,
                    .has_nodes = true,
                    .standalone_command = arguments.front()};
  return grade(stage, static_cast<int>(arguments.size()), argv.data());
}

/// A plain TEST() would be skipped without a word, because we run only the tests that we know.
bool has_only_my_tests() {
  const int all = testing::UnitTest::GetInstance()->total_test_count();
  return all > 0 && all == std::ssize(graded_tests());
}

void draw_runs(const fs::path& folder) {
  std::error_code no_failures;
  for (const fs::path file : fs::directory_iterator(folder, no_failures)) {
    if (file.extension() == ".trace") ChildProcess({.command = {OCTET_DRAW_RUN, file}}).wait();
  }
}

int run_program(std::vector<std::string> arguments) {
  if (!has_only_my_tests()) {
    std::fputs("define at least one test, and begin each with MY_TEST(Name, \"its claim\")\n",
               stderr);
    return exit_status::invalid_input;
  }

  // Each test runs in another copy of this program, which gets its folder from us.
  const fs::path program = fs::read_symlink("/proc/self/exe");
  const auto has = [&](const char* option) { return std::ranges::contains(arguments, option); };
  if (has("--run-one") || has("--list") || has("--help")) return run_tests_of(program, arguments);

  const fs::path failures = program.string() + ".failures";
  fs::remove_all(failures);
  fs::create_directory(failures);
  arguments.insert(arguments.end(), {"--traces", failures});

  const int status = run_tests_of(program, arguments);
  draw_runs(failures);
  return status;
}

}  // namespace
}  // namespace octet::grading

int main(int argc, char** argv) try {
  return octet::grading::run_program({argv, argv + argc});
} catch (const std::exception& error) {
  std::fprintf(stderr, "no result: %s\n", error.what());
  return octet::exit_status::no_result;
}
