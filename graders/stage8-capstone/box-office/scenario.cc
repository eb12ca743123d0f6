#include "graders/stage8-capstone/box-office/scenario.h"

#include <algorithm>
#include <array>

#include "testing/random.h"

namespace octet::box_office::grader {
namespace {

using namespace std::chrono_literals;
using service::grader::between;
using service::grader::exponential;

constexpr std::uint64_t one_purchase_in = 10;
constexpr std::int64_t fan_count = 8;

class ScenarioBuilder {
  using enum Incident;

 public:
  ScenarioBuilder(const Schedule& schedule, int day, std::uint64_t seed)
      : day_{schedule, day, mix(seed + day)}, random_(day_.seed, "day") {
    Random same_every_day(seed, "schedule");
    constexpr std::uint64_t turns = 12;  // a multiple of the size of every tier
    turn_ = same_every_day.below(turns) + static_cast<std::uint64_t>(day) * schedule.rounds;
    // Each day's incident starts a quarter of max_staleness later than the previous day's, so that
    // over four days it hits cached seat maps of every age.
    first_round_ = between(same_every_day, 6s, 8s) + day * max_staleness / 4;

    std::vector<std::set<Incident>> deck = schedule.deck;
    grading::shuffle(deck, same_every_day);
    for (int round = 0; round < schedule.rounds; ++round) {
      day_.rounds.push_back(
          {deck.empty() ? schedule.incidents : deck.at(day * schedule.rounds + round)});
    }
  }

  Scenario build() {
    choose_hardware();

    // The time that rule 8k.8 allows for recovery.
    constexpr Duration usual_recovery = 5s;
    constexpr Duration long_recovery = 10s;
    const bool is_severe = std::ranges::any_of(day_.rounds, [](const Round& round) {
      return round.has(long_outage, opening_night) || (round.has(spike) && round.has(slow_server));
    });
    day_.recovery_time = is_severe ? long_recovery : usual_recovery;

    Duration begin = first_round_;
    for (Round& round : day_.rounds) {
      Duration length = {};
      for (const Incident each : round.incidents) length = std::max(length, length_of(each));
      for (const Incident each : round.incidents) {
        add(each, begin, each == store_outage ? length_of(each) : length);
      }
      round.time = {begin, begin + length};
      day_.closing = begin + length + day_.recovery_time + min_window;
      begin = day_.closing + user_timeout;
      ++turn_;
    }

    if (day_.has(opening_night)) add_surprises(day_.rounds.front().time);

    // Each fan sends about one request per second, which counts toward the calm load.
    const std::int64_t fan_load_percent = 100 * fan_count / day_.hardware.capacity;
    add_users({0s, day_.closing}, calm_load_percent_ - fan_load_percent);
    for (int i = 0; i < fan_count; ++i) add_fan();
    std::ranges::stable_sort(day_.users, {}, &User::arrival);
    return day_;
  }

 private:
  void choose_hardware() {
    day_.hardware = draw_hardware(random_.next());

    // We try the extremes first: at a given capacity, more cores mean longer requests and fewer
    // mean longer queues.
    constexpr std::array<std::size_t, 3> cores = {4, 1, 2};
    if (!day_.has(opening_night) && day_.schedule.deck.empty()) {
      day_.hardware.cores = cores.at(day_.day % cores.size());
    }

    if (day_.has(dead_gateway)) day_.hardware.capacity = 200;  // the hardest case for one gateway
    // A solution loses a roughly fixed number of requests to a dead server. We fix the capacity so
    // that this loss is the same percentage for every seed.
    if (day_.has(dead_server)) day_.hardware.capacity = 165;

    if (!day_.has(expensive_requests)) return;
    // Even at ten times its cost, a request must take at most a tenth of the timeout, as in 8j.
    day_.hardware = {.cores = 1, .capacity = 3 * day_.hardware.capacity};
    calm_load_percent_ = 20;
  }

  Duration length_of(Incident incident) {
    if (incident == store_outage || incident == cold_caches) return 3s;
    const std::set outlasts_a_call = {long_outage, late_results, reordered_results};
    if (outlasts_a_call.contains(incident)) return between(random_, 14s, 16s);
    return incident == opening_night ? 30s : between(random_, 6s, 9s);
  }

  /// Adds four random incidents to opening night, one each from the groups that affect the servers,
  /// the store, the path to the servers, and the outside world.
  void add_surprises(Window night) {
    const std::vector<std::vector<Incident>> groups = {
        {slow_server, dead_server, paused_server, expensive_requests, cold_caches},
        {store_outage, long_outage, failing_calls, late_results, reordered_results},
        {dead_gateway, partition, lossy_network},
        {lost_payments, flood}};

    for (const std::vector<Incident>& group : groups) {
      const Incident incident = grading::one_of(random_, group);
      const Duration length = length_of(incident);
      turn_ = random_.next();
      add(incident, between(random_, night.begin + 3s, night.end - 3s - length), length);
    }
    std::ranges::sort(day_.episodes, {}, [](const Episode& each) { return each.time.begin; });
  }

  void add(Incident incident, Duration begin, Duration length) {
    const Window time = {begin, begin + length};
    day_.episodes.emplace_back(draw_episode(incident, time)).time = time;
  }

  Episode draw_episode(Incident incident, Window time) {
    const Duration length = time.end - time.begin;
    const NodeId server = victim_among(Site::servers);
    const NodeId gateway = victim_among(Site::gateways);
    const NodeId survivor = victim_among(Site::stores);
    const std::int64_t one_server = day_.hardware.capacity / std::ssize(Site::servers);

    switch (incident) {
      case spike:
        return add_crowd(time, strength(/*low=*/200, /*high=*/400));
      case opening_night:
        return add_crowd(time, strength(/*low=*/130, /*high=*/170));
      case flood:
        return add_bots(time);
      case cold_caches:
        return {"servers restart, the store stalls", [=](Site& site) {
                  for (const NodeId each : Site::servers) site.replace(each);
                  site.stall_store(length);
                }};
      case slow_server: {
        const std::int64_t factor = strength(/*low=*/15, /*high=*/40);
        return {fmt::format("server {} is {} times slower", server.value, factor),
                [=](Site& site) { site.slow_down(server, factor, length); }, one_server};
      }
      case expensive_requests:
        return {"all work takes 10 times as long",
                [=](Site& site) {
                  for (const NodeId each : Site::servers) site.slow_down(each, 10, length);
                },
                day_.hardware.capacity - day_.hardware.capacity / 10};
      case dead_server:
        return {fmt::format("server {} is down", server.value),
                [=](Site& site) { site.take_down(server, length); }, one_server};
      case paused_server:
        return {fmt::format("server {} is paused", server.value),
                [=](Site& site) { site.pause(server, length); }, one_server};
      case dead_gateway:
        return {fmt::format("gateway {} is down", gateway.value),
                [=](Site& site) { site.take_down(gateway, length); }};
      case partition:
        return {fmt::format("gateway {} can't reach server {}", gateway.value, server.value),
                [=](Site& site) { site.cut_link(gateway, server, length); }};
      case lossy_network:
        return {"messages are lost or duplicated",
                [=](Site& site) { site.degrade_network(length); }};
      case store_outage:
      case long_outage:
        return {"the store is down", [=](Site& site) {
                  for (const NodeId each : Site::stores) {
                    if (each != survivor) site.crash_store(each, length);
                  }
                }};
      case failing_calls:
        return {"half of all store calls fail",
                [=](Site& site) { site.fail_calls(/*odds=*/2, length); }};
      case late_results:
        return {fmt::format("store results reach {} late", server.value),
                [=](Site& site) { site.delay_results(server, /*percent=*/100, length); }};
      case reordered_results:
        return {"half of all store results are late", [=](Site& site) {
                  for (const NodeId each : Site::servers)
                    site.delay_results(each, /*percent=*/50, length);
                }};
      case lost_payments:
        return {"first charges get no response",
                [=](Site& site) { site.lose_first_charges(length); }};
    }
    return {};
  }

  NodeId victim_among(const std::vector<NodeId>& tier) const { return tier[turn_ % tier.size()]; }

  /// Draws the severity from this day's slice of the range, with the first day using the highest
  /// slice.
  std::int64_t strength(std::int64_t low, std::int64_t high) {
    const std::int64_t slice = (high - low) / day_.schedule.days;
    return high - day_.day * slice - static_cast<std::int64_t>(random_.below(slice + 1));
  }

  Episode add_crowd(Window time, std::int64_t percent_of_capacity) {
    add_users(time, percent_of_capacity - calm_load_percent_);
    return {fmt::format("users at {}% of capacity", percent_of_capacity)};
  }

  /// Adds either three bots that browse or one bot that repeats the same order.
  Episode add_bots(Window time) {
    const bool is_buying = turn_ % 2 == 0;
    const Buy order = {.order = ++last_order_, .section = 0, .seat = 1};
    std::vector<std::uint64_t> bots(is_buying ? 1 : 3);
    for (std::uint64_t& bot : bots) bot = random_.next();

    for (const Duration arrival : arrivals(time, /*percent_of_capacity=*/300)) {
      const Operation operation = is_buying ? Operation(order) : Browse{popular(sections)};
      day_.users.push_back({arrival, grading::one_of(random_, bots), operation, /*attempts=*/1,
                            /*is_abusive=*/true});
    }
    return {is_buying ? "1 client floods with purchases" : "3 clients flood with browsing"};
  }

  /// Adds a user who reloads seat maps all day, at just under the rate allowed for an ordinary
  /// client (8k.9).
  void add_fan() {
    const std::uint64_t client = random_.next();
    for (Duration time = between(random_, 0s, 1s); time < day_.closing; time += 1'050ms) {
      day_.users.push_back({time, client, Browse{popular(sections)}, /*attempts=*/1});
    }
  }

  /// Open-loop load: arrivals do not slow down when the site does.
  std::vector<Duration> arrivals(Window window, std::int64_t percent_of_capacity) {
    const Duration mean_gap = Duration(100s) / (day_.hardware.capacity * percent_of_capacity);
    std::vector<Duration> times;
    Duration time = window.begin;
    while ((time += exponential(random_, mean_gap)) < window.end) times.push_back(time);
    return times;
  }

  void add_users(Window window, std::int64_t percent_of_capacity) {
    for (const Duration time : arrivals(window, percent_of_capacity)) {
      day_.users.push_back({time, random_.next(), draw_operation(time)});
    }
  }

  Operation draw_operation(Duration time) {
    const std::uint32_t section = popular(sections);
    // Users only browse until the store outage, because purchases would refresh the caches as a
    // side effect and hide a poor refresh policy.
    if (day_.rounds.front().has(store_outage) && time < first_round_) return Browse{section};
    if (!grading::one_in(random_, one_purchase_in)) return Browse{section};
    return Buy{++last_order_, section, popular(seats_per_section)};
  }

  /// Draws a section or seat number below `count`. Low numbers are more popular, with half of all
  /// draws falling in the first quarter.
  std::uint32_t popular(std::uint32_t count) {
    const std::uint32_t choices = grading::one_in(random_, 3) ? count / 4 : count;
    return static_cast<std::uint32_t>(random_.below(choices));
  }

  Scenario day_;
  Random random_;
  std::uint64_t turn_ = 0;  // selects the nodes that an incident hits
  Duration first_round_ = {};
  std::int64_t calm_load_percent_ = 55;
  std::uint64_t last_order_ = 8'000;  // avoids the numbers used by Site::new_order()
};

}  // namespace

std::int64_t Scenario::capacity_at(Duration time) const {
  std::int64_t capacity = hardware.capacity;
  for (const Episode& each : episodes) {
    capacity -= each.time.contains(time) ? each.lost_capacity : 0;
  }
  return capacity;
}

Scenario draw_scenario(const Schedule& schedule, int day, std::uint64_t seed) {
  // Gives each test different days.
  for (const Incident incident :
       schedule.deck.empty() ? schedule.incidents : schedule.deck.front()) {
    seed = mix(seed) + static_cast<std::uint64_t>(incident);
  }
  return ScenarioBuilder(schedule, day, mix(seed)).build();
}

}  // namespace octet::box_office::grader
