#include "graders/stage8-capstone/box-office/day.h"

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/box-office/read_back.h"
#include "graders/stage8-capstone/box-office/shrink.h"

namespace octet::box_office::grader {
namespace {

void make_attempt(sim::World& world, Site& site, Day& day, const User& user, int attempt) {
  const std::uint64_t id = site.send(user.operation, user.client, user.is_abusive);
  if (user.attempts == 1) return;  // fans and bots send on a schedule and never retry

  world.at(world.now() + user_timeout, [&, id, attempt] {
    if (site.record(id).is_served()) return;
    if (attempt < user.attempts) {
      make_attempt(world, site, day, user, attempt + 1);
      return;
    }
    ++day.users_who_gave_up;
  });
}

}  // namespace

Day simulate_day(const Schedule& schedule, int number) {
  Day day = {draw_scenario(schedule, number, grading::seed())};
  // Whether to end with crash_and_read_back(). We skip that step while shrinking a failure that
  // occurred before it.
  bool reads_back = true;
  simulate_users(day.scenario, [&](sim::World& world, const std::vector<User>& users) {
    Site site(world, day.scenario.hardware);

    // A first purchase waits until the store has a leader.
    send_with_retries(world, site, site.new_order(/*section=*/0, /*seat=*/0));
    day.opening = world.now();

    for (const Episode& episode : day.scenario.episodes) {
      world.at(day.opening + episode.time.begin, [&] {
        world.note("an incident begins: " + episode.story);
        if (episode.fault) episode.fault(site);
      });
    }

    for (const User& user : users) {
      if (!world.run_for(day.opening + user.arrival - world.now()).failure().empty()) break;
      make_attempt(world, site, day, user, /*attempt=*/1);
    }

    // The last users need time for all of their attempts.
    world.run_for(day.closing() + User().attempts * user_timeout - world.now());

    day.history = site.history();
    if (users.size() == day.scenario.users.size()) reads_back = world.failure().empty();
    if (reads_back) crash_and_read_back(world, site);
  });
  return day;
}

}  // namespace octet::box_office::grader
