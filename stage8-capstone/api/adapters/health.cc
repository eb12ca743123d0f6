#include "health/health.h"
#include "health/circuit_breaker.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

class ErasedHealth final : public AnyHealth {
 public:
  explicit ErasedHealth(const HealthConfig& config) : health_(config) {}
  void set_hosts(const std::vector<Host>& hosts) override { health_.set_hosts(hosts); }
  void checked(NodeId host, std::uint64_t number, bool passed, Clock::time_point now) override {
    health_.checked(host, number, passed, now);
  }
  void responded(NodeId host, Outcome outcome, Clock::time_point now) override {
    health_.responded(host, outcome, now);
  }
  std::vector<Host> usable(Clock::time_point now) const override { return health_.usable(now); }

 private:
  Health health_;
};

class ErasedBreaker final : public AnyBreaker {
 public:
  explicit ErasedBreaker(const BreakerConfig& config) : breaker_(config) {}
  std::optional<Ticket> admit(Clock::time_point now) override { return breaker_.admit(now); }
  void finished(Ticket ticket, Outcome outcome, Clock::time_point now) override {
    breaker_.finished(ticket, outcome, now);
  }

 private:
  CircuitBreaker breaker_;
};

}  // namespace

std::unique_ptr<AnyHealth> make_health(const HealthConfig& config) {
  return std::make_unique<ErasedHealth>(config);
}

std::unique_ptr<AnyBreaker> make_breaker(const BreakerConfig& config) {
  return std::make_unique<ErasedBreaker>(config);
}

}  // namespace octet::service
