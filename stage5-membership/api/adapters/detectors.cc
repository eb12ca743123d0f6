#include "detectors/heartbeats.h"
#include "detectors/phi_detector.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage5-membership/api/solution.h"

namespace octet::membership {
namespace {

class Erased final : public AnyPhiDetector {
 public:
  Erased(const PhiConfig& config, Time now) : detector_(config, now) {}
  void heartbeat(Time now) override { detector_.heartbeat(now); }
  double phi(Time now) const override { return detector_.phi(now); }

 private:
  PhiDetector detector_;
};

}  // namespace

std::unique_ptr<AnyNode> make_heartbeats(const HeartbeatConfig& config) {
  const Heartbeats node(config);
  return make_node(node);
}

std::unique_ptr<AnyPhiDetector> make_phi_detector(const PhiConfig& config, Time now) {
  return std::make_unique<Erased>(config, now);
}

}  // namespace octet::membership
