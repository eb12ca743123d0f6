#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage6-mapreduce/windows/windows_stream.h"
#include "testing/random.h"

namespace octet::streams::grader {
namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

/// Generates random events by first choosing their windows and then a matching timestamp.
///
/// Window n, whether sliding or a session, extends up to n * slide + size. Windows below
/// `first_open_` are complete, and windows below `first_open_ - lateness_` have expired. In a wide
/// stream, each event belongs to over a thousand windows, which a single watermark completes.
class RandomStream {
 public:
  RandomStream(std::uint64_t run, bool is_wide)
      : random_(grading::seed() + run, "stream"), ahead_(is_wide ? grading::large_count : 0) {}

  void send_event() {
    const std::string key = std::array{"", "a", "b"}.at(random_.below(3));
    const int newest = first_open_ + ahead_ + 2 - below(lateness_ + overlap_ - ahead_ + 4);
    if (has_sessions_) {
      extend_session(newest, key);
      return;
    }

    // Timestamps within the first `remainder_` of a slide belong to one extra window.
    const bool is_first = remainder_ > 0ms && below(2) == 0;
    const milliseconds age =
        is_first ? random_duration(remainder_) : remainder_ + random_duration(slide_ - remainder_);
    send(key, Instant(newest * slide_ + age), newest - overlap_ + (is_first ? 0 : 1), newest);
  }

  void complete_windows() {
    const int before = std::exchange(first_open_, first_open_ + ahead_ + 1 + below(3));
    std::vector<Output> expected;
    for (const auto& [name, window] : windows_) {
      if (before <= name.first && name.first < first_open_) expected.emplace_back(window);
    }

    const Watermark watermark{end_of(first_open_ - 1) + random_duration(slide_)};
    std::vector<std::size_t> inputs(inputs_);
    std::iota(inputs.begin(), inputs.end(), 0);
    grading::shuffle(inputs, random_);
    std::vector<std::size_t> idle_inputs;
    for (const std::size_t input : inputs) {
      const bool is_idle = input != inputs.front() && below(4) == 0;
      receive(input, is_idle ? Item(Idle{}) : watermark,
              input == inputs.back() ? expected : std::vector<Output>{});
      if (is_idle) idle_inputs.push_back(input);
    }

    // Resuming an idle input with an old watermark must have no effect.
    for (const std::size_t input : idle_inputs) receive(input, last_watermark_);
    last_watermark_ = watermark;
    for (const std::size_t input : inputs) receive(input, watermark);  // no input stays idle
  }

 private:
  int below(int bound) {
    return static_cast<int>(random_.below(static_cast<std::uint64_t>(bound)));
  }
  milliseconds random_duration(milliseconds below) {
    return milliseconds(random_.below(static_cast<std::uint64_t>(below.count())));
  }
  Instant end_of(int number) const { return Instant(number * slide_ + size_); }

  /// To keep a session's end fixed, we send the last event first and then extend the session
  /// backward in steps smaller than the gap.
  void extend_session(int number, const std::string& key) {
    const auto known = windows_.find({number, key});
    if (known == windows_.end()) {
      send(key, end_of(number) - gap_, number, number);
      return;
    }

    const Instant near = known->second.begin - random_duration(gap_);
    const Instant far = near - random_duration(gap_);
    if (far < end_of(number - 1)) return;

    // In a future session, we send `far` first so that `near` can merge two sessions.
    const bool is_future = number > first_open_;
    send(key, is_future ? far : near, number, number);
    send(key, is_future ? near : far, number, number);
  }

  /// Sends an event that belongs to windows `oldest` through `newest`, except for expired ones.
  void send(const std::string& key, Instant time, int oldest, int newest) {
    const Event event{key, below(100) - 50, time};
    std::vector<Output> expected;
    for (int number = std::max(oldest, first_open_ - lateness_); number <= newest; ++number) {
      const Instant end = end_of(number);
      const Result empty{key, end - (has_sessions_ ? gap_ : size_), end};
      Result& window = windows_.try_emplace({number, key}, empty).first->second;
      window.begin = std::min(window.begin, time);
      window.sum += event.value;
      ++window.count;
      if (number >= first_open_) continue;
      expected.emplace_back(window);
      std::get<Result>(expected.back()).pane = Pane::late;
    }

    if (newest < first_open_ - lateness_) expected = {TooLate{event}};
    receive(random_.below(inputs_), event, expected);
  }

  void receive(std::size_t input, const Item& item, const std::vector<Output>& expected = {}) {
    stream_.receive(input, item, expected);
    if (below(20) == 0) stream_.restart();
  }

  grading::Random random_;
  int ahead_;  // events are about this many windows ahead of the watermark
  bool has_sessions_ = ahead_ == 0 && below(2) == 0;
  bool has_long_windows_ = ahead_ == 0 && below(5) == 0;
  // A solution might divide time into slices of gcd(size, slide). To keep such a solution fast, we
  // make both durations multiples of slice_, with at most 20 slices per slide.
  milliseconds slice_ = 1ms + random_duration(has_long_windows_ ? 50h : 1ms);
  milliseconds slide_ = (1 + below(20)) * slice_;
  milliseconds gap_ = 1ms + random_duration(slide_);
  milliseconds remainder_ = has_sessions_ ? 0ms : random_duration(slide_) / slice_ * slice_;
  int overlap_ = has_sessions_ ? 1 : ahead_ + 1 + below(6);
  milliseconds size_ = overlap_ * slide_ + remainder_;
  int lateness_ = below(4);
  std::size_t inputs_ = ahead_ == 0 && below(20) == 0 ? 70 : 1 + random_.below(3);
  WindowsStream stream_{{.windows = has_sessions_ ? decltype(WindowConfig::windows)(Sessions{gap_})
                                                  : Sliding{size_, slide_},
                         .allowed_lateness = lateness_ * slide_,
                         .inputs = inputs_}};

  int first_open_ = has_long_windows_ ? 20 : -20;  // short windows start before 1970
  Watermark last_watermark_{end_of(first_open_ - 1)};
  std::map<std::pair<int, std::string>, Result> windows_;
};

GRADED_TEST(Windows, RandomStreams, 2,
            "every result matches a batch computation, for any order of events and restarts" +
                cite("6e.1", "6e.2", "6e.3", "6e.4", "6e.5", "6e.6", "6e.7", "6e.8")) {
  for (std::size_t run = 0; run < 90; ++run) {
    const bool is_wide = run == 89;
    RandomStream stream(run, is_wide);
    for (int round = 0; round < (is_wide ? 2 : 30); ++round) {
      stream.complete_windows();
      for (int i = 0; i < (is_wide ? 1 : 10); ++i) stream.send_event();
    }
  }
}

}  // namespace
}  // namespace octet::streams::grader
