// Starts one server before the tests, so that an unresponsive program fails once instead of in
// every test.
#include "graders/stage4-raft/program/program.h"
#include "runtime/check.h"
#include "runtime/sim/world.h"
#include "stage4-raft/api/solution.h"

int main() {
  try {
    octet::sim::World world(1, {.allows = octet::sim::Leniency::everything()});
    world.add(1, [] { return octet::raft::make_server({.servers = {1, 2, 3}}); });
    world.run_for({});
  } catch (const octet::NotWritten&) {  // NOLINT(bugprone-empty-catch): the scorecard reports it
  }
  octet::raft::program::Program::current().stop();
}
