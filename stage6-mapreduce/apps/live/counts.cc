#include "stage6-mapreduce/apps/live/counts.h"

#include <fmt/format.h>

#include "runtime/codec/bytes.h"
#include "stage6-mapreduce/apps/live/item.h"

namespace octet::live {

void Counts::write(std::uint32_t partition, const streams::Batch& batch) {
  if (!batches_.emplace(partition, batch.number).second) return;
  for (const std::string& line : batch.lines) {
    streams::Output output;
    decode(line, output);
    std::visit([this](const auto& what) { add(what); }, output);
  }
}

/// Each result supersedes earlier results for the same window.
void Counts::add(const streams::Result& result) {
  Minute& window = windows_[{result.begin, result.key}];
  Minute& sum = minutes_[result.begin];
  sum.on_time -= window.on_time;
  sum.late -= window.late;

  if (result.pane == streams::Pane::late) {
    window.late = result.count - window.on_time;
  } else {
    window.on_time = result.count;
  }

  sum.on_time += window.on_time;
  sum.late += window.late;
}

void Counts::add(const streams::TooLate& line) {
  ++minutes_[minute_of(line.event.time)].too_late;
}

Counts::Minute Counts::sum() const {
  Minute sum;
  for (const auto& [minute, counts] : minutes_) {
    sum.on_time += counts.on_time;
    sum.late += counts.late;
    sum.too_late += counts.too_late;
  }
  return sum;
}

Verdict Counts::compare(const std::map<Instant, std::uint64_t>& lines) const {
  std::map<Instant, std::pair<std::uint64_t, std::uint64_t>> both;
  for (const auto& [minute, count] : lines) both[minute].first = count;
  for (const auto& [minute, counts] : minutes_) both[minute].second = counts.total();

  for (const auto& [minute, counts] : both) {
    const auto& [sent, found] = counts;
    if (sent == found) continue;
    return {.is_correct = false,
            .text = fmt::format("{} lines were sent for the minute {}, but the workers counted {}.",
                                sent, to_string(minute), found)};
  }

  const Minute all = sum();
  return {.is_correct = true,
          .text = fmt::format(
              "{} lines were sent: {} were counted on time and {} late, and {} came too late. "
              "A plain count has the same number in each minute.",
              all.total(), all.on_time, all.late, all.too_late)};
}

}  // namespace octet::live
