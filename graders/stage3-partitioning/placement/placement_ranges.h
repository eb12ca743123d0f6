#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "graders/stage3-partitioning/placement/placement_cases.h"

namespace octet::grading::placing {

using placement::Range;

/// A RangeMap whose ranges are compared before and after every call. They must cover all keys, and
/// only the ranges that the call names may change. A wrong call ends the test.
class CheckedRanges {
 public:
  /// With `checked`, a changed range must have a later epoch than all ranges that were in its
  /// place, and all other ranges must keep their epochs.
  enum class Epochs { ignored, checked };

  explicit CheckedRanges(NodeId first_owner, Epochs epochs = Epochs::ignored);

  void split(std::string_view at, NodeId upper_owner);
  void merge(std::string_view at);
  /// `to` must be another owner than the present one.
  void move(std::string_view begin, NodeId to);

  /// range_of() must return the range that has the key.
  void look_up(const std::vector<std::string>& keys) const;

  std::vector<Range> ranges() const { return map_->ranges(); }

 private:
  struct Change;
  void make(const Change& change);
  bool has_begin(std::string_view key) const;

  std::unique_ptr<placement::AnyRangeMap> map_;
  Epochs epochs_;
};

}  // namespace octet::grading::placing
