#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "checker/transactions/transaction.h"
#include "graders/stage5-membership/shards/scenarios.h"

namespace octet::shards::grader {

/// Elle's list-append workload. Proves that the calls of a store are strictly serializable, or ends
/// the run with the cycle that shows the opposite (5i.2). The only writes must be those of
/// append(), and a Cas must keep the value. So each value is a list that tells in which order its
/// writes happened (Kingsbury and Alvaro 2020).
class ListAppend {
 public:
  explicit ListAppend(Store& store);
  ListAppend(const ListAppend&) = delete;
  ListAppend& operator=(const ListAppend&) = delete;

  /// Appends a number that no other step appends.
  kv::Operation append(const std::string& key);

  /// A transaction on some of these keys, or an operation on one of them.
  Operation random_operation(const std::vector<std::string>& keys, grading::Random& random);

  /// Store::finish(), and the verdict on all calls.
  void finish();

 private:
  void on_invoke(std::size_t call);
  void on_complete(std::size_t call, const Result& result);
  std::vector<checker::Step> steps_of(const kv::Operation& step, const kv::Result& result);
  checker::Step read(const std::string& key, const std::string& value);
  void check(bool is_complete);
  std::string legend_of(const std::string& proof) const;

  Store& store_;
  checker::Transactions history_;
  std::map<std::size_t, std::size_t> positions_;  // in the history, by call
  std::map<std::string, std::string> seen_;       // the latest value that a call has returned
  std::map<std::string, std::string> predicted_;  // that, and the appends that were made since
  std::uint64_t appended_ = 0;
  std::size_t events_ = 0;      // calls and returns so far
  std::size_t next_check_ = 0;  // in events
};

/// at_each_step() with the list-append workload.
void list_append_at_each_step(
    int steps, const Layout& layout,
    const std::function<void(Store&, ListAppend&, const std::function<void()>& reach_step)>&
        run_scenario);

}  // namespace octet::shards::grader
