#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

/// The transactions of clients: the input of the checker of isolation.
namespace octet::checker {

using Values = std::span<const std::uint64_t>;

/// What a transaction does with one key. A key is a list or a register in all of a history. Both
/// are empty at first.
struct Step {
  enum class Kind : std::uint8_t {
    read,    // `values` is the whole list, or has the value of the register if there is one
    append,  // adds the only one of `values` to the end of the list
    write,   // sets the register to the only one of `values`
  };
  Kind kind = Kind::read;
  std::string key;
  std::vector<std::uint64_t> values;

  /// Instead of having `values`, a read may share the first `shared_count` elements of a list with
  /// other reads. Without this, 100,000 reads of 1,000 elements need 800 MB.
  std::shared_ptr<const std::vector<std::uint64_t>> shared = {};
  std::size_t shared_count = 0;

  /// Only explanations use these two.
  bool is_register = false;
  std::shared_ptr<const std::map<std::uint64_t, std::string>> names = {};  // of values, if any

  Values seen() const { return shared ? Values(*shared).first(shared_count) : Values(values); }
};

struct Transaction {
  enum class Outcome : std::uint8_t {
    committed,
    aborted,  // it has not taken effect, and never will
    unknown,  // it may take effect at any time after its call, or never; its reads mean nothing
  };
  std::uint64_t client = 0;
  Outcome outcome = Outcome::unknown;
  std::size_t called = 0;    // position of its call in the order of all calls and returns
  std::size_t returned = 0;  // position of its return, unless the outcome is unknown
  std::vector<Step> steps;
  std::size_t number = 0;  // explanations call it T<number>
};

/// A history, in the order of the calls.
using Transactions = std::vector<Transaction>;

/// Names a step of a history by two indexes.
struct StepId {
  std::uint32_t transaction = 0;
  std::uint32_t step = 0;

  const Step& in(const Transactions& history) const { return history[transaction].steps[step]; }
  auto operator<=>(const StepId&) const = default;
};

}  // namespace octet::checker
