#include "graders/harness/world/steps.h"

#include "runtime/sim/work.h"

namespace octet::grading {

bool run_in_steps(sim::World& world, const std::function<bool()>& condition, Duration within,
                  Duration step) {
  const Duration begin = world.now();
  while (!condition()) {
    if (world.has_failed()) return false;
    if (world.now() >= begin + within) {
      world.note_timeout();
      return false;
    }
    world.run_for(step);
  }
  sim::work_so_far().waited_ns += static_cast<std::uint64_t>((world.now() - begin).count());
  return true;
}

}  // namespace octet::grading
