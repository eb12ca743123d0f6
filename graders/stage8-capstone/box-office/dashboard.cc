#include "graders/stage8-capstone/box-office/dashboard.h"

#include <algorithm>
#include <cmath>
#include <fstream>
#include <numeric>

#include "graders/harness/sandbox/test_process.h"
#include "graders/stage8-capstone/box-office/diagnosis.h"

namespace octet::box_office::grader {
namespace {

using namespace std::chrono_literals;
using service::grader::chart_row;
using service::grader::in_ms;
using service::grader::in_seconds;
using service::grader::Series;

using Second = plot::Timeline::Second;

constexpr std::int64_t max_columns = 28;
constexpr std::size_t abridged_periods = 3;  // the missed objective, and two incidents

/// Indexes into Second::queues, where a request is in `before_work` until a server emits its Work.
enum Queue : std::uint8_t { before_work, for_core, at_store };

/// Adds one item's waiting time to the queue's mean length in each second.
void add_stay(plot::Timeline& timeline, Queue queue, Window stay) {
  for (std::int64_t i = stay.begin / 1s; i < std::ssize(timeline.seconds) && i * 1s < stay.end;
       ++i) {
    timeline.seconds[static_cast<std::size_t>(i)].queues[queue] +=
        in_seconds(stay.overlap({i * 1s, (i + 1) * 1s}));
  }
}

void add_request(plot::Timeline& timeline, const RequestRecord& record) {
  const auto index = static_cast<std::size_t>(record.sent / 1s);
  if (index >= timeline.seconds.size()) return;

  ++timeline.seconds[index].offered;
  if (!record.is_abusive && record.is_served()) ++timeline.seconds[index].goodput;

  const Duration gone = record.result ? record.responded : record.sent + user_timeout;
  add_stay(timeline, before_work,
           {record.sent, record.work.empty() ? gone : record.work[0].queued});
  for (const WorkRecord& work : record.work) {
    add_stay(timeline, for_core, {work.queued, work.started});
  }
}

/// Returns a dashboard line with the plot's path, or an empty string if there is none to show.
std::string save_plot(const plot::Timeline& timeline, int day) {
  const grading::TestInvocation& test = grading::current_invocation();
  if (test.traces.empty()) return "";
  const std::string file =
      fmt::format("{}/{}.seed{}.day{}.svg", test.traces, test.test, test.seed, day);

  std::ofstream out(file);
  // We ignore write errors so that a full disk cannot fail a solution, and omit an absolute path
  // because it points into the temporary folder used for grading a class.
  if (!(out << plot::to_svg(timeline)).flush() || file.starts_with('/')) return "";
  return fmt::format("\nplot: {}", file);
}

/// Returns the latest of the periods that begin before the last one ends.
std::vector<plot::Period> latest_periods(std::vector<plot::Period> periods) {
  const double end = periods.empty() ? 0 : periods.back().end;
  std::erase_if(periods, [&](const plot::Period& period) { return period.begin >= end; });
  while (periods.size() > abridged_periods) periods.erase(periods.begin());
  return periods;
}

/// To fit on a screen, an abridged chart omits latency, the incidents that can't be to blame, and
/// the shorter of the two queues in the servers.
std::string chart_of(const Day& day, const plot::Timeline& timeline, bool is_abridged) {
  // Each column covers `step` seconds and shows their peak.
  const std::int64_t step = (std::ssize(timeline.seconds) + max_columns - 1) / max_columns;
  const std::int64_t columns = (std::ssize(timeline.seconds) + step - 1) / step;
  const auto series = [&](auto value) {
    Series peaks(columns);
    for (std::size_t i = 0; i < timeline.seconds.size(); ++i) {
      peaks[i / step] =
          std::max(peaks[i / step], std::lround(std::invoke(value, timeline.seconds[i])));
    }
    return peaks;
  };

  Series sold;
  for (std::int64_t i = 0; i < columns; ++i) {
    sold.push_back(day.history.tally({i * step * 1s, (i + 1) * step * 1s}, Kind::sale).served /
                   step);
  }

  const Hardware& hardware = day.scenario.hardware;
  const std::int64_t total_sold =
      day.history.tally({day.opening, day.closing()}, Kind::sale).served;
  std::string text = fmt::format(
      "day {} of {}; cores per server: {}; capacity: {}/s; one column: {} s\n",
      day.scenario.day + 1, day.scenario.schedule.days, hardware.cores, hardware.capacity, step);
  text += chart_row("offered", series(&Second::offered), "/s");
  text += chart_row("goodput", series(&Second::goodput), hardware.capacity, "/s");
  text += chart_row("seats sold", sold, fmt::format("/s, {} in all", total_sold));

  // A full bar is one second of work.
  const auto lengths_of = [&](Queue queue) {
    return series([=](const Second& second) { return second.queues[queue]; });
  };
  const auto total_of = [&](Queue queue) {
    const Series lengths = lengths_of(queue);
    return std::reduce(lengths.begin(), lengths.end());
  };
  const Queue shorter = total_of(before_work) < total_of(for_core) ? before_work : for_core;
  for (const Queue queue : {before_work, for_core, at_store}) {
    if (is_abridged && queue == shorter) continue;
    const std::int64_t one_second =
        queue == at_store ? hardware.store_capacity() : hardware.capacity;
    text += chart_row(timeline.queue_names[queue], lengths_of(queue), one_second, " waiting");
  }

  const auto latency = [](const Second& second) { return second.p99_ms.value_or(0); };
  if (!is_abridged) text += chart_row("p99 latency", series(latency), in_ms(user_timeout), " ms");

  for (const plot::Period& period :
       is_abridged ? latest_periods(timeline.incidents) : timeline.incidents) {
    const std::int64_t begin = std::lround(period.begin);
    const std::int64_t end = std::lround(period.end);
    text +=
        service::grader::shaded_row(fmt::format("{:.1f}-{:.1f} s", period.begin, period.end),
                                    columns, begin / step, (end + step - 1) / step, period.name);
  }
  return text;
}

}  // namespace

Duration tail_latency(const Day& day, Window window) {
  std::vector<Duration> latencies;
  for (const RequestRecord& record : day.history.requests) {
    if (window.covers(record) && record.is_useful()) {
      latencies.push_back(record.responded - record.sent);
    }
  }
  if (latencies.empty()) return {};

  std::ranges::sort(latencies);
  constexpr std::size_t percentile = 99;
  return latencies[(latencies.size() - 1) * percentile / 100];
}

plot::Timeline timeline_of(const Day& day, std::string title, Window missed) {
  plot::Timeline timeline = {.title = std::move(title),
                             .queue_names = {"before Work", "for a core", "at the store"}};
  for (Duration time = 0s; time + 1s <= day.closing(); time += 1s) {
    Second& second = timeline.seconds.emplace_back(Second{.queues = {0, 0, 0}});
    second.capacity = day.scenario.capacity_at(time + 500ms - day.opening);
    const Duration tail = tail_latency(day, {time, time + 1s});
    if (tail > 0s) second.p99_ms = in_ms(tail);
  }

  for (const RequestRecord& record : day.history.requests) add_request(timeline, record);
  for (const Window call : day.history.store_calls) add_stay(timeline, at_store, call);

  const auto shade = [&](std::string name, Window window) {
    timeline.incidents.push_back(
        {std::move(name), in_seconds(window.begin), in_seconds(window.end)});
  };
  for (const Episode& each : day.scenario.episodes) shade(each.story, day.when(each.time));
  if (missed.end > 0s) shade("objective missed", missed);
  return timeline;
}

std::string dashboard(const Day& day, Window window, std::optional<Kind> missed) {
  const grading::TestInvocation& test = grading::current_invocation();
  const int number = day.scenario.day + 1;
  plot::Timeline timeline =
      timeline_of(day, fmt::format("{}, seed {}, day {}", test.test, test.seed, number),
                  missed ? window : Window());

  const Kind kind = missed.value_or(Kind::any);
  std::string text = chart_of(day, timeline, !test.shows_prints) + diagnosis(day, window, kind);
  if (test.shows_prints) {
    text += typical_request(day, window, kind);
    text +=
        fmt::format("\nover the whole day, {} users gave up, and p99 latency was {} ms",
                    day.users_who_gave_up, in_ms(tail_latency(day, {day.opening, day.closing()})));
  } else {
    text += "add --prints to see all queues and to follow a failed request";
  }

  for (plot::Period& period : timeline.incidents) {  // the times tell overlapping periods apart
    period.name += fmt::format(" ({:.0f} to {:.0f} s)", period.begin, period.end);
  }
  return text + save_plot(timeline, number);
}

}  // namespace octet::box_office::grader
