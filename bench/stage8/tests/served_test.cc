#include "bench/stage8/served.h"

#include <gtest/gtest.h>

namespace octet::bench {
namespace {

RequestRecord request(int latency_ms, std::size_t bytes, const std::string& problem = "") {
  const Clock::time_point due(std::chrono::seconds(7));
  return {.due = due,
          .end = due + std::chrono::milliseconds(latency_ms),
          .problem = problem,
          .bytes = bytes};
}

TEST(LoadStats, FailedRequestsMakeNoServiceFaster) {
  const std::vector requests = {request(/*latency_ms=*/30, /*bytes=*/1'000),
                                request(/*latency_ms=*/1, /*bytes=*/500, "503"),
                                request(/*latency_ms=*/10, /*bytes=*/2'000)};
  const LoadStats all = served(requests, /*seconds=*/0.5);

  EXPECT_DOUBLE_EQ(all.per_second, 4);
  EXPECT_DOUBLE_EQ(all.kilobytes_per_second, 6);
  EXPECT_DOUBLE_EQ(all.mean_ms, 20);
  EXPECT_EQ(all.latencies_ms, (std::vector<double>{10, 30}));
  EXPECT_EQ(all.failed.size(), 1U);
}

TEST(LoadStats, OnlyFailuresAreAnError) {
  EXPECT_THROW(served(std::vector{request(1, 0, "no response")}, 1), std::runtime_error);
}

}  // namespace
}  // namespace octet::bench
