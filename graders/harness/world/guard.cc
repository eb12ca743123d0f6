#include "graders/harness/world/guard.h"

#include <cctype>
#include <stdexcept>
#include <string>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/text.h"
#include "graders/harness/world/setup.h"

namespace octet::grading {
namespace {

/// Strips digits so that failures of the same kind will compare equal.
std::string without_numbers(std::string text) {
  std::erase_if(text, [](unsigned char c) { return std::isdigit(c) != 0; });
  return text;
}

}  // namespace

std::function<void(sim::World&)> guarded(std::function<void(sim::World&)> play) {
  return [play = std::move(play)](sim::World& world) {
    begin_setup();
    const LogRedirect notes([&world](const std::string& line) { world.note(line); });
    const ExpectationRedirect expectations(
        [&world](const Violation& violation) { world.fail(violation.property, violation); });

    try {
      world.always("nothing has failed", [&] { return world.violation(); });
      play(world);
    } catch (const Failed& failed) {
      world.fail(without_numbers(std::string(first_lines(failed.what(), 1))), failed.violation);
    } catch (const std::out_of_range&) {
      // Ignore this exception if the run has already failed, since the test might then look up a
      // node or output that doesn't exist.
      if (world.failure().empty()) throw;
    }
  };
}

}  // namespace octet::grading
