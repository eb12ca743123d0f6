#pragma once

#include <optional>
#include <string_view>
#include <unordered_map>

#include "checker/edn.h"
#include "checker/transactions/transaction.h"

namespace octet::checker {

/// Reads the steps of transactions, such as [[:append :x 3] [:r :x [1 3]] [:w :y 2] [:r :y 2]].
/// The text must outlive the reader.
class StepReader {
 public:
  /// Returns true if the next form looks like a list of steps.
  static bool is_next(FormReader forms);

  /// Requires is_next(forms). Throws ParseError.
  std::vector<Step> read(FormReader& forms);

  /// Fills in Step::is_register and Step::names, which requires all steps to have been read.
  void describe(Transactions& history) const;

  bool has_begun() const { return has_begun_; }

  /// Whether the last call of read() met a read of the form [:r key].
  bool has_omitted_a_result() const { return has_omitted_a_result_; }

 private:
  /// Longest read of a list so far. Since most reads are prefixes or extensions of it, we compare
  /// the raw text and parse and store just the new suffix.
  struct List {
    std::string_view text;
    std::vector<std::size_t> ends = {0};  // text length of each prefix
    std::shared_ptr<std::vector<std::uint64_t>> values =
        std::make_shared<std::vector<std::uint64_t>>();

    bool agrees_with(std::string_view other) const;
  };
  struct Key {
    std::optional<std::string> notation;  // how the key is written, such as quoted or not
    std::optional<bool> is_list;
    List longest;
  };

  Step read_step(FormReader& forms);
  void share(List& list, std::string_view text, Step& step);
  std::uint64_t value_of(const Form& form);

  std::unordered_map<std::string, Key> keys_;
  /// Numbers that stand for values other than nonnegative integers, keyed by the value's text.
  /// Keywords have their colon.
  std::unordered_map<std::string, std::uint64_t> numbers_;
  bool has_begun_ = false;
  bool has_omitted_a_result_ = false;
};

}  // namespace octet::checker
