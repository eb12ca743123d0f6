// Part 8i: metrics and traces that reveal which server is slow. This file tests histograms and
// traceparent headers, while proxy_tracing_test.cc follows requests through a proxy.

#include <algorithm>
#include <chrono>
#include <cmath>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/memory/solution_memory.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

GRADED_TEST(Histogram, PercentilesOfAllServers, 2,
            "the percentiles of merged histograms are at most 5% above the exact values" +
                cite("8i.1", "8i.2")) {
  const auto all = make_histogram();
  EXPECT_EQ(all->percentile(50), 0ns) << "the histogram is empty" << cite("8i.1");

  Random random(grading::seed(), "durations");
  std::vector<Clock::duration> exact;
  for (int server = 0; server < 3; ++server) {
    const auto one = make_histogram();
    // Servers 1 and 2 are slow and handle few requests.
    const int requests = server == 0 ? 30'000 : 500;
    for (int i = 0; i < requests; ++i) {
      // The durations span a factor of 1,000, and the short ones are the most common.
      const double fraction = static_cast<double>(random.below(1'000'000)) / 1e6;
      const double shortest_ns = server == 0 ? 2e4 : 5e8;
      exact.emplace_back(std::llround(shortest_ns * std::pow(1e3, fraction * fraction)));
      one->add(exact.back());
    }
    all->merge(*one);
  }

  require(all->count() == exact.size(), cite("8i.1"),
          "{} durations were added, but the merged count is {}", exact.size(), all->count());

  constexpr double max_ratio = 1.05;  // an estimate may be 5% too high (8i.2)
  std::ranges::sort(exact);
  for (const double percent : {1.0, 50.0, 90.0, 97.0, 99.0, 99.9, 100.0}) {
    const auto rank = std::ceil(static_cast<double>(exact.size()) * percent / 100);
    const Clock::duration expected = exact[static_cast<std::size_t>(rank) - 1];
    const Clock::duration estimate = all->percentile(percent);
    require(estimate >= expected && static_cast<double>(estimate.count()) <=
                                        static_cast<double>(expected.count()) * max_ratio + 1,
            cite("8i.2"), "{}% of all requests take at most {} us, but the histogram says {} us",
            percent, expected / 1us, estimate / 1us);
  }
}

/// Storing every duration would take 8 MB here, and a counter per distinct duration would take even
/// more.
GRADED_TEST(Histogram, MemoryIsBounded, 4,
            "a histogram of a million durations takes less than a megabyte" + cite("8i.2")) {
  constexpr int max_bytes = 1'000'000;  // an eighth of what the durations themselves take

  const grading::SolutionMemory memory;
  const auto histogram = make_histogram();
  std::vector<Clock::duration> batch(1'001 + grading::seed() % 1'000);
  std::uint64_t count = 0;
  while (count < 1'000'000) {
    for (Clock::duration& duration : batch) duration = ++count * 1us;
    histogram->add_all(batch);
  }

  EXPECT_EQ(histogram->count(), count) << "a histogram counts all durations" << cite("8i.1");
  EXPECT_LT(memory.taken(), max_bytes + grading::SolutionMemory::tolerance)
      << "a histogram must not keep all durations" << cite("8i.2");
}

GRADED_TEST(
    Histogram, EveryDurationAndRank, 1,
    "percentiles are accurate for every duration and rank, even with counts beyond 32 bits" +
        cite("8i.1", "8i.2")) {
  constexpr int max_percent = 105;  // of the exact value (8i.2)
  // Steps of under 2% from a microsecond to an hour reach every bucket.
  for (Clock::duration next = 1us; next < 61min; next += next / 61) {
    const Clock::duration only = std::min<Clock::duration>(next, 1h);
    const auto one = make_histogram();
    one->add(only);
    require(one->percentile(50) >= only && one->percentile(50) <= only * max_percent / 100 + 1ns,
            cite("8i.2"), "the only request took {} ns, but the histogram says {} ns", only / 1ns,
            one->percentile(50) / 1ns);
  }

  // These durations are 10% apart, so an estimate that is off by one rank is out of bounds.
  const auto hundred = make_histogram();
  std::vector<Clock::duration> times{1ms};
  while (times.size() < 100) times.push_back(times.back() * 11 / 10);
  for (const Clock::duration duration : times) hundred->add(duration);
  const auto expect = [&](double percent, std::size_t rank) {
    const Clock::duration estimate = hundred->percentile(percent);
    require(estimate >= times[rank - 1] && estimate < times[rank - 1] * (max_percent + 1) / 100,
            cite("8i.1", "8i.2"),
            "{} samples are spread evenly over 100 durations, so percentile {} is the duration of "
            "rank {}, which is {} us, but the histogram returned {} us",
            hundred->count(), percent, rank, times[rank - 1] / 1us, estimate / 1us);
  };

  for (std::size_t rank = 1; rank <= 100; ++rank) {
    for (const double less : {0.0, 0.25, 0.99}) expect(static_cast<double>(rank) - less, rank);
  }

  const auto other = make_histogram();
  for (int round = 0; round < 25; ++round) {  // the total eventually exceeds 32 bits
    other->merge(*hundred);
    hundred->merge(*other);
    expect(/*percent=*/50.5, /*rank=*/51);
  }
  // The counts are 100 times successive Fibonacci numbers, and this is the 51st.
  EXPECT_EQ(hundred->count(), 2'036'501'107'400U)
      << "merged histograms add their counts" << cite("8i.1");
}

GRADED_TEST(Histogram, PercentilesStayCurrent, 1,
            "a percentile reflects the durations added since the last query" +
                cite("8i.1", "8i.2")) {
  const auto few = make_histogram();
  for (const Clock::duration duration : {1ms, 10ms, 100ms}) few->add(duration);
  few->percentile(50);  // if the histogram caches this result, the next query exposes it
  for (int i = 0; i < 4; ++i) few->add(1s);
  few->merge(*make_histogram());
  require(few->count() == 7 && few->percentile(50) >= 1s, cite("8i.1", "8i.2"),
          "after adding 3 short durations and 4 of 1 s and merging an empty histogram, count() "
          "must be 7 and percentile(50) at least 1 s");
}

std::string drawn_trace() {
  return fmt::format("0af7651916cd43dd{:016x}", mix(grading::seed()));
}

bool is_id(const std::string& text, std::size_t digits) {
  return text.size() == digits && text.find_first_not_of("0123456789abcdef") == std::string::npos &&
         text.find_first_not_of('0') != std::string::npos;
}

GRADED_TEST(
    Tracing, OneTraceForARequest, 3,
    "each request starts a trace, and each of its attempts is a separate span in that trace" +
        cite("8i.3")) {
  const Span first = call_begin_span(std::nullopt, 7);
  require(is_id(first.trace_id, 32) && is_id(first.span_id, 16) && first.parent_id.empty(),
          cite("8i.3"),
          "a span without a traceparent needs a trace id of 32 hexadecimal digits, a span id of "
          "16, and no parent; its ids are \"{}\" and \"{}\"",
          first.trace_id, first.span_id);
  EXPECT_EQ(call_traceparent(first), "00-" + first.trace_id + "-" + first.span_id + "-01")
      << "a traceparent consists of the version, both ids and the flags" << cite("8i.3");

  std::set<std::string> spans{first.span_id};
  for (std::uint64_t attempt = 1'000; attempt < 1'100; ++attempt) {
    const Span span = call_begin_span(call_traceparent(first), mix(attempt));
    require(span.trace_id == first.trace_id && span.parent_id == first.span_id, cite("8i.3"),
            "an attempt belongs to the trace of its request, and its parent is the request's span");
    require(spans.insert(span.span_id).second && is_id(span.span_id, 16), cite("8i.3"),
            "each attempt needs a span id of its own");
  }

  const Span joined = call_begin_span("00-" + drawn_trace() + "-b7ad6b7169203331-01", 1);
  EXPECT_EQ(joined.trace_id, drawn_trace())
      << "a span continues the trace in its header" << cite("8i.3");

  const Span zero = call_begin_span(std::nullopt, 0);
  EXPECT_TRUE(is_id(zero.trace_id, 32) && is_id(zero.span_id, 16))
      << "no id may be 0" << cite("8i.3");

  const Span next = call_begin_span(std::nullopt, mix(8));
  require(next.trace_id != first.trace_id, cite("8i.3"),
          "two requests without a traceparent must begin two traces");
}

GRADED_TEST(Tracing, TheSampledFlagIsPassedOn, 1,
            "the lowest bit of the flags says whether a trace is sampled, and the next header "
            "preserves it" +
                cite("8i.3")) {
  const std::string trace = drawn_trace();
  for (const char* const flags :
       {"00", "01", "02", "03", "0a", "0b", "10", "f1"}) {  // only the lowest bit matters
    const Span span = call_begin_span("00-" + trace + "-b7ad6b7169203331-" + flags, 1);
    EXPECT_EQ(span.is_sampled, std::stoi(flags, nullptr, 16) % 2 == 1)
        << "the flags are " << flags << cite("8i.3");
    EXPECT_EQ(call_traceparent(span),
              "00-" + trace + "-" + span.span_id + (span.is_sampled ? "-01" : "-00"))
        << "the next server must be told whether the trace is sampled" << cite("8i.3");
  }
}

GRADED_TEST(Tracing, LaterVersionsAreAccepted, 1,
            "a traceparent of a later version continues its trace" + cite("8i.3")) {
  const std::string trace = drawn_trace();
  for (const std::string version : {"01-", "cc-", "fe-"}) {
    for (const std::string rest : {"01", "00", "01-new", "01-00", "00-01-X1"}) {
      const Span span = call_begin_span(version + trace + "-0000000000000001-" + rest, 1);
      require(span.parent_id == "0000000000000001" &&
                  call_traceparent(span) ==
                      "00-" + trace + "-" + span.span_id + "-" + rest.substr(0, 2),
              cite("8i.3"),
              "a traceparent of version {} that ends with {} is valid, so the new span must keep "
              "its trace id, parent id and flags, but the span's header is {}",
              version.substr(0, 2), rest, call_traceparent(span));
    }
  }
}

GRADED_TEST(Tracing, InvalidHeadersStartANewTrace, 1,
            "an invalid traceparent starts a new trace, which is sampled" + cite("8i.3")) {
  const std::string trace = "0af7651916cd43dd8448eb211c80319c";
  const std::string rest = "-" + trace + "-b7ad6b7169203331-00";
  std::vector<std::string> invalid{"ff" + rest,
                                   "00" + rest + "-new",
                                   "00" + rest + "-",
                                   "cc" + rest + "1",
                                   "00-" + std::string(32, '0') + "-b7ad6b7169203331-00",
                                   "00-" + trace + "-0000000000000000-00"};

  for (const std::string& valid : {"00" + rest, "cc" + rest}) {
    for (std::size_t i = 0; i < valid.size(); ++i) {
      invalid.push_back(valid.substr(0, i));
      invalid.push_back(std::string(valid).erase(i, 1));
      for (const char other : {'g', 'A', 'x', '+', ' ', valid[i] == '-' ? '0' : '-'}) {
        invalid.push_back(std::string(valid).replace(i, 1, 1, other));
      }
    }
  }

  for (const std::string& wrong : invalid) {
    const Span span = call_begin_span(wrong, 1);
    require(span.trace_id != trace && is_id(span.trace_id, 32) && span.parent_id.empty() &&
                span.is_sampled,
            cite("8i.3"),
            "\"{}\" is not a valid traceparent, so it must begin a new trace, which is sampled",
            wrong);
  }
}

}  // namespace
}  // namespace octet::service::grader
