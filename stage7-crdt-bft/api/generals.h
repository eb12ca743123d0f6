#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "runtime/operators.h"

/// Part 7e: generals agree on one order, although some of them are traitors (Lamport, Shostak and
/// Pease 1982). The numbers in brackets are the rules of lesson 7e.
///
/// The first general is the commander, and the others are its lieutenants:
///
///     General(const Config& config, GeneralId id);
///     std::vector<Message> command(Order order);  // called on the commander
///
///     // Called on a lieutenant with one round's messages. Returns what to send in the next round.
///     std::vector<Message> receive(const std::vector<Message>& messages);
///     Order decide() const;
///
/// There are `max_traitors + 1` rounds. In the first one, only the commander sends messages. At the
/// end of each round we call receive() on every lieutenant, even with no messages, and after the
/// last round we call decide().
namespace octet::generals {

using operators::operator==, operators::operator<<;

using GeneralId = std::uint32_t;

struct Config {
  std::vector<GeneralId> generals = {};  // the commander first
  std::size_t max_traitors = 0;          // fewer than a third of the generals
};

enum class Order : std::uint8_t { retreat, attack };

/// Order relayed along a path. For example, "5 tells 7: 2 says that 1 says attack" has the
/// path 1, 2, 5.
struct Message {
  GeneralId to = 0;
  /// Generals who have relayed the order, from the commander to the sender. The network knows the
  /// true sender and drops any message whose path is impossible or a duplicate.
  std::vector<GeneralId> path = {};
  Order order = Order::retreat;
};

}  // namespace octet::generals
