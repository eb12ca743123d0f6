// Grader whose tests fail on their first attempt only, each in a different way.
#include <gtest/gtest.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <system_error>

#include "graders/harness/graded_test.h"
#include "graders/harness/runner/grade.h"

namespace {

/// Remembers the attempt by creating the folder that the environment names.
bool is_first_attempt() {
  const char* const marker = std::getenv("ATTEMPT_MARKER");
  return marker != nullptr && std::filesystem::create_directory(marker);
}

}  // namespace

GRADED_TEST(Once, LacksDescriptors, 1, "a system error has a code") {
  if (is_first_attempt()) throw std::system_error(EMFILE, std::generic_category(), "socket");
}

GRADED_TEST(Once, FindsTheDiskFull, 1, "other exceptions leave errno behind") {
  if (!is_first_attempt()) return;

  std::ofstream file("/dev/full");
  if (!(file << "text" << std::flush)) throw std::runtime_error("cannot save the text");
}

GRADED_TEST(Once, IsTerminated, 1, "a signal can come from outside") {
  if (is_first_attempt()) raise(SIGTERM);
}

GRADED_TEST(Once, SoundsLikeTheMachine, 1, "words prove nothing") {
  if (is_first_attempt()) throw std::runtime_error("SIGKILL: No space left on device");
}

int main(int argc, char** argv) {
  const octet::grading::Stage stage{
      .number = 9,
      .name = "disturbed",
      .parts = {{.id = "9a", .title = "Disturbed", .points = 4, .suites = {"Once"}}}};
  return octet::grading::grade(stage, argc, argv);
}
