#include "graders/stage6-mapreduce/windows/windows_stream.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <ranges>
#include <set>

#include "graders/harness/graded_test.h"
#include "graders/harness/mismatch.h"
#include "runtime/codec/shown.h"

namespace octet::streams::grader {
namespace {

using std::chrono::milliseconds;

template <class T>
std::string shown(const T& value) {
  const Shown shown = codec::shown(value);
  return shown.name + shown.json;
}

/// Returns the amount that we add to every event's value. It is 0 for the default seed and varies
/// with other seeds, so that an operator can't hard-code the sums.
std::int64_t value_offset() {
  return static_cast<std::int64_t>(100 * ((grading::seed() - 1) % 10'000));
}

std::string time_text(Instant time) {
  return codec::duration_text(time.time_since_epoch());
}

std::string output_text(const Output& output) {
  if (const auto* const late = std::get_if<TooLate>(&output)) {
    return fmt::format("the event of key \"{}\" at {} is too late", late->event.key,
                       time_text(late->event.time));
  }
  const Result& result = std::get<Result>(output);
  return fmt::format("key \"{}\" has sum {} and count {} in [{}, {}), marked {}", result.key,
                     result.sum, result.count, time_text(result.begin), time_text(result.end),
                     codec::enumerator_name(result.pane));
}

}  // namespace

WindowsStream::WindowsStream(const WindowConfig& config)
    : config_(config), windows_(make_windows(config)), restarted_(make_windows(config)) {
  WindowConfig wider = config;
  ++wider.inputs;
  shadow_ = make_windows(wider);
  grading::log_step("--- a new operator with " + shown(config));
}

void WindowsStream::receive(std::size_t input, const Item& item,
                            const std::vector<Output>& expected) {
  const std::string what = fmt::format("{} of input {}", shown(item), input);
  grading::log_step("the operator gets " + what);

  const auto* const event = std::get_if<Event>(&item);
  if (event != nullptr && expected != std::vector<Output>{TooLate{*event}}) {
    events_.push_back(*event);
  }
  for (const Output& output : expected) {
    if (const auto* const result = std::get_if<Result>(&output))
      complete_until_ = std::max(complete_until_, result->end);
  }

  std::vector<Output> outputs = windows_->receive(input, item);
  for (const Output& output : outputs | std::views::take(20))
    grading::log_step("it says that " + output_text(output));
  if (outputs.size() > 20) grading::log_step(fmt::format("and {} more", outputs.size() - 20));

  std::erase_if(outputs, [this](const Output& output) { return is_valid_early_result(output); });
  const std::string problem = grading::mismatch(outputs, expected, output_text);
  if (!problem.empty()) {
    const bool has_sessions = std::holds_alternative<Sessions>(config_.windows);
    Citation rules = has_sessions ? cite("6e.2", "6e.4") : cite("6e.1", "6e.4");
    if (outputs.empty() != expected.empty())
      rules = config_.inputs > 1 ? cite("6e.3", "6e.4") : cite("6e.4");
    if (event != nullptr) rules = has_sessions ? cite("6e.5", "6e.6") : cite("6e.5");
    grading::fail(fmt::format("after {}, the operator {}", what, problem) + rules);
  }

  constexpr std::size_t max_shadow_items = 60;  // the extra checks are too slow for every item
  if (++items_ <= max_shadow_items) {
    replay_on_shadow(input, item, expected);
    restart();
  }

  outputs = restarted_->receive(input, item);
  std::erase_if(outputs, [this](const Output& output) { return is_valid_early_result(output); });
  const std::string difference = grading::mismatch(outputs, expected, output_text);
  if (difference.empty()) return;
  grading::fail(fmt::format("after {}, an operator that has restarted {}; without restarts it is "
                            "correct, so does serialize() list all of its state?",
                            what, difference) +
                cite("6e.8"));
}

/// Gives the shadow operator an extra input, which holds back the watermark during each Watermark
/// or Idle item and then goes idle. This should delay the results without changing them.
void WindowsStream::replay_on_shadow(std::size_t input, const Item& item,
                                     const std::vector<Output>& expected) {
  const std::size_t extra = config_.inputs;
  std::vector<Output> outputs;
  const auto send = [&](std::size_t to, const Item& what) {
    for (const Output& output : shadow_->receive(to, what)) {
      const auto* const result = std::get_if<Result>(&output);
      if (result == nullptr || result->pane != Pane::early) outputs.push_back(output);
    }
  };

  const bool is_event = std::holds_alternative<Event>(item);
  if (!is_event) send(extra, watermark(-std::chrono::hours(24)));
  send(input, item);
  const bool is_too_soon = !is_event && !outputs.empty();
  if (!is_event) send(extra, Idle{});

  const std::string problem =
      is_too_soon
          ? "must produce no results until the extra input is idle, but it produces some earlier"
          : grading::mismatch(outputs, expected, output_text);
  if (problem.empty()) return;
  grading::fail(
      fmt::format(
          "a second operator gets the same items, but has an extra input {} that sends the "
          "watermark -24h before each watermark or Idle, and goes idle afterward. This operator {}",
          extra, problem) +
      cite("6e.3"));
}

/// Returns whether `output` correctly aggregates the events so far in an incomplete window.
bool WindowsStream::is_valid_early_result(const Output& output) const {
  const auto* const result = std::get_if<Result>(&output);
  if (result == nullptr || result->pane != Pane::early || result->count == 0) return false;
  if (result->end <= complete_until_) return false;

  const auto has_bounds = [&](const auto& windows) { return is_window(*result, windows); };
  if (!std::visit(has_bounds, config_.windows)) return false;

  std::vector<std::int64_t> values;
  for (const Event& event : events_) {
    const bool is_inside = result->begin <= event.time && event.time < result->end;
    if (event.key == result->key && is_inside) values.push_back(event.value);
  }
  return result->count == values.size() &&
         result->sum == std::accumulate(values.begin(), values.end(), std::int64_t{0});
}

bool WindowsStream::is_window(const Result& result, const Sliding& windows) const {
  const bool is_aligned = (result.begin - Instant()) % windows.slide == milliseconds(0);
  return is_aligned && result.end - result.begin == windows.size;
}

bool WindowsStream::is_window(const Result& result, const Sessions& windows) const {
  std::set<Instant> inside;
  for (const Event& event : events_) {
    if (event.key != result.key || event.time >= result.end) continue;
    if (event.time >= result.begin) {
      inside.insert(event.time);
    } else if (event.time + windows.gap > std::max(result.begin, complete_until_)) {
      return false;  // an earlier, unexpired session should have been merged
    }
  }

  const auto are_apart = [&](Instant one, Instant next) { return next - one >= windows.gap; };
  return inside.contains(result.begin) && *inside.rbegin() + windows.gap == result.end &&
         std::ranges::adjacent_find(inside, are_apart) == inside.end();
}

void WindowsStream::restart() {
  const std::string state = restarted_->save();
  restarted_ = make_windows(config_);
  restarted_->restore(state);
}

Event event(milliseconds time, std::int64_t value, const std::string& key) {
  return {key, value + value_offset(), Instant(time)};
}

Watermark watermark(milliseconds time) {
  return {Instant(time)};
}

Result on_time(milliseconds begin, milliseconds end, const std::vector<std::int64_t>& values,
               const std::string& key) {
  const std::int64_t offsets = std::ssize(values) * value_offset();
  const std::int64_t sum = std::accumulate(values.begin(), values.end(), offsets);
  return {key, Instant(begin), Instant(end), sum, values.size(), Pane::on_time};
}

Result late(milliseconds begin, milliseconds end, const std::vector<std::int64_t>& values,
            const std::string& key) {
  Result result = on_time(begin, end, values, key);
  result.pane = Pane::late;
  return result;
}

}  // namespace octet::streams::grader
