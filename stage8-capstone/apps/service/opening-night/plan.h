#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

/// What a seed has in store for a night: who orders which seat, and which faults strike when. All
/// times count from the moment when the doors open.
namespace octet::service::app::night {

using Millis = std::chrono::milliseconds;

struct Arrival {
  Millis time{};
  std::uint64_t order = 0;
  bool operator==(const Arrival&) const = default;
};

/// Returns the customers in the order of their arrival. About half of the seats are contested by
/// two customers at the same instant, some customers click twice, and others ask for a seat long
/// after it has been sold. Section 0 is left for people.
std::vector<Arrival> plan_arrivals(std::uint64_t seed, Millis length);

enum class Harm : std::uint8_t {
  kill,
  pause,
  partition,  // cuts a replica off from the other replicas, but not from the store's clients
  cut_link,   // cuts a replica off from just one other
};

enum class Victims : std::uint8_t {
  one,
  leader,
  majority,  // including the leader
  all,
};

struct Fault {
  Harm harm = Harm::kill;
  Victims victims = Victims::one;
  std::string tier;
  Millis begin{};
  Millis end{};
  std::uint64_t choice = 0;  // selects among the tier's servers
  bool operator==(const Fault&) const = default;
};

// Each of these returns faults that don't overlap and that end within `length`. The two sequences
// affect different tiers, so they can run at the same time.

std::vector<Fault> plan_store_faults(std::uint64_t seed, Millis length);
std::vector<Fault> plan_other_faults(std::uint64_t seed, Millis length);

}  // namespace octet::service::app::night
