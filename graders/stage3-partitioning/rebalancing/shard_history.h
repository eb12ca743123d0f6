#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "checker/linearizability/recorder.h"
#include "runtime/sim/world.h"
#include "runtime/violation.h"
#include "stage3-partitioning/api/rebalancing.h"

namespace octet::rebalancing::grader {

/// Records and checks the operations of all clients. Expiring values aren't supported.
class ShardHistory {
 public:
  /// Records a request from an idle client and returns its index.
  std::size_t begin(std::uint64_t client, const Operation& operation);

  /// Records the result of a request, which has to satisfy result_matches(), and the step
  /// that has returned it.
  void done(std::size_t call, const Result& result, std::uint64_t step);

  /// Describes a wrong version, wrong value or linearizability violation, or returns "" if the
  /// result is valid. If it contradicts one other result, that one's step is the only witness.
  Violation problem(std::size_t call) const;

 private:
  struct CallRecord {
    Operation what;
    std::optional<Result> result = {};
    std::uint64_t done_in = 0;
  };

  Violation check_versions(std::size_t index) const;
  Violation check_value(std::size_t index) const;

  std::deque<CallRecord> calls_;
  checker::Recorder history_{"request"};  // uses the same indexes as calls_
};

/// Remembers the responses of a traced run, in order to explain a wrong one.
class ResponseLog {
 public:
  explicit ResponseLog(const sim::World& world) : world_(world) {}

  void add_request(const Request& request);
  /// Call this from the server's listener.
  void add_response(NodeId server, const Output& output);

  /// Makes the latest response the last witness. Before it come two results that differ for one
  /// write of its key, or else the key's previous write.
  Violation about_latest() const;

 private:
  struct Response {
    NodeId server;
    RequestId id;
    std::optional<Written> written;
    std::uint64_t step = 0;
  };

  bool has_same_key(const Response& one, const Response& other) const;

  const sim::World& world_;
  std::map<RequestId, std::string> keys_;
  std::vector<Response> responses_;
};

RequestId id_of(const Output& output);

/// Whether the result is of the right kind for this operation.
bool result_matches(const Operation& operation, const Result& result);

const std::string& key_of(const Operation& operation);

/// Formats a value as, for example, Put("x", "1") or Found("1", version 2).
std::string to_string(const Operation& operation);
Description to_string(const Result& result);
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
