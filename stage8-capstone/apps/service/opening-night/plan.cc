#include "stage8-capstone/apps/service/opening-night/plan.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "runtime/random.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"

namespace octet::service::app::night {
namespace {

/// At this pace, the crowd needs about two minutes to buy all of its seats.
constexpr Millis min_seat_interval(250);

// The calm between two faults is long enough for an election and a few sales.
constexpr Millis min_calm(2000);
constexpr Millis max_calm(5000);

// A fault outlasts both Raft's election timeout and a customer's request timeout.
constexpr Millis min_fault(1500);
constexpr Millis max_fault(3500);

Millis between(Millis low, Millis high, Random& random) {
  return low + Millis(random.below(static_cast<std::uint64_t>((high - low).count()) + 1));
}

/// Unlike std::shuffle(), this gives the same order with every standard library.
template <class Value>
std::vector<Value> shuffled(std::vector<Value> values, Random& random) {
  for (std::size_t left = values.size(); left > 1; --left) {
    std::swap(values[left - 1], values[random.below(left)]);
  }
  return values;
}

/// Deals faults from a shuffled deck, so that every kind occurs before any is repeated.
std::vector<Fault> deal(const std::vector<Fault>& kinds, Millis length, Random random) {
  std::vector<Fault> plan;
  for (Millis now{};;) {
    for (Fault fault : shuffled(kinds, random)) {
      fault.begin = now + between(min_calm, max_calm, random);
      fault.end = fault.begin + between(min_fault, max_fault, random);
      fault.choice = random.next();
      if (fault.end > length) return plan;

      now = fault.end;
      plan.push_back(fault);
    }
  }
}

}  // namespace

std::vector<Arrival> plan_arrivals(std::uint64_t seed, Millis length) {
  Random random(seed, "arrivals");
  std::vector<std::uint32_t> seats(seat_count - box_office::seats_per_section);
  std::iota(seats.begin(), seats.end(), box_office::seats_per_section);
  const Millis interval = std::max(min_seat_interval, length / std::ssize(seats));

  std::vector<Arrival> arrivals;
  std::uint64_t customer = 0;
  Millis now{};
  for (const std::uint32_t seat : shuffled(seats, random)) {
    if (now >= length) break;
    const Arrival first{now, order_of(++customer, seat)};
    arrivals.push_back(first);

    const bool clicks_twice = random.below(4) == 0;
    if (clicks_twice) arrivals.push_back(first);

    const bool has_rival = random.below(2) == 0;
    if (has_rival) arrivals.push_back({now, order_of(++customer, seat)});

    const bool has_latecomer = random.below(2) == 0;
    if (has_latecomer)
      arrivals.push_back({between(now, length, random), order_of(++customer, seat)});

    now += interval;
  }

  std::ranges::stable_sort(arrivals, {}, &Arrival::time);
  return arrivals;
}

std::vector<Fault> plan_store_faults(std::uint64_t seed, Millis length) {
  const std::vector<Fault> kinds = {
      {Harm::kill, Victims::leader, "database"},      {Harm::kill, Victims::majority, "database"},
      {Harm::kill, Victims::all, "database"},         {Harm::pause, Victims::leader, "database"},
      {Harm::partition, Victims::leader, "database"}, {Harm::partition, Victims::one, "database"},
      {Harm::cut_link, Victims::leader, "database"},  {Harm::kill, Victims::one, "store-clients"}};
  return deal(kinds, length, Random(seed, "store faults"));
}

std::vector<Fault> plan_other_faults(std::uint64_t seed, Millis length) {
  const std::vector<Fault> kinds = {
      {Harm::kill, Victims::one, "servers"},    {Harm::kill, Victims::all, "servers"},
      {Harm::pause, Victims::one, "servers"},   {Harm::kill, Victims::one, "gateways"},
      {Harm::pause, Victims::one, "gateways"},  {Harm::kill, Victims::one, "frontends"},
      {Harm::pause, Victims::one, "frontends"}, {Harm::kill, Victims::one, "balancers"},
      {Harm::kill, Victims::one, "collectors"}, {Harm::pause, Victims::one, "providers"}};
  return deal(kinds, length, Random(seed, "other faults"));
}

}  // namespace octet::service::app::night
