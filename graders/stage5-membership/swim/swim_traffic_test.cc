#include <cmath>

#include "graders/stage5-membership/swim/swim_group.h"

/// Tests for the message load in a quiet group.
namespace octet::membership::grader {
namespace {

/// Runs until the next message is sent, and returns a violation without text whose witness is that
/// message. No single event breaks a limit on the average, but a typical one shows what is too big.
Violation next_message_as_witness(World& world, Duration within) {
  bool has_sent = false;
  const sim::Observation observation =
      world.observe([&](const sim::SentMessage&) { has_sent = true; });
  world.run_until([&] { return has_sent; }, within);

  Violation example;
  const trace::Events& events = world.trace();
  for (std::uint64_t number = events.size(); number > 0 && example.witnesses.empty(); --number) {
    if (events[number - 1].kind == trace::Event::Kind::send) example.witnesses = {number};
  }
  return example;
}

void measure_the_load(World& world, std::size_t size, const SwimConfig& config) {
  ConvergedGroup group(world, size, config);
  world.run_for(group.periods(40));

  const std::size_t periods = 20;
  double messages = 0;
  double bytes = 0;
  const sim::Observation observation = world.observe([&](const sim::SentMessage& message) {
    messages += 1;
    bytes += static_cast<double>(message.bytes.size());
  });
  group.expect_no_change(group.periods(periods),
                         "all members are up and respond in time" + cite("5b.2"));

  const auto member_periods = static_cast<double>(periods * size);
  EXPECT_GE(messages / member_periods, 1)
      << "a member must probe another one in each period" << cite("5b.1");
  EXPECT_LE(messages / member_periods, double{max_messages_per_period})
      << "each of " << size << " members may send at most 6 messages in a period" << cite("5b.6");

  const double bytes_per_period = std::ceil(bytes / member_periods);
  const Violation example = next_message_as_witness(world, group.periods(1));
  EXPECT_LE(bytes_per_period, double{max_bytes_per_period})
      << "in a group of " << size
      << " where nothing has changed for 40 periods, a member may send at most 600 bytes per period"
      << cite("5b.6") << example;
}

GRADED_TEST(
    Swim, ConstantLoad, 4,
    "in a quiet group of any size, a member sends at most 6 messages and 600 bytes per period" +
        cite("5b.6")) {
  simulate({.options = limited},
           [](World& world) { measure_the_load(world, /*size=*/5, {.relays = 10}); });
  simulate({.options = with_latency(2s)}, [](World& world) {
    measure_the_load(world, /*size=*/6,
                     {.protocol_period = 11s, .ping_timeout = 4'100ms, .relays = 10});
  });
  grading::simulate_untraced(
      limited, [](World& world) { measure_the_load(world, /*size=*/50, {.relays = 10}); });
}

}  // namespace
}  // namespace octet::membership::grader
