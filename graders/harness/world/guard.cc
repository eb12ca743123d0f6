#include "graders/harness/world/guard.h"

#include <stdexcept>
#include <string>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/setup.h"

namespace octet::grading {

std::function<void(sim::World&)> guarded(std::function<void(sim::World&)> play) {
  return [play = std::move(play)](sim::World& world) {
    begin_setup();
    const LogRedirect notes([&world](const std::string& line) { world.note(line); });
    const ExpectationRedirect expectations(
        [&world](const Violation& violation) { world.fail(expectation_property, violation); });

    try {
      world.always("nothing has failed", [&] { return world.violation(); });
      play(world);
    } catch (const Failed& failed) {
      world.fail(scenario_property, failed.violation);
    } catch (const std::out_of_range&) {
      // Ignore this exception if the run has already failed, since the test might then look up a
      // node or output that doesn't exist.
      if (world.failure().empty()) throw;
    }
  };
}

}  // namespace octet::grading
