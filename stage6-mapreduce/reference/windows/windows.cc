#include "windows.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace octet::streams {

Windows::Windows(const WindowConfig& config) : config_(config) {
  for (std::size_t input = 0; input < config.inputs; ++input) watermarks_[input] = Instant::min();
}

std::vector<Output> Windows::receive(std::size_t input, const Item& item) {
  if (const auto* const event = std::get_if<Event>(&item)) return add(*event);
  if (const auto* const watermark = std::get_if<Watermark>(&item)) {
    watermarks_[input] = watermark->time;
  } else {
    watermarks_.erase(input);
  }

  if (watermarks_.empty()) return {};
  const Instant slowest = std::ranges::min(watermarks_ | std::views::values);
  // Our watermark must not regress when an idle input resumes with an older one.
  return advance_watermark(std::max(watermark_, slowest));
}

std::vector<Output> Windows::add(const Event& event) {
  std::vector<Output> outputs;
  bool is_too_late = true;
  for (Result& window : assign_windows(event)) {
    merge_existing(window);
    if (is_expired(window)) continue;
    is_too_late = false;

    if (window.end <= watermark_) {
      window.pane = Pane::late;
      outputs.emplace_back(window);
    }
    windows_[event.key].push_back(window);
  }

  if (is_too_late) outputs.emplace_back(TooLate{event});
  return outputs;
}

/// Removes the matching stored windows and merges them into `window`. There can be two, because an
/// event can bridge the gap between sessions.
void Windows::merge_existing(Result& window) {
  const auto entry = windows_.find(window.key);
  if (entry == windows_.end()) return;

  const auto parts = std::ranges::partition(
      entry->second, [&](const Result& other) { return !should_merge(window, other); });
  for (const Result& part : parts) {
    window.begin = std::min(window.begin, part.begin);
    window.end = std::max(window.end, part.end);
    window.sum += part.sum;
    window.count += part.count;
  }

  entry->second.erase(parts.begin(), parts.end());
}

/// Returns the windows that the new watermark completes, and discards expired ones.
std::vector<Output> Windows::advance_watermark(Instant now) {
  const Instant before = std::exchange(watermark_, now);

  std::vector<Output> outputs;
  for (auto& [key, windows] : windows_) {
    for (const Result& window : windows) {
      if (before < window.end && window.end <= watermark_) outputs.emplace_back(window);
    }
    std::erase_if(windows, [this](const Result& window) { return is_expired(window); });
  }

  std::erase_if(windows_, [](const auto& entry) { return entry.second.empty(); });
  return outputs;
}

/// Returns a single-event result for each window that contains the event.
std::vector<Result> Windows::assign_windows(const Event& event) const {
  if (const auto* const sessions = std::get_if<Sessions>(&config_.windows)) {
    return {{event.key, event.time, event.time + sessions->gap, event.value, 1}};
  }

  const auto [size, slide] = std::get<Sliding>(config_.windows);
  std::vector<Result> windows;
  // Normalize the remainder, which is negative for times before 1970.
  const auto age = (event.time.time_since_epoch() % slide + slide) % slide;
  for (Instant begin = event.time - age; begin + size > event.time; begin -= slide) {
    windows.push_back({event.key, begin, begin + size, event.value, 1});
  }
  return windows;
}

bool Windows::should_merge(const Result& window, const Result& other) const {
  if (std::holds_alternative<Sliding>(config_.windows)) return window.begin == other.begin;
  return window.begin < other.end && other.begin < window.end;
}

bool Windows::is_expired(const Result& window) const {
  return window.end + config_.allowed_lateness <= watermark_;
}

}  // namespace octet::streams
