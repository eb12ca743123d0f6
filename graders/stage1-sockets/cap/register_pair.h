#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "stage1-sockets/api/solution.h"
#include "testing/random.h"

namespace octet::sockets {

/// Printers for GoogleTest's failure messages. They must not clash with printers that a solution
/// defines.
inline std::ostream& operator<<(std::ostream& out, const Response& answer) {
  return answer.available ? out << "available, \"" << answer.value << '"' : out << "not available";
}
inline std::ostream& operator<<(std::ostream& out, const Version& version) {
  return out << "counter " << version.counter << " of writer " << version.writer;
}
inline std::ostream& operator<<(std::ostream& out, const Versioned& held) {
  return out << '"' << held.value << "\" with " << held.version;
}

}  // namespace octet::sockets

namespace octet::sockets::grader {

enum Side { left, right };

constexpr Side other(Side side) {
  return side == left ? right : left;
}

constexpr const char* name(Side side) {
  return side == left ? "left" : "right";
}

/// Identifies a client request, whose number is unique only within one replica.
struct Request {
  Side at;
  RequestId number;
  bool operator==(const Request&) const = default;
};

/// One entry in the history, where `began` and `ended` are logical times of the call and the
/// response.
struct Operation {
  Request request;
  std::optional<std::string> written;  // nullopt for a read
  int began = 0;
  int ended = 0;
  std::optional<Response> answer = {};

  bool has_succeeded() const { return answer && answer->available; }
};

/// Two register replicas connected by a fake network, in which each message remains in flight until
/// the test delivers it. The test fails if a replica responds twice or to an unknown request,
/// ignores its peer, or uses one version for two values.
class RegisterPair {
 public:
  struct Options {
    Choice choice = Choice::consistency;
    std::uint32_t left_votes = 1;
    std::uint32_t right_votes = 1;
    std::uint32_t left_id = 3;
    std::uint32_t right_id = 7;
    bool descending_ids = false;  // use decreasing request IDs whose low 32 bits are all zero
    bool is_logged = true;        // disable when making thousands of runs
  };

  explicit RegisterPair(Options options);

  // These run a request to completion by delivering all messages or, during a partition, reporting
  // a timeout. The test fails if there is still no response.
  Response read(Side at) { return finish(begin(at)); }
  Response write(Side at, std::string value) { return finish(begin(at, std::move(value))); }

  // These let a test run a request one step at a time. begin() starts a write if given a value, and
  // otherwise a read.
  Request begin(Side at, std::optional<std::string> value = {});
  std::optional<Response> answer(Request request) const;
  void report_timeout(Request request);

  std::size_t in_flight() const { return in_flight_.size(); }
  void deliver(std::size_t index);
  void deliver_duplicate(std::size_t index);  // leaves a copy in flight
  void deliver_all();
  void deliver_shuffled(Random& random);  // in random order, with duplicates
  void drop_all() { in_flight_.clear(); }
  void drop(std::size_t index);

  /// Drops every message sent from now on, although messages already in flight can still arrive.
  void cut();
  void heal();

  /// Calls exchange() on both replicas.
  void exchange();

  /// Fetches a replica's copy by sending it a Query.
  Versioned stored(Side at);

  /// The newest version that any message has carried.
  Version newest_sent() const { return sent_.empty() ? Version() : sent_.rbegin()->first; }

  const std::vector<Operation>& history() const { return history_; }

  /// True if the history is linearizable (Herlihy and Wing 1990), allowing a rejected write to take
  /// effect once at any later time. Because we try every order, this is practical only for short
  /// histories.
  bool is_linearizable() const;

 private:
  struct InFlight {
    Side to;
    PeerMessage message;
  };

  Response finish(Request request);
  void apply_effects(Side from, const RegisterEffects& effects);
  void record_version(const Versioned& sent);
  void record(Request request, const Response& answer);

  bool descending_ids_;
  bool is_logged_;
  bool cut_ = false;
  int step_ = 0;
  std::array<std::unique_ptr<AnyRegister>, 2> replicas_;  // by side
  std::array<RequestId, 2> last_request_ = {};
  std::vector<Operation> history_;
  std::vector<InFlight> in_flight_;
  std::map<Version, std::string> sent_;  // every value seen in a message so far
};

inline const Response not_available = {.available = false};
inline const Response write_ok = {.available = true};

inline Response read_ok(std::string value) {
  return {.available = true, .value = std::move(value)};
}

/// Returns options that make `side` a majority by itself.
inline RegisterPair::Options consistent_with_majority(Side side) {
  return {.choice = Choice::consistency,
          .left_votes = side == left ? 2u : 3u,
          .right_votes = side == left ? 1u : 4u};
}

}  // namespace octet::sockets::grader
