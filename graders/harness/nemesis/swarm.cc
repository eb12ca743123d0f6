#include "graders/harness/nemesis/swarm.h"

namespace octet::grading {

Swarm draw_rotating_swarm(const Nemesis& nemesis, Random& random) {
  Swarm swarm = draw_swarm(nemesis, random);
  swarm.rotates_quorums = swarm.hunts_leaders = true;

  swarm.echoes = nemesis.faults.contains(FaultKind::duplication) && !one_in(random, 4);
  swarm.replays = swarm.echoes;

  swarm.triggers.assign(one_of<std::size_t>(random, {1, 3, 20}), Trigger::election);
  swarm.triggers.push_back(Trigger::rare_message);

  std::erase(swarm.faults, FaultKind::partition);
  swarm.load = 0;
  swarm.max_turns = 1;
  return swarm;
}

Swarm draw_busy_swarm(const Nemesis& nemesis, Random& random) {
  Swarm swarm = draw_swarm(nemesis, random);
  swarm.faults = {FaultKind::loss, FaultKind::delay, FaultKind::duplication};
  swarm.triggers = {Trigger::timeouts};
  swarm.relapses.clear();
  swarm.hunts_leaders = nemesis.leaders != nullptr;
  swarm.load = 4;
  return swarm;
}

}  // namespace octet::grading
