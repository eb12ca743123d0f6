// Part 8j: we draw a server of any size and speed, and put it through every kind of trouble.

#include <algorithm>
#include <vector>

#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/overload/loaded_server.h"
#include "graders/stage8-capstone/overload/tolerances.h"
#include "testing/random.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

enum class Trouble { overload, stall, new_speed, bursts, slowdown, surge, lull };

/// With fewer requests per timeout, chance alone could make a good controller miss a percentage.
constexpr std::int64_t min_capacity = 40;

/// A service time is 1% to 10% of the timeout, as the lesson states.
constexpr std::int64_t min_services_per_timeout = 10;
constexpr std::int64_t max_services_per_timeout = 100;

std::int64_t draw_between(Random& random, std::int64_t low, std::int64_t high) {
  return low + static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(high - low + 1)));
}

LoadedServer::Setup draw_setup(Random& random) {
  const auto timeout = grading::one_of<Duration>(random, {20ms, 300ms, 10s});
  const std::int64_t services = draw_between(random, min_services_per_timeout, min_capacity);
  const std::int64_t min_workers = (min_capacity + services - 1) / services;
  return {.workers = static_cast<std::size_t>(draw_between(random, min_workers, min_workers + 1)),
          .timeout = timeout,
          .service_time = timeout / services};
}

/// Draws a server whose speed is at one of the lesson's limits.
LoadedServer::Setup draw_extreme_setup(Random& random, std::int64_t services_per_timeout) {
  const auto timeout = grading::one_of<Duration>(random, {20ms, 300ms, 10s});
  return {.workers = grading::one_of<std::size_t>(random, {5, 9}),
          .timeout = timeout,
          .service_time = timeout / services_per_timeout};
}

/// Runs one drawn server, and checks the rules after each kind of trouble.
class DrawnServer {
 public:
  DrawnServer(Random& random, const LoadedServer::Setup& setup)
      : random_(random), setup_(setup), server_(setup_) {}

  void run(const std::vector<Trouble>& troubles) {
    server_.run(/*timeouts=*/5, calm_percent);
    for (const Trouble trouble : troubles) {
      if (trouble == Trouble::overload) overload();
      if (trouble == Trouble::stall) stall();
      if (trouble == Trouble::new_speed) change_speed();
      if (trouble == Trouble::bursts) send_bursts();
      if (trouble == Trouble::slowdown) slow_down();
      if (trouble == Trouble::surge) surge();
      if (trouble == Trouble::lull) stall_and_fall_silent();
    }

    server_.drain();
    for (const LoadedServer::Period period : overloads_)
      server_.expect_goodput(period, min_goodput_percent, cite("8j.3"));
    for (const LoadedServer::Period period : recoveries_)
      server_.expect_served(period, min_served_percent, cite("8j.5"));
    for (const LoadedServer::Period period : bursts_)
      server_.expect_served(period, min_served_percent, cite("8j.2"));
  }

 private:
  static constexpr std::int64_t calm_percent = 50;

  /// Applies a load, in percent of the current capacity, and returns the time after the controller
  /// has had the chance to adapt.
  LoadedServer::Period adapt_and_run(std::int64_t timeouts, std::int64_t load_percent) {
    server_.run(adaptation_timeouts, speedup_ * load_percent);
    return server_.run(timeouts, speedup_ * load_percent);
  }

  void recover() { recoveries_.push_back(adapt_and_run(/*timeouts=*/30, calm_percent)); }

  void overload() {
    const std::int64_t load_percent = draw_between(random_, 200, 600);
    overloads_.push_back(adapt_and_run(/*timeouts=*/5, load_percent));
  }

  /// For one timeout, each request that a worker takes needs several timeouts.
  void stall() {
    const std::int64_t timeouts_each = draw_between(random_, 2, 8);
    server_.set_service_time(timeouts_each * setup_.timeout);
    server_.run(/*timeouts=*/1, speedup_ * calm_percent);

    // The stall lasts until the slowest of those requests, which takes half as long again, is done.
    server_.set_service_time(setup_.service_time / speedup_);
    server_.run(timeouts_each * 3 / 2 + 1, speedup_ * calm_percent);
    recover();
  }

  void change_speed() {
    constexpr std::int64_t max_speedup = 3;  // keeps the number of requests down
    const std::int64_t services = setup_.timeout / setup_.service_time;
    speedup_ = std::min(max_speedup, max_services_per_timeout / services);
    server_.set_service_time(setup_.service_time / speedup_);
    recover();
  }

  /// Sends the largest bursts that 8j.2 covers, for as long as it allows a controller to adapt.
  void send_bursts() {
    const std::int64_t services = speedup_ * (setup_.timeout / setup_.service_time);
    const std::int64_t size = static_cast<std::int64_t>(setup_.workers) * (services / 3);
    server_.run_bursts(/*timeouts=*/40, size);
    bursts_.push_back(server_.run_bursts(/*timeouts=*/10, size));
  }

  /// Slows the server down as far as the lesson allows, until a calm load has become an overload.
  void slow_down() {
    const std::int64_t slowdown = (setup_.timeout / setup_.service_time) / min_services_per_timeout;
    if (slowdown < 4) return;

    server_.set_service_time(slowdown * setup_.service_time);
    overloads_.push_back(adapt_and_run(/*timeouts=*/10, calm_percent));
    server_.set_service_time(setup_.service_time / speedup_);
    recover();
  }

  /// A short flood leaves a backlog behind, which a slight overload never drains.
  void surge() {
    server_.run(/*timeouts=*/2, speedup_ * 1'000);
    overloads_.push_back(adapt_and_run(/*timeouts=*/5, /*load_percent=*/150));
  }

  /// Everything that has queued up during a stall expires before the controller is called again.
  void stall_and_fall_silent() {
    constexpr std::int64_t timeouts_each = 8;
    server_.set_service_time(timeouts_each * setup_.timeout);
    server_.run(/*timeouts=*/1, speedup_ * 200);
    server_.run_bursts(/*timeouts=*/2, /*requests=*/0);

    server_.set_service_time(setup_.service_time / speedup_);
    server_.run(timeouts_each * 3 / 2, speedup_ * calm_percent);
    recover();
  }

  Random& random_;
  LoadedServer::Setup setup_;
  LoadedServer server_;
  std::int64_t speedup_ = 1;  // the current capacity, as a multiple of the initial one
  std::vector<LoadedServer::Period> overloads_;
  std::vector<LoadedServer::Period> recoveries_;
  std::vector<LoadedServer::Period> bursts_;
};

GRADED_TEST(
    Admission, RandomWorkloads, 1,
    "a server of any size gets over overloads, bursts, stalls and changes of speed, in any order" +
        cite("8j.3", "8j.2", "8j.5", "8j.6")) {
  grading::require_further_seeds(1);
  constexpr int servers = 8;
  Random random(grading::seed(), "workloads");
  for (int i = 0; i < servers; ++i) {
    std::vector troubles = {Trouble::overload, Trouble::stall, Trouble::new_speed};
    grading::shuffle(troubles, random);
    DrawnServer(random, draw_setup(random)).run(troubles);
  }

  // Each of the other troubles gets a slow and a fast server to itself.
  for (const Trouble trouble :
       {Trouble::bursts, Trouble::slowdown, Trouble::surge, Trouble::lull}) {
    for (const std::int64_t services : {min_services_per_timeout, max_services_per_timeout})
      DrawnServer(random, draw_extreme_setup(random, services)).run({trouble});
  }
}

}  // namespace
}  // namespace octet::service::grader
