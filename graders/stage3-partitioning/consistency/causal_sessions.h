#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "graders/stage3-partitioning/quorums/store_cluster.h"
#include "runtime/violation.h"

namespace octet::store::grader {

/// Simulates causal clients and tracks the writes that each session depends on, transitively and
/// across all keys. The run fails if a successful read omits such a write to its key without
/// returning a replacement (3g.2). Values identify writes, so a test must not write the same value
/// to a key twice.
class CausalSessions {
 public:
  explicit CausalSessions(StoreCluster& store);
  CausalSessions(const CausalSessions&) = delete;
  CausalSessions& operator=(const CausalSessions&) = delete;

  using Id = std::size_t;

  /// Opens a session with an empty history.
  Id open();
  /// Opens a session with the same history as `session`.
  Id copy_of(Id session);

  // These functions start a request on an idle session and return an index for
  // StoreCluster::call_record(). Writes use the context from the session's latest read of the key.

  std::size_t get(Id session, NodeId node, const std::string& key);
  std::size_t put(Id session, NodeId node, const std::string& key, const std::string& value);
  std::size_t del(Id session, NodeId node, const std::string& key);

  /// Makes the session write this key with an empty context until it rereads the key.
  void forget_context(Id session, const std::string& key) { sessions_[session].shown.erase(key); }

  /// Returns true if no request is in flight. We assume that a long overdue request was lost in a
  /// crash.
  bool is_idle(Id session) const;

  std::size_t sessions() const { return sessions_.size(); }

 private:
  using Writes = std::set<std::size_t>;

  struct Write {
    std::string key;
    std::optional<std::string> value;
    Writes replaces = {};      // writes that this one replaces, directly or indirectly
    Writes dependencies = {};  // writes that the session depended on when it wrote
    Id writer = 0;
  };

  struct Session {
    std::string text = {};
    Writes dependencies = {};
    struct Shown {
      std::string context = {};
      Writes writes = {};  // the writes returned, and those they replaced
    };
    std::map<std::string, Shown> shown = {};  // latest read of each key
    std::optional<std::size_t> request = {};
    std::optional<std::size_t> write = {};  // write in flight, if any
  };

  std::size_t write(Id session, Write write);
  Violation end(std::size_t request);
  Violation check_read(Id id, const std::string& key, const GetResult& got);
  Violation check_dependencies(const Session& session, const std::string& key,
                               const Writes& shown) const;
  bool shows(const Writes& shown, std::size_t write) const;
  void observe_deletions(Session& session, const std::string& key, const Writes& shown);
  Writes replacements_of(std::size_t write) const;
  Description to_string(std::size_t write) const;

  StoreCluster& store_;
  std::vector<Write> writes_;
  std::map<std::pair<std::string, std::string>, std::size_t> by_value_;  // by (key, value)
  std::vector<Session> sessions_;
};

}  // namespace octet::store::grader
