#include "testing/scenario.h"

#include <stdexcept>
#include <string>
#include <utility>

#include "runtime/setup_error.h"
#include "runtime/support/builtin_properties.h"
#include "testing/failure.h"

namespace octet::grading {

Scenario contained(Scenario play) {
  return [play = std::move(play)](sim::World& world) {
    const LogRedirect notes([&world](const std::string& line) { world.note(line); });
    world.supervise();

    try {
      play(world);
      world.finish();
    } catch (const Failed& failed) {
      world.fail(scenario_property, failed.violation);
    } catch (const SetupError& error) {
      Violation mistake = error.violation();
      mistake.kind = FailureKind::crash;
      world.fail(setup_property, std::move(mistake));
    } catch (const std::out_of_range&) {
      // Ignore this exception if the run has already failed, since the test might then look up a
      // node or output that doesn't exist.
      if (!world.has_failed()) throw;
    }
  };
}

}  // namespace octet::grading
