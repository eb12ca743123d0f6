#include "phi_detector.h"

#include "runtime/check.h"

namespace octet::membership {

PhiDetector::PhiDetector(const PhiConfig& config, Time now) {
  YOUR_CODE_HERE;
}

void PhiDetector::heartbeat(Time now) {
  YOUR_CODE_HERE;
}

double PhiDetector::phi(Time now) const {
  YOUR_CODE_HERE;
}

}  // namespace octet::membership
