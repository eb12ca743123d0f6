#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <ostream>
#include <string>

#include "checker/linearizability/recorder.h"
#include "runtime/violation.h"
#include "stage3-partitioning/api/rebalancing.h"

namespace octet::rebalancing::grader {

/// Records and checks the operations of all clients. Expiring values aren't supported.
class ShardHistory {
 public:
  /// Records a request from an idle client and returns its index.
  std::size_t begin(std::uint64_t client, const Operation& operation);

  /// Records the result of a request, which has to satisfy result_matches().
  void done(std::size_t call, const Result& result);

  /// Describes a wrong version, wrong value or linearizability violation, or returns "" if the
  /// result is valid.
  Violation problem(std::size_t call) const;

 private:
  struct CallRecord {
    Operation what;
    std::optional<Result> result = {};
  };

  Violation check_versions(std::size_t index) const;
  Violation check_value(std::size_t index) const;

  std::deque<CallRecord> calls_;
  checker::Recorder history_{"request"};  // uses the same indexes as calls_
};

/// Whether the result is of the right kind for this operation.
bool result_matches(const Operation& operation, const Result& result);

const std::string& key_of(const Operation& operation);

/// Formats a value as, for example, Put{"key":"x","value":"1"}.
std::string to_string(const Operation& operation);
std::string to_string(const Result& result);
std::string to_string(const Output& output);

}  // namespace octet::rebalancing::grader

namespace octet::rebalancing {

// GoogleTest finds these printers by argument-dependent lookup. They are static to avoid clashing
// with a solution's own.

[[maybe_unused]] static void PrintTo(const Done& done, std::ostream* out) {
  *out << grader::to_string(Output(done));
}
[[maybe_unused]] static void PrintTo(const NotOwner& refused, std::ostream* out) {
  *out << grader::to_string(Output(refused));
}

}  // namespace octet::rebalancing
