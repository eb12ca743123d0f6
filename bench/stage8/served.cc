#include "bench/stage8/served.h"

#include <algorithm>
#include <numeric>
#include <stdexcept>

#include "bench/samples.h"

namespace octet::bench {

LoadStats served(std::span<const RequestRecord> ended, double seconds) {
  LoadStats all;
  std::vector<double>& latencies = all.latencies_ms;
  for (const RequestRecord& sent : ended) {
    if (sent.has_failed()) {
      all.failed.push_back(sent);
      continue;
    }
    latencies.push_back(in_ms(sent.end - sent.due));
    all.kilobytes_per_second += static_cast<double>(sent.bytes) / 1000 / seconds;
  }

  if (latencies.empty()) throw std::runtime_error("all requests have failed: " + ended[0].problem);
  std::ranges::sort(latencies);
  const auto count = static_cast<double>(latencies.size());
  all.per_second = count / seconds;
  all.mean_ms = std::reduce(latencies.begin(), latencies.end()) / count;
  return all;
}

}  // namespace octet::bench
