#pragma once

#include <cstdint>
#include <map>

#include "stage4-raft/api/log.h"

namespace octet::vr {

using namespace consensus;

/// How many times each replica has started, as far as one replica knows: a crash vector.
using CrashVector = std::map<NodeId, std::uint64_t>;

/// What a replica says about itself in a view change, or to a replica that recovers.
struct Report {
  Term view{};
  Term last_normal_view{};  // the last view in which its status was normal
  Index op_number{};
  CrashVector crash_vector;
  bool operator==(const Report&) const = default;
};

/// Collects reports, and drops those whose sender has crashed since. That replica has forgotten its
/// report, and may have recovered into an earlier view.
///
/// It cannot recover unnoticed: it needs a majority, and at least one of them is in every other
/// majority and passes its crash vector on (crash vectors: Michael, Ports, Sharma and Szekeres
/// 2017, §4).
class Reports {
 public:
  void merge(const CrashVector& crash_vector);
  void add(NodeId sender, const Report& report);
  void clear() { reports_.clear(); }

  const CrashVector& crash_vector() const { return crash_vector_; }
  const std::map<NodeId, Report>& all() const { return reports_; }

  bool operator==(const Reports&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(crash_vector_, reports_);
  }

 private:
  CrashVector crash_vector_;
  std::map<NodeId, Report> reports_;
};

}  // namespace octet::vr
