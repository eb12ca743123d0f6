#include <cmath>

#include "graders/stage5-membership/swim/swim_group.h"

/// Tests for the message load in a quiet group.
namespace octet::membership::grader {
namespace {

/// No single event breaks a limit on the average, so we end the run with a typical message.
void run_until_next_message(World& world, Duration within) {
  bool has_sent = false;
  const sim::Observation observation =
      world.observe([&](const sim::SentMessage&) { has_sent = true; });
  world.run_until([&] { return has_sent; }, within);
}

void measure_the_load(World& world, std::size_t size, const SwimConfig& config) {
  ConvergedGroup group(world, size, config);
  world.run_for(group.periods(40));

  const std::size_t periods = 20;
  const Duration begin = world.now();
  double messages = 0;
  double bytes = 0;
  const sim::Observation observation = world.observe([&](const sim::SentMessage& message) {
    messages += 1;
    bytes += static_cast<double>(message.bytes.size());
  });
  group.expect_no_change(group.periods(periods),
                         "all members are up and no message is lost" + cite("5b.2"));

  const auto member_periods = static_cast<double>(periods * size);
  EXPECT_GE(messages / member_periods, 1) << "a member must probe another one in each period, but "
                                             "the average one sends too few messages per period"
                                          << about_messages({.since = begin}) << cite("5b.1");
  EXPECT_LE(messages / member_periods, double{max_messages_per_period})
      << "in a quiet group of " << size << ", the average member sends too many messages per period"
      << about_messages({.since = begin}) << cite("5b.6");

  const double bytes_per_period = std::ceil(bytes / member_periods);
  run_until_next_message(world, group.periods(1));
  EXPECT_LE(bytes_per_period, double{max_bytes_per_period})
      << "in a group of " << size
      << " where nothing has changed for 40 periods, the average member sends too many bytes per "
         "period"
      << about_messages({.since = begin}) << cite("5b.6");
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
