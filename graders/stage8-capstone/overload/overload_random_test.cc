// Part 8j: we draw a server of any size and speed, and put it through every kind of trouble.

#include <algorithm>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/random.h"
#include "graders/stage8-capstone/overload/loaded_server.h"
#include "graders/stage8-capstone/overload/tolerances.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

enum class Trouble { overload, stall, new_speed };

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

/// Runs one drawn server, and checks the rules after each kind of trouble.
class DrawnServer {
 public:
  explicit DrawnServer(Random& random)
      : random_(random), setup_(draw_setup(random)), server_(setup_) {}

  void run(const std::vector<Trouble>& troubles) {
    server_.run(/*timeouts=*/5, calm_percent);
    for (const Trouble trouble : troubles) {
      if (trouble == Trouble::overload) overload();
      if (trouble == Trouble::stall) stall();
      if (trouble == Trouble::new_speed) change_speed();
    }

    server_.drain();
    for (const LoadedServer::Period period : overloads_)
      server_.expect_goodput(period, min_goodput_percent, cite("8j.3"));
    for (const LoadedServer::Period period : recoveries_)
      server_.expect_served(period, min_served_percent, cite("8j.5"));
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

  Random& random_;
  LoadedServer::Setup setup_;
  LoadedServer server_;
  std::int64_t speedup_ = 1;  // the current capacity, as a multiple of the initial one
  std::vector<LoadedServer::Period> overloads_;
  std::vector<LoadedServer::Period> recoveries_;
};

GRADED_TEST(Admission, RandomWorkloads, 1,
            "a server of any size gets over overloads, stalls and changes of speed, in any order" +
                cite("8j.3", "8j.5")) {
  constexpr int servers = 8;
  Random random(grading::seed(), "workloads");
  for (int i = 0; i < servers; ++i) {
    std::vector troubles = {Trouble::overload, Trouble::stall, Trouble::new_speed};
    grading::shuffle(troubles, random);
    DrawnServer(random).run(troubles);
  }
}

}  // namespace
}  // namespace octet::service::grader
