#include "graders/stage8-capstone/overload/loaded_server.h"

#include <numeric>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/text/count_of.h"

namespace octet::service::grader {
namespace {

std::int64_t sum(const Series& series, std::int64_t first, std::int64_t last) {
  return std::accumulate(series.begin() + first, series.begin() + last, std::int64_t{0});
}

}  // namespace

LoadedServer::LoadedServer(const Setup& setup)
    : setup_(setup),
      service_time_(setup.service_time),
      random_(grading::seed() + setup.workers, "load"),
      origin_(between(random_, {}, std::chrono::hours(1'000))),
      controller_(make_admission({.workers = setup.workers})),
      checks_waiting_(grading::is_claimed("8j.6")) {}

LoadedServer::Period LoadedServer::run(std::int64_t timeouts, std::int64_t load_percent) {
  const auto workers = static_cast<std::int64_t>(setup_.workers);
  const std::int64_t first = now_ / setup_.timeout;
  const Duration end = now_ + timeouts * setup_.timeout;
  const Duration mean_gap = setup_.service_time * 100 / (workers * load_percent);
  backlog_.resize(static_cast<std::size_t>(first + timeouts));

  for (Duration next = now_; (next += exponential(random_, mean_gap)) < end;) {
    run_until(next);
    arrive(/*attempt=*/1);
  }

  run_until(end);
  return {first, first + timeouts, workers * setup_.timeout / service_time_};
}

LoadedServer::Period LoadedServer::run_bursts(std::int64_t timeouts, std::int64_t requests) {
  const std::int64_t first = now_ / setup_.timeout;
  backlog_.resize(static_cast<std::size_t>(first + timeouts));
  for (std::int64_t burst = 0; burst < timeouts; ++burst) {
    for (std::int64_t i = 0; i < requests; ++i) arrive(/*attempt=*/1);
    run_until(now_ + setup_.timeout);
  }
  return {first, first + timeouts};
}

void LoadedServer::set_service_time(Duration time) {
  if (time != service_time_) speed_changes_.push_back({now_, service_time_});
  service_time_ = time;
}

void LoadedServer::drain() {
  while (!events_.empty()) run_until(events_.begin()->first);
}

void LoadedServer::run_until(Duration end) {
  while (!events_.empty() && events_.begin()->first <= end) {
    const auto event = events_.extract(events_.begin());
    now_ = event.key();
    event.mapped()();
  }
  now_ = end;
}

void LoadedServer::arrive(int attempt) {
  requests_.push_back({now_, attempt});
  const std::uint64_t number = requests_.size();
  undecided_.insert(number);

  if (attempt < setup_.attempts) {
    events_.emplace(now_ + setup_.timeout, [=, this] {
      if (!is_served(requests_[number - 1])) arrive(attempt + 1);
    });
  }

  carry_out(controller_->arrived(number, origin_ + now_ + setup_.timeout, origin_ + now_));
}

void LoadedServer::carry_out(const Admissions& admissions) {
  for (const std::uint64_t number : admissions.start) note_decision(number, "starts");
  for (const std::uint64_t number : admissions.reject) {
    note_decision(number, "rejects");
    requests_[number - 1].is_rejected = true;
  }

  started_.insert(started_.end(), admissions.start.begin(), admissions.start.end());
  occupy_workers();
  if (checks_waiting_) check_waiting();
}

void LoadedServer::note_decision(std::uint64_t number, const char* verb) {
  if (undecided_.erase(number) == 1) return;

  const char* reason = "has not arrived";
  if (number >= 1 && number <= requests_.size())
    reason =
        requests_[number - 1].is_rejected ? "it has already rejected" : "it has already started";
  grading::fail(fmt::format("the controller {} request {}, which {}", verb, number, reason) +
                cite("8j.1"));
}

void LoadedServer::check_waiting() const {
  if (undecided_.empty()) return;
  const std::uint64_t oldest = *undecided_.begin();
  require(busy_ > 0, cite("8j.6"),
          "request {} is waiting although all workers are idle, so no call to finished() will come "
          "to start it",
          oldest);
  constexpr int max_timeouts_waited = 2;  // 8j.6
  require(now_ - requests_[oldest - 1].arrival <= max_timeouts_waited * setup_.timeout,
          cite("8j.6"),
          "request {} has waited for more than twice its timeout of {} ms, but was neither started "
          "nor rejected",
          oldest, in_ms(setup_.timeout));
}

void LoadedServer::occupy_workers() {
  for (; busy_ < setup_.workers && !started_.empty(); ++busy_) {
    const Duration time = between(random_, service_time_ / 2, service_time_ * 3 / 2);
    events_.emplace(now_ + time, [this, number = started_.front()] { finish(number); });
    started_.pop_front();
  }

  const auto column = static_cast<std::size_t>(now_ / setup_.timeout);
  const std::int64_t waiting = std::ssize(undecided_) + std::ssize(started_);
  if (column < backlog_.size()) backlog_[column] = std::max(backlog_[column], waiting);
}

void LoadedServer::finish(std::uint64_t number) {
  requests_[number - 1].finish = now_;
  --busy_;
  carry_out(controller_->finished(number, origin_ + now_));
}

bool LoadedServer::is_served(const Request& request) const {
  return request.finish && *request.finish - request.arrival < setup_.timeout;
}

Series LoadedServer::count_by_arrival(const std::function<bool(const Request&)>& counts) const {
  Series series(backlog_.size());
  for (const Request& request : requests_) {
    const auto column = static_cast<std::size_t>(request.arrival / setup_.timeout);
    if (column < series.size() && counts(request)) ++series[column];
  }
  return series;
}

std::vector<Duration> LoadedServer::latencies(Period period) const {
  std::vector<Duration> all;
  for (const Request& request : requests_) {
    const std::int64_t column = request.arrival / setup_.timeout;
    if (column < period.first || column >= period.last || !is_served(request)) continue;
    all.push_back(request.finish.value() - request.arrival);
  }
  std::ranges::sort(all);
  return all;
}

void LoadedServer::expect_served(Period period, std::int64_t percent, const Citation& rule) const {
  const Series all = count_by_arrival([](const Request&) { return true; });
  const Series good = count_by_arrival([&](const Request& each) { return is_served(each); });
  const std::int64_t offered = sum(all, period.first, period.last);
  const std::int64_t served = sum(good, period.first, period.last);

  if (100 * served >= percent * offered) return;
  fail_with_chart(fmt::format("the server has enough capacity, so {}% of the requests must be "
                              "served in time, but only {} of {} were",
                              percent, served, offered) +
                      rule,
                  period);
}

void LoadedServer::expect_goodput(Period period, std::int64_t percent, const Citation& rule) const {
  constexpr std::int64_t window = 5;  // timeouts (8j.3)
  const Series good = count_by_arrival([&](const Request& each) { return is_served(each); });
  for (std::int64_t first = period.first; first + window <= period.last; first += window) {
    const std::int64_t share = 100 * sum(good, first, first + window) / (window * period.capacity);
    if (share >= percent) continue;
    fail_with_chart(fmt::format("goodput must stay above {}% of the capacity, but it fell to {}%",
                                percent, share) +
                        rule,
                    {first, first + window});
  }
}

/// Describes the service time during `period`, and its latest change before then, which may be too
/// far back for the chart.
std::string LoadedServer::describe_speed(Period period) const {
  const auto text = [](Duration time) {
    const double ms = 1'000 * in_seconds(time);
    return ms < 100 ? fmt::format("{:.3g} ms", ms) : fmt::format("{:.0f} ms", ms);
  };
  const auto next =
      std::ranges::upper_bound(speed_changes_, period.first * setup_.timeout, {}, &SpeedChange::at);
  const Duration current = next == speed_changes_.end() ? service_time_ : next->old_service_time;
  if (next == speed_changes_.begin()) return text(current);

  const SpeedChange& latest = *std::prev(next);
  return fmt::format("{}, but {} until {} earlier", text(current), text(latest.old_service_time),
                     count_of(period.first - latest.at / setup_.timeout, "timeout"));
}

void LoadedServer::fail_with_chart(const Violation& problem, Period period) const {
  const Series all = count_by_arrival([](const Request&) { return true; });
  const Series good = count_by_arrival([&](const Request& each) { return is_served(each); });
  const Series done = count_by_arrival([](const Request& each) { return each.finish.has_value(); });
  const Series rejected = count_by_arrival([](const Request& each) { return each.is_rejected; });
  const auto in_period = [&](const Series& series) {
    return sum(series, period.first, period.last);
  };

  constexpr std::int64_t max_columns = 36;
  const std::int64_t first = std::max<std::int64_t>(period.last - max_columns, 0);
  const auto shown = [&](const Series& series) {
    return Series(series.begin() + first, series.begin() + period.last);
  };
  const std::int64_t peak = std::ranges::max(shown(all));

  const std::int64_t forgotten = in_period(all) - in_period(done) - in_period(rejected);
  const std::string remark =
      forgotten == 0 ? "" : fmt::format("; {} were neither started nor rejected", forgotten);

  grading::fail(
      problem +
      fmt::format("\nworkers: {}; service time: {}; one column: a timeout of {} ms\n",
                  setup_.workers, describe_speed(period), in_ms(setup_.timeout)) +
      chart_row("offered", shown(all), peak, "") + chart_row("goodput", shown(good), peak, "") +
      chart_row("backlog", shown(backlog_), " waiting") +
      shaded_row("", period.last - first, period.first - first, period.last - first,
                 "rule broken") +
      fmt::format("of {} requests there, {} were rejected and {} were finished too late{}",
                  in_period(all), in_period(rejected), in_period(done) - in_period(good), remark));
}

}  // namespace octet::service::grader
