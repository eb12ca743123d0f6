#include "gates.h"

#include <octet/testing.h>

namespace festival::gates {
namespace {

using octet::Moment;

/// What the gates would see if a single server handled one call at a time.
struct CounterModel {
  int visitors = 0;

  Answer apply(const Enter&) { return {++visitors}; }
  Answer apply(const Count&) const { return {visitors}; }
};

Gate::Protocol::Input random_call(octet::Random& random) {
  if (random.below(2) == 0) return Count{};
  return Enter{};
}

TEST(Gates, AreLinearizable) {
  octet::System system;
  const auto first = system.add<Head>(head);
  const auto last = system.add<Tail>(tail);
  const auto gates = system.add<Gate>({11, 12});

  system.always("the tail is never ahead", [=](const Moment& at) {
    return at.view(last).visitors <= at.view(first).visitors;
  });
  system.sometimes("the tail is behind", [=](const Moment& at) {
    return at.view(last).visitors < at.view(first).visitors;
  });
  system.linearizable<CounterModel>(gates, random_call);

  EXPECT_TRUE(octet::simulate(system, {.runs = 200, .nemesis = {.timeout = retry_after}}));

  // A search takes just the calls that we list.
  system.input(gates[0], Enter{});
  system.input(gates[1], Enter{});
  system.input(gates[1], Count{});
  EXPECT_TRUE(octet::explore(system, {.max_crashes = 1, .max_copies = 1}));
}

}  // namespace
}  // namespace festival::gates
