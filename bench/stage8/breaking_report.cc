#include "bench/stage8/breaking_report.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <iterator>
#include <optional>

#include "bench/page.h"
#include "bench/plot.h"
#include "bench/samples.h"
#include "runtime/text_table.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

using Time = Clock::time_point;

constexpr std::size_t servers_per_tier = 3;

/// The requests that were due or ended in this time.
std::vector<RequestRecord> within(const CrashReport& report, Time RequestRecord::* due_or_end,
                                  Time begin, Time end) {
  std::vector<RequestRecord> all;
  std::ranges::copy_if(report.sent, std::back_inserter(all), [&](const RequestRecord& sent) {
    return sent.*due_or_end >= begin && sent.*due_or_end < end;
  });
  return all;
}

std::size_t failed(const std::vector<RequestRecord>& all, bool writes) {
  return static_cast<std::size_t>(std::ranges::count_if(all, [&](const RequestRecord& sent) {
    return sent.has_failed() && sent.is_write == writes;
  }));
}

/// The smallest latency that this share of the requests does not exceed. 0 if there are none.
double latency_ms(const std::vector<RequestRecord>& all, double share) {
  if (all.empty()) return 0;
  std::vector<double> latencies;
  for (const RequestRecord& sent : all) latencies.push_back(1000 * in_seconds(sent.end - sent.due));
  std::ranges::sort(latencies);
  return percentile(latencies, share);
}

std::size_t served_by(const std::vector<RequestRecord>& all, const std::string& server) {
  return static_cast<std::size_t>(std::ranges::count_if(all, [&](const RequestRecord& sent) {
    return sent.servers.find(server) != std::string::npos;
  }));
}

/// The time from a server's restart until it gets at least 80 % of its share of a second's
/// requests. Nothing if it never does, or if it is in a tier that responses do not name.
std::optional<Clock::duration> rebalanced_after(const CrashReport& report, const Crash& crash) {
  for (Time begin = crash.restarted_at; begin + 1s <= report.end; begin += 100ms) {
    const std::vector<RequestRecord> second =
        within(report, &RequestRecord::due, begin, begin + 1s);
    const std::size_t mine = served_by(second, crash.server);
    if (10 * servers_per_tier * mine >= 8 * second.size()) return begin - crash.restarted_at;
  }
  return std::nullopt;
}

/// The time after a server was killed, until the next one was.
struct Phase {
  std::string killed;
  Time begin;
  Time end;
  std::string rebalanced_after;
};

std::vector<Phase> phases(const CrashReport& report) {
  std::vector<Phase> all = {{"nothing", report.begin, Time::max(), "-"}};
  for (const Crash& crash : report.crashes) {
    all.back().end = crash.killed_at;
    const auto even = rebalanced_after(report, crash);
    all.push_back({crash.server, crash.killed_at, Time::max(),
                   even ? fmt::format("{:.1f} s", in_seconds(*even)) : "-"});
  }
  return all;
}

/// One point for each second of the load.
Series line(const CrashReport& report, const std::string& name,
            const std::function<double(const std::vector<RequestRecord>&)>& value) {
  Series line{.name = name};
  for (Time begin = report.begin; begin + 1s <= report.end; begin += 1s) {
    line.points.push_back({in_seconds(begin - report.begin),
                           value(within(report, &RequestRecord::due, begin, begin + 1s))});
  }
  return line;
}

std::string tier(const CrashReport& report, const std::string& server) {
  Plot plot{.title = fmt::format("Requests through each {}", server),
            .x = {.label = "seconds"},
            .y = {.label = "in one second"}};
  for (std::size_t i = 1; i <= servers_per_tier; ++i) {
    const std::string name = fmt::format("{}-{}", server, i);
    plot.series.push_back(line(report, name, [&](const std::vector<RequestRecord>& second) {
      return static_cast<double>(served_by(second, name));
    }));
  }
  return figure(plot.title, "Responses name the servers that they have passed.", svg(plot));
}

std::string latencies(const CrashReport& report) {
  const Plot plot{.title = "The 99th percentile of each second",
                  .x = {.label = "seconds"},
                  .y = {.label = "ms", .is_logarithmic = true},
                  .series = {line(report, "p99", [](const std::vector<RequestRecord>& second) {
                    return latency_ms(second, 0.99);
                  })}};
  return figure(plot.title, "From the time when a request should have been sent.", svg(plot));
}

}  // namespace

void print_tables(const CrashReport& report) {
  TextTable table;
  table.add(
      "\nThe whole service gets {} requests/s. Four of five read. One server after the other is\n"
      "killed with SIGKILL, and restarted after a while.\n\n"
      "\t{}\t{}\t{}\t{}\t{}\t{}\n",
      report.per_second, "killed", "requests", "failed reads", "failed writes", "slowest",
      "even after restart");
  for (const Phase& phase : phases(report)) {
    const std::vector<RequestRecord> all =
        within(report, &RequestRecord::end, phase.begin, phase.end);
    table.add("\t{}\t{}\t{}\t{}\t{:.0f} ms\t{}\n", phase.killed, all.size(), failed(all, false),
              failed(all, true), latency_ms(all, 1), phase.rebalanced_after);
  }
  table.add("\np99 in ms, in each second after that\n");
  for (const Phase& phase : phases(report)) {
    table.add("\t{}", phase.killed);
    const Time end = std::min(phase.end, report.end);
    for (Time begin = phase.begin; begin + 1s <= end; begin += 1s) {
      table.add("\t{:.0f}",
                latency_ms(within(report, &RequestRecord::due, begin, begin + 1s), 0.99));
    }
    table.add("\n");
  }
  table.print();
  print_problems(report.sent);
}

std::string crash_section(const CrashReport& report) {
  std::string events;
  for (const Crash& crash : report.crashes) {
    events += fmt::format("{}{} ({:.0f} to {:.0f} s)", events.empty() ? "" : ", ", crash.server,
                          in_seconds(crash.killed_at - report.begin),
                          in_seconds(crash.restarted_at - report.begin));
  }
  return fmt::format(
             "<h1>What clients notice when servers are killed</h1>\n"
             "<p>The whole service gets {} requests per second. These servers were killed and "
             "restarted: {}.</p>\n<div class=\"plots\">\n",
             report.per_second, events) +
         latencies(report) + tier(report, "frontend") + tier(report, "backend") + "</div>\n";
}

}  // namespace octet::bench
