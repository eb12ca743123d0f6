#include "office.h"

#include <octet/testing.h>

#include <algorithm>

namespace festival {
namespace {

using namespace std::chrono_literals;
using octet::Moment;

constexpr octet::Handle<Office> north{1};
constexpr octet::Handle<Office> south{2};

std::ptrdiff_t count_tickets(const std::vector<Protocol::Output>& outputs) {
  return std::ranges::count_if(
      outputs, [](const auto& each) { return std::holds_alternative<Ticket>(each); });
}

/// Both offices, and the rules that every test checks.
octet::System festival_with(std::uint32_t tickets) {
  octet::System system;
  system.add<Office>(north, Config{.other_office = south, .share = tickets / 2});
  system.add<Office>(south, Config{.other_office = north, .share = tickets / 2});

  system.always("the festival is not oversold", [=](const Moment& at) {
    return count_tickets(at.outputs(north)) + count_tickets(at.outputs(south)) <= tickets;
  });

  // We can't see the tickets that are in transit, so the sum may fall short.
  system.always("no ticket is created", [=](const Moment& at) -> octet::Violation {
    const Office::View one = at.view(north);
    const Office::View other = at.view(south);
    const std::uint32_t sum = one.sold + one.held + other.sold + other.held;
    if (sum <= tickets) return {};
    return octet::describe("offices {} and {} have sold or hold {} tickets, but only {} exist",
                           north, south, sum, tickets);
  });

  system.sometimes("a transferred ticket is sold",
                   [=](const Moment& at) { return at.view(north).sold > tickets / 2; });
  return system;
}

TEST(Offices, SellTheirShareDuringAPartition) {
  const auto script = [](octet::sim::World& world) {
    world.isolate(north);
    for (int i = 0; i < 60; ++i) world.input(north, Buy{});
    world.run_for(1s);
    EXPECT_EQ(world.view(north).sold, 50U);

    // The first customer only makes the office ask for more.
    world.heal();
    world.input(north, Buy{}).run_for(1s);
    world.input(north, Buy{}).run_for(1s);
    EXPECT_EQ(world.view(north).sold, 51U);
  };
  EXPECT_TRUE(octet::simulate(festival_with(100), {.runs = 1, .script = script}));
}

TEST(Offices, SurviveRandomFaults) {
  // With equal demand, the offices would sell out together and never transfer a ticket.
  octet::System system = festival_with(100);
  system.random_inputs(north, [](octet::Random&) { return Buy{}; });
  for (int i = 0; i < 5; ++i) system.input(south, Buy{});

  EXPECT_TRUE(octet::simulate(system, {.runs = 300}));
}

TEST(Offices, AreSafeInEveryOrder) {
  octet::System system = festival_with(2);
  for (int i = 0; i < 3; ++i) system.input(north, Buy{});

  EXPECT_TRUE(octet::explore(system, {.max_crashes = 1, .max_duplicates = 1}));
}

}  // namespace
}  // namespace festival
