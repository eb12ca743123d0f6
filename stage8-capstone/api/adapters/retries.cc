#include "retries/deadline.h"
#include "retries/retry_policy.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

class ErasedRetryPolicy final : public AnyRetryPolicy {
 public:
  ErasedRetryPolicy(const RetryConfig& config, std::uint64_t seed) : policy_(config, seed) {}
  void begin(Clock::time_point now) override { policy_.begin(now); }
  std::optional<Clock::duration> retry(const FailedAttempt& attempt,
                                       Clock::time_point now) override {
    return policy_.retry(attempt, now);
  }
  void responded(Clock::duration time) override { policy_.responded(time); }
  std::optional<Clock::duration> hedge_after() const override { return policy_.hedge_after(); }

 private:
  RetryPolicy policy_;
};

}  // namespace

std::unique_ptr<AnyRetryPolicy> make_retry_policy(const RetryConfig& config, std::uint64_t seed) {
  return std::make_unique<ErasedRetryPolicy>(config, seed);
}

std::optional<std::string> call_time_left(Clock::time_point deadline, Clock::time_point now) {
  return time_left(deadline, now);
}

Clock::time_point call_deadline_of(const std::optional<std::string>& header,
                                   Clock::duration max_time, Clock::time_point now) {
  return deadline_of(header, max_time, now);
}

}  // namespace octet::service
