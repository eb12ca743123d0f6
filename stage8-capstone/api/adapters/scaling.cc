#include "scaling/autoscaler.h"
#include "scaling/resolver.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

class ErasedResolver final : public AnyResolver {
 public:
  explicit ErasedResolver(Clock::duration retry_interval) : resolver_(retry_interval) {}
  Resolved resolve(const std::string& name, Clock::time_point now) override {
    return resolver_.resolve(name, now);
  }
  void answered(const std::string& name, const std::optional<DnsAnswer>& answer,
                Clock::time_point now) override {
    resolver_.answered(name, answer, now);
  }

 private:
  Resolver resolver_;
};

class ErasedScaler final : public AnyAutoscaler {
 public:
  explicit ErasedScaler(const ScalingConfig& config) : scaler_(config) {}
  std::uint32_t servers(const LoadReport& report, Clock::time_point now) override {
    return scaler_.servers(report, now);
  }

 private:
  Autoscaler scaler_;
};

}  // namespace

std::unique_ptr<AnyResolver> make_resolver(Clock::duration retry_interval) {
  return std::make_unique<ErasedResolver>(retry_interval);
}

std::unique_ptr<AnyAutoscaler> make_autoscaler(const ScalingConfig& config) {
  return std::make_unique<ErasedScaler>(config);
}

}  // namespace octet::service
