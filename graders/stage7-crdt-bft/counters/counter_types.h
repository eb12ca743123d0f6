#pragma once

#include <cstdint>
#include <memory>
#include <variant>
#include <vector>

#include "stage7-crdt-bft/api/solution.h"
#include "testing/random.h"

namespace octet::crdt::model {

struct Increment {
  std::uint64_t by = 0;
};
struct Decrement {
  std::uint64_t by = 0;
};

/// Occasionally returns a huge amount, to catch solutions that count in an int or a double.
inline std::uint64_t random_amount(grading::Random& random) {
  const std::uint64_t limit = random.below(8) == 0 ? std::uint64_t{1} << 56 : 100;
  return random.below(limit);
}

struct GCounterType {
  using Operation = Increment;
  static auto make(ReplicaId id) { return make_g_counter(id); }
  static void update(AnyGCounter& counter, const Increment& what) { counter.increment(what.by); }
  static std::uint64_t query(const AnyGCounter& counter) { return counter.value(); }

  static std::vector<std::uint64_t> allowed_values(std::uint64_t sum,
                                                   const std::vector<Operation>& updates) {
    for (const Increment& what : updates) sum += what.by;
    return {sum};
  }

  static Increment random(grading::Random& random) { return {random_amount(random)}; }
  static constexpr bool commutes = true;
  static Citation rule() { return cite("7a.2"); }
};

struct PnCounterType {
  using Operation = std::variant<Increment, Decrement>;
  static auto make(ReplicaId id) { return make_pn_counter(id); }
  static void update(AnyPnCounter& counter, const Operation& what) {
    if (const auto* const increment = std::get_if<Increment>(&what)) {
      counter.increment(increment->by);
    } else {
      counter.decrement(std::get<Decrement>(what).by);
    }
  }

  static std::int64_t query(const AnyPnCounter& counter) { return counter.value(); }
  static std::vector<std::int64_t> allowed_values(std::int64_t sum,
                                                  const std::vector<Operation>& updates) {
    for (const Operation& what : updates) {
      const auto by = static_cast<std::int64_t>(std::visit([](auto one) { return one.by; }, what));
      sum += std::holds_alternative<Increment>(what) ? by : -by;
    }
    return {sum};
  }

  static Operation random(grading::Random& random) {
    const std::uint64_t by = random_amount(random);
    return random.below(2) == 0 ? Operation(Increment{by}) : Operation(Decrement{by});
  }

  static constexpr bool commutes = true;
  static Citation rule() { return cite("7a.2"); }
};

}  // namespace octet::crdt::model
