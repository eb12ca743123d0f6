#include "stage6-mapreduce/apps/live/arrivals.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <random>
#include <stdexcept>
#include <utility>

#include "stage6-mapreduce/apps/connect/csv_file.h"

namespace octet::live {
namespace {

using std::chrono::duration;
using std::chrono::seconds;

/// Returns a random delivery delay, which is longer than usual for one line in 12 and several
/// minutes for one in 200.
seconds delay(std::mt19937& random) {
  if (random() % 200 == 0) return seconds(120 + random() % 120);
  if (random() % 12 == 0) return seconds(5 + random() % 55);
  return seconds(random() % 4);
}

Line line_of(const std::filesystem::path& file, const connect::CsvRecord& record) {
  const auto time = time_of(record.columns.at(0));
  if (time && record.columns.size() > 1) return {*time, record.columns[1]};
  throw std::runtime_error(fmt::format(
      "{}: \"{}\" must begin with a time and a place, such as 2026-05-04 08:03:12,harbour",
      file.string(), record.text.substr(0, 100)));
}

/// Iterates over a file, reading one chunk at a time.
class CsvLines {
 public:
  explicit CsvLines(std::filesystem::path file) : file_(std::move(file)) {
    read();
    const bool has_header = !chunk_.records.empty() && !time_of(chunk_.records[0].columns.at(0));
    if (has_header) ++next_;
    if (next_ == chunk_.records.size()) throw std::runtime_error(file_.string() + " has no lines");
  }

  std::optional<Line> operator()(double /*rate*/) {
    if (next_ == chunk_.records.size()) read();
    if (chunk_.records.empty()) return std::nullopt;
    return line_of(file_, chunk_.records[next_++]);
  }

 private:
  void read() {
    chunk_ = connect::read_csv(file_, chunk_.end, {}, /*is_final=*/true);
    next_ = 0;
  }

  std::filesystem::path file_;
  connect::Chunk chunk_ = {};
  std::size_t next_ = 0;  // index into chunk_.records
};

}  // namespace

Arrivals taxis(std::uint32_t minutes, double speed) {
  static constexpr std::array places = {"airport", "castle",  "church", "hall",
                                        "harbour", "library", "market", "station"};
  const Instant begin =
      std::chrono::sys_days(std::chrono::year(2026) / 5 / 4) + std::chrono::hours(8);
  const duration<double> end = std::chrono::minutes(minutes);
  // NOLINTNEXTLINE(bugprone-random-generator-seed): every run should have the same taxis
  return [=, random = std::mt19937(1),
          now = duration<double>(0)](double rate) mutable -> std::optional<Line> {
    if (now >= end) return std::nullopt;

    const double slowdown = 1 + 0.4 * std::sin(now / seconds(50));  // some minutes have fewer lines
    now += duration<double>(speed / rate * slowdown);
    const auto departure =
        std::chrono::floor<seconds>(std::min(now, end)) - seconds(1) - delay(random);
    return Line{begin + std::max(departure, seconds(0)), places[random() % places.size()]};
  };
}

Arrivals lines_of(const std::filesystem::path& file) {
  return CsvLines(file);
}

}  // namespace octet::live
