#include "graders/dsl/world/guard.h"

#include <gtest/gtest-spi.h>

#include <cctype>
#include <string>
#include <utility>

#include "graders/dsl/graded_test.h"
#include "graders/dsl/text.h"

namespace octet::grading {
namespace {

/// Failures of the same kind may differ in their numbers.
std::string without_numbers(std::string text) {
  std::erase_if(text, [](unsigned char c) { return std::isdigit(c) != 0; });
  return text;
}

std::string first_line(const std::string& text) {
  return text.substr(0, text.find('\n'));
}

/// Reports failed expectations to the world, which keeps only the first.
void take_over(const testing::TestPartResultArray& results, sim::World& world) {
  for (int i = 0; i < results.size(); ++i) {
    const testing::TestPartResult& result = results.GetTestPartResult(i);
    if (result.passed()) continue;
    const std::string place = std::string(result.file_name() != nullptr ? result.file_name() : "") +
                              ":" + std::to_string(result.line_number());
    world.fail(place, plain_message(result.message()) + "\nat " + place);
  }
}

}  // namespace

std::function<void(sim::World&)> guarded(std::function<void(sim::World&)> play) {
  return [play = std::move(play)](sim::World& world) {
    const TellsInstead notes([&world](const std::string& line) { world.note(line); });
    testing::TestPartResultArray failures;
    const testing::ScopedFakeTestPartResultReporter collected(
        testing::ScopedFakeTestPartResultReporter::INTERCEPT_ONLY_CURRENT_THREAD, &failures);
    try {
      world.always("nothing has failed", [&] {
        take_over(failures, world);
        return world.failure();
      });
      play(world);
    } catch (const Failed& failed) {
      world.fail(without_numbers(first_line(failed.what())), failed.what());
    }
    take_over(failures, world);
  };
}

}  // namespace octet::grading
