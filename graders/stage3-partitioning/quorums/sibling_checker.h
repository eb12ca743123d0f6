#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "runtime/violation.h"
#include "stage3-partitioning/api/store.h"

namespace octet::store::grader {

/// Checks the responses that clients observe against four rules. First, a Get returns GetResult or
/// Failed, and a write returns Stored, Failed or Unknown. Second, every value read comes from a
/// write that hasn't Failed. Third, siblings are concurrent, meaning that neither writer had seen
/// the other value (3e.2).
///
/// Finally, with strict quorums and R + W > N, a read reflects every write Stored before it
/// started: it returns the value or a replacement, and no value that the write replaced (3e.1,
/// 3e.3).
///
/// We skip keys with strong requests, or to which the same value was written twice.
class SiblingChecker {
 public:
  /// Pass true if every read quorum intersects every write quorum.
  explicit SiblingChecker(bool quorums_overlap);

  /// Unsorted values are harmless, so we check their order only in the tests that are about it.
  bool checks_order() const { return checks_order_; }

  void begin(std::size_t request, const Input& asked);

  /// Records a response and describes the violation, if any, that it reveals. In a traced
  /// run, the witnesses are the earlier responses that this one contradicts, by their `step`.
  Violation end(std::size_t request, const Output& how, std::uint64_t step = 0);

  /// Describes the violation, if any, in values that should reflect every Stored write, such as the
  /// contents of fully repaired replicas.
  Violation check_final_values(const std::string& key,
                               const std::vector<std::string>& values) const;

  /// Whether some write's context has seen this value.
  bool may_be_replaced(const std::string& key, const std::string& value) const;

 private:
  using WriteIndex = std::size_t;  // position in Key::writes, which is in invocation order

  struct Write {
    std::optional<std::string> value;  // nullopt for a deletion
    std::vector<bool> had_seen = {};   // by WriteIndex: writes that the writer saw, transitively
    std::vector<WriteIndex> replaced_by = {};  // writes whose context had seen this one
    bool has_failed = false;
    bool was_read = false;
    std::uint64_t ended_in = 0;  // the step of its response
    std::uint64_t read_in = 0;   // the step of the latest read that has shown it
  };
  struct Key {
    std::vector<Write> writes;
    std::vector<WriteIndex> stored;  // in the order of their responses
    std::map<std::string, WriteIndex> by_value;
    std::map<std::string, std::set<WriteIndex>> shown_with;  // writes returned with each context
    bool is_checkable = true;
  };
  struct Request {
    std::string key;
    std::optional<WriteIndex> write = {};  // nullopt for a read
    std::size_t stored_before = 0;         // size of Key::stored at invocation
  };

  static WriteIndex begin_write(Key& key, std::optional<std::string> value,
                                const std::string& context);
  Violation end_read(const Request& request, const GetResult& got, std::uint64_t step);
  static Violation check(const Key& key, const std::set<WriteIndex>& shown, std::size_t stored);
  static std::vector<bool> explained(const Key& key, const std::set<WriteIndex>& shown);

  bool quorums_overlap_;
  bool checks_order_;
  std::map<std::string, Key> keys_;
  std::map<std::size_t, Request> requests_;
};

}  // namespace octet::store::grader
