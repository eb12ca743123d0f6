#pragma once

#include <fmt/format.h>

#include <functional>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"

namespace octet::crdt::model {

template <class Type>
using UpdateOf = std::function<typename Type::Operation(const std::string& element)>;

/// Checks that a removal still counts after more than a thousand later ones. This catches solutions
/// that keep only their recent tombstones.
template <class Type>
void expect_an_old_removal_to_last(const UpdateOf<Type>& addition, const UpdateOf<Type>& removal) {
  const auto remover = Type::make(1);
  const auto laggard = Type::make(2);
  Type::update(*remover, addition("old"));
  const auto old_state = remover->state();
  laggard->merge(old_state);

  Type::update(*remover, removal("old"));
  for (int i = 0; i < grading::large_count; ++i) {
    Type::update(*remover, addition(std::to_string(i)));
    Type::update(*remover, removal(std::to_string(i)));
  }

  const std::string history = fmt::format(
      "Ann has added and removed \"old\", and then {} other values", grading::large_count);
  laggard->merge(remover->state());
  EXPECT_TRUE(Type::query(*laggard).empty())
      << history << ". Bob, who had seen only the first addition, must show nothing once he has "
      << "merged her state, but he shows a value" << cite("7b.5");

  remover->merge(old_state);
  EXPECT_TRUE(Type::query(*remover).empty())
      << history << ". She must show nothing once she has merged her own first state again, but "
      << "she shows a value" << cite("7b.5");
}

}  // namespace octet::crdt::model
