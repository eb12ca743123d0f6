// Tests for part 9z (reliable delivery), each of which runs one scenario in the simulator. See
// runtime/sim/world.h for the available inputs, faults and checks.

#include <algorithm>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "runtime/describe.h"
#include "stage9-template/api/my-part/solution.h"

namespace octet::my_part::grader {
namespace {

using namespace std::chrono_literals;
using grading::simulate;
using sim::World;

constexpr NodeId sender = 4;
constexpr NodeId receiver = 9;
constexpr Config config{.retry_interval = 100ms};

/// Using audited<> ensures that the nodes don't communicate through shared memory.
void add_nodes(World& world) {
  for (const NodeId id : {sender, receiver}) {
    world.add(id, [] { return grading::audited<make_endpoint>(config); });
  }
}

void send(World& world, const std::string& text) {
  world.input(sender, Input(Send{receiver, text}));
}

std::ptrdiff_t deliveries(const World& world, const std::string& text) {
  return std::ranges::count(world.outputs<Output>(receiver), Output(Delivered{sender, text}));
}

/// Failure messages use describe(), because a NodeId can't be written to a stream with <<.
void expect_delivered(World& world, const std::string& text) {
  if (deliveries(world, text) > 0) return;
  world.fail("every text is delivered",
             describe("node {} has not delivered \"{}\" after 1s without faults", receiver, text) +
                 cite("9z.1"));
}

GRADED_TEST(MyPart, DeliversEveryText, 1,
            "without faults, every text is delivered" + cite("9z.1")) {
  simulate({}, [](World& world) {
    add_nodes(world);
    for (const char* text : {"a", "b"}) send(world, text);
    world.run_for(1s);
    for (const char* text : {"a", "b"}) expect_delivered(world, text);
  });
}

GRADED_TEST(MyPart, SurvivesAPartition, 2,
            "a text is delivered after a partition heals" + cite("9z.1")) {
  simulate({}, [](World& world) {
    add_nodes(world);

    world.isolate(receiver);
    send(world, "a");

    world.run_for(5s);

    world.heal();
    world.run_for(1s);
    expect_delivered(world, "a");
  });
}

GRADED_TEST(MyPart, IgnoresDuplicates, 2, "each Send is delivered at most once" + cite("9z.2")) {
  const sim::NetworkOptions network{.duplication = 100_percent};
  simulate({.options = {.network = network, .max_events = 100'000}, .runs = 10}, [](World& world) {
    add_nodes(world);

    send(world, "a");
    world.run_for(1s);

    expect_delivered(world, "a");  // otherwise a node that does nothing would pass
    if (const auto count = deliveries(world, "a"); count > 1) {
      world.fail(
          "no text is delivered twice",
          describe("node {} delivered \"a\" {} times, but it was sent once", receiver, count) +
              cite("9z.2"));
    }
  });
}

}  // namespace
}  // namespace octet::my_part::grader
