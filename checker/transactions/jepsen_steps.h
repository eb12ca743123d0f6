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
  /// Whether the next form is a list that begins with a step.
  static bool is_next(FormReader forms);

  /// Requires is_next(forms). Throws ParseError.
  std::vector<Step> read(FormReader& forms);

  /// Sets the fields that explanations use. They depend on all steps that have been read.
  void describe(Transactions& history) const;

  bool has_begun() const { return has_begun_; }

 private:
  /// The longest read of a list so far. Most reads differ from it only in their ends. So the reader
  /// compares their texts, and parses and stores only what is new.
  struct List {
    std::string_view text;
    std::vector<std::size_t> ends = {0};  // the length of the text of each prefix
    std::shared_ptr<std::vector<std::uint64_t>> values =
        std::make_shared<std::vector<std::uint64_t>>();

    bool agrees_with(std::string_view other) const;
  };
  struct Key {
    Form::Kind kind = Form::Kind::nil;  // of its name
    std::optional<bool> is_list;
    List longest;
  };

  Step read_step(FormReader& forms);
  void share(List& list, std::string_view text, Step& step);
  std::uint64_t value_of(const Form& form);

  std::unordered_map<std::string, Key> keys_;
  std::unordered_map<std::string, std::uint64_t> numbers_;  // of values that are no small integers
  bool has_begun_ = false;
};

/// Whether the form is nil, or null of JSON.
bool is_nil(const Form& form);

/// The form as an integer, if it is one.
std::optional<std::int64_t> integer_of(const Form& form);

}  // namespace octet::checker
