#include "checker/linearizability/models/lock_model.h"

#include <algorithm>

namespace octet::checker {

using Kind = Operation::Kind;

LockModel::LockModel(const Operations& operations) : operations_(operations) {
  for (const Operation& each : operations_) {
    if (each.kind != Kind::release) continue;
    std::size_t& last = last_release_[held_by(each.client)];
    last = std::max(last, each.returned);
  }
}

bool LockModel::enables_others(std::size_t operation) const {
  return operations_[operation].may_succeed();
}

bool LockModel::changes_nothing(State state, std::size_t operation) const {
  const Operation& each = operations_[operation];
  return each.kind == Kind::acquire && each.is_known() && !each.succeeded && state != free;
}

std::optional<LockModel::State> LockModel::after(State state, std::size_t operation,
                                                 std::size_t now) const {
  const Operation& each = operations_[operation];
  const State holder = held_by(each.client);
  if (each.kind == Kind::release) return state == holder ? std::optional(free) : std::nullopt;
  if (state != free || !each.may_succeed()) return std::nullopt;
  return canonicalize(holder, now);
}

LockModel::State LockModel::canonicalize(State state, std::size_t now) const {
  if (state == free || state == held_forever) return state;
  const auto last = last_release_.find(state);
  return last == last_release_.end() || last->second < now ? held_forever : state;
}

}  // namespace octet::checker
