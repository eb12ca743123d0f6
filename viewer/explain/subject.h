#pragma once

#include <string>
#include <vector>

#include "viewer/explain/run.h"

namespace octet::explain {

/// Recognizes the steps that are about the same request, key or slot as a failure.
class Subject {
 public:
  /// Learns the values that the violation quotes, and the uncommon fields in the message of its
  /// last witness or, without one, in the oldest unanswered call.
  explicit Subject(const Run& run);

  bool is_in(const trace::Event& event) const;

  /// Like is_in(), but goes only by the quoted values.
  bool is_quoted_in(const trace::Event& event) const;

 private:
  std::vector<std::string> values_;
  std::vector<std::string> fields_;  // such as "slot":3
};

}  // namespace octet::explain
