#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "kv_messages.h"

namespace octet::kv {

/// The state machine: the values of all keys, and the results of each client's recent calls.
/// Because it remembers results, a call that is in the log twice takes effect once (dissertation,
/// §6.3). Its state depends only on the requests and their order, so it is the same on all servers.
class Store {
 public:
  /// Executes the request, unless it was executed before, and returns its result. Does nothing and
  /// returns nothing for a call that has ended for its client.
  std::optional<Result> apply(const Request& request);

  /// The result of a call that was executed before.
  std::optional<Result> result_of(const CallId& id) const;

  Value get(const std::string& key) const;

  const std::map<std::string, std::string>& values() const { return values_; }

  bool operator==(const Store&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(values_, sessions_);
  }

 private:
  /// The results that a client may still ask for.
  struct Session {
    std::uint64_t incarnation = 0;
    std::uint64_t first_open = 0;
    std::map<std::uint64_t, Result> results = {};
    bool operator==(const Session&) const = default;
  };

  Result execute(const Operation& operation);

  std::map<std::string, std::string> values_;
  std::map<NodeId, Session> sessions_;
};

}  // namespace octet::kv
