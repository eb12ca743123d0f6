#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "checker/transactions/isolation.h"

/// The names of anomalies, and the sentences that prove them.
namespace octet::checker {

/// An anomaly that needs no cycle. In `sentence`, {0} to {2} are steps, and {3} is a detail.
struct Pattern {
  std::string_view name;
  std::string_view phenomenon;
  std::string_view sentence;
};

constexpr Pattern aborted_read{"aborted read", "G1a", "{0} and aborted, but {1}."};
constexpr Pattern intermediate_read{"intermediate read", "G1b",
                                    "{0}, and then {1}. In between, {2}."};
constexpr Pattern internal_inconsistency{"internal inconsistency", "", "{0}, but then {1}."};
constexpr Pattern read_of_own_future{"internal inconsistency", "", "{0} before {1}."};
constexpr Pattern garbage_read{"garbage read", "",
                               "{0}, but no transaction wrote {3} to this key."};
constexpr Pattern duplicated_element{"duplicated element", "",
                                     "{0}. This list has {3} more often than it was appended."};
constexpr Pattern incompatible_orders{"incompatible orders", "",
                                      "{0}, but {1}. The lists differ in element number {3}."};
constexpr Pattern reordered_appends{
    "incompatible orders", "",
    "{0}, and then {1}. But {2}, where the first does not precede the second."};
constexpr Pattern no_valid_order{"no valid order", "",
                                 "No order of the transactions explains all reads. Write each "
                                 "value only once to a key to see a cycle."};

Isolation anomaly(const Transactions& history, const Pattern& pattern, std::vector<StepId> steps,
                  const std::string& detail = "");

/// A proof shows at most this many cycles.
constexpr std::size_t max_cases = 4;

/// This number is larger if fewer levels forbid the cycle.
int mildness_of(const Transactions& history, const Cycle& cycle);

/// The anomaly of a cycle, or of several cycles that belong to different orders of the versions.
/// The first one gives the name. It must be the mildest, because its order may be the true one.
Isolation anomaly(const Transactions& history, const std::vector<Cycle>& cases);

/// `steps` are the read and the write of one transaction, and then those of the other.
Isolation lost_update(const Transactions& history, const std::vector<StepId>& steps);

Isolation out_of_budget(std::uint64_t budget);

/// `T1 comes before T2: T1 appended 2 to "x", and T2 read [1 2].`
std::string sentence_of(const Transactions& history, const Dependency& dependency);

std::string to_string(const Step& step, std::uint64_t value);

/// `appended 2 to "x"`. Of a long list, it shows only the end.
std::string to_string(const Transactions& history, StepId step_id);

}  // namespace octet::checker
