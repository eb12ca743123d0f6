#pragma once

#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "checker/linearizability/models/sequential.h"
#include "checker/linearizability/operation.h"
#include "runtime/random.h"

namespace octet::checker {

/// Generates a small history by running random operations on a correct object and corrupting some
/// results. Operations can return, fail (and be omitted), or time out with or without taking
/// effect.
class RandomHistory {
 public:
  /// If `unique`, written values are distinct and recognizable after concatenation. A nonzero
  /// `long_count` sets the number of operations and disables corruption.
  RandomHistory(Model model, std::uint64_t seed, bool unique, std::size_t long_count = 0);

  const Operations& operations() const { return all_; }

 private:
  std::string_view intern(std::string text) { return texts_.emplace_back(std::move(text)); }
  std::string_view text(std::size_t number);
  Operation draw(std::size_t number);
  void execute(std::size_t when, std::size_t number, Contents& contents);
  void observe(Operation& operation, const Contents& contents);
  void corrupt(Operation& operation);
  void normalize();

  Random random_;
  std::vector<Operation::Kind> kinds_;
  bool unique_;
  bool has_nil_;
  Operations all_;
  std::vector<bool> failed_;
  std::deque<std::string> texts_;
};

}  // namespace octet::checker
