#include "reports.h"

#include <algorithm>

namespace octet::vr {

void Reports::merge(const CrashVector& crash_vector) {
  for (const auto& [replica, incarnation] : crash_vector) {
    if (incarnation <= crash_vector_[replica]) continue;
    crash_vector_[replica] = incarnation;
    reports_.erase(replica);
  }
}

void Reports::add(NodeId sender, const Report& report) {
  merge(report.crash_vector);
  if (report.crash_vector.at(sender) == crash_vector_[sender]) reports_[sender] = report;
}

}  // namespace octet::vr
