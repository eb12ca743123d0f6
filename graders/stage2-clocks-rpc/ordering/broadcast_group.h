#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "runtime/sim/world.h"
#include "runtime/violation.h"

namespace octet::grading {

/// Runs a broadcast group and checks every delivery. Each message has to come from the claimed
/// sender, be delivered only once, and follow all messages that the sender had previously sent or
/// delivered. With `is_total_order`, all members also have to deliver in the same order.
class BroadcastGroup {
 public:
  struct Delivery {
    NodeId from;
    std::string text;
  };

  /// Type-erased description of the broadcast protocol under test.
  struct Kind {
    std::function<std::unique_ptr<AnyNode>(const std::vector<NodeId>& members)> make;
    std::function<Bytes(const std::string& text)> input;
    std::function<Delivery(const Bytes& output)> output;
    bool is_total_order = false;
  };

  /// Builds the Kind for nodes created by `make`. Input and Output must be variants with a single
  /// alternative.
  template <class Input, class Output, class Make>
  static Kind kind_of(Make make, bool is_total_order) {
    const auto input = [](const std::string& text) {
      return encode(Input(std::variant_alternative_t<0, Input>{text}));
    };
    const auto output = [](const Bytes& bytes) {
      Output delivered;
      decode(bytes, delivered);
      return Delivery{std::get<0>(delivered).from, std::get<0>(delivered).text};
    };
    return {[make](const std::vector<NodeId>& members) { return make({members}); }, input, output,
            is_total_order};
  }

  BroadcastGroup(sim::World& world, const std::vector<NodeId>& members, const Kind& kind);
  BroadcastGroup(const BroadcastGroup&) = delete;
  BroadcastGroup& operator=(const BroadcastGroup&) = delete;

  void broadcast(NodeId who, const std::string& text);

  /// Broadcasts with a separate delay for each recipient, then heals the network. For causal
  /// broadcast, also checks that each recipient delivers the message once it has arrived and its
  /// dependencies have been delivered.
  void broadcast_late(NodeId who, const std::string& text,
                      const std::function<Duration(NodeId to)>& delay);

  /// Registers a callback for every delivery, which is allowed to broadcast.
  void on_delivery(std::function<void(NodeId at, const Delivery&)> listener);

  const std::vector<NodeId>& members() const { return members_; }
  std::size_t broadcast_count() const { return messages_.size(); }
  std::size_t delivered(NodeId at) const { return delivered_.at(at).size(); }
  bool has_delivered(NodeId at, const std::string& text) const;

  /// Fails the run unless every member has delivered every broadcast.
  void expect_all_delivered();

  /// Returns the length of the longest causal chain of broadcasts.
  std::size_t longest_chain() const;

 private:
  struct Message {
    NodeId from;
    std::string text;
    std::size_t past = 0;   // size of the sender's causal_past_ when this was sent
    std::size_t chain = 1;  // length of the longest causal chain ending here
  };

  /// A position in the order of deliveries, and the member that was the first to fill it.
  struct Place {
    std::size_t text = 0;
    NodeId filled_by;
  };

  Citation rule(const Citation& of_total_order, const Citation& of_causal) const {
    return kind_.is_total_order ? of_total_order : of_causal;
  }
  void expect_no_waiting(NodeId at, std::size_t arrived);
  void deliver(NodeId at, const Delivery& delivery);
  std::optional<std::size_t> next_undelivered(NodeId at, const Delivery& delivery) const;
  Violation check_delivery(NodeId at, const Delivery& delivery) const;
  Violation check_order(NodeId at, std::size_t text) const;
  static Description name_of(const Message& message, const Message& other);

  sim::World& world_;
  std::vector<NodeId> members_;
  Kind kind_;
  std::function<void(NodeId, const Delivery&)> listener_;
  std::vector<Message> messages_;
  std::map<std::string, std::vector<std::size_t>> index_;  // positions in messages_, by text
  std::map<NodeId, std::vector<std::size_t>> arrived_;
  /// For each member, the messages that it has sent or delivered, in order.
  std::map<NodeId, std::vector<std::size_t>> causal_past_;
  /// For each member, the messages that it has delivered, and the step of each delivery.
  std::map<NodeId, std::map<std::size_t, std::uint64_t>> delivered_;
  std::vector<Place> order_;  // longest delivery sequence so far
  Violation violation_;
};

/// Runs a random conversation, with immediate replies and many identical payloads, while the
/// nemesis delays and duplicates messages and pauses members. Once the faults stop, every broadcast
/// has to be delivered `within` the given time.
void converse_with_faults(sim::World& world, const BroadcastGroup::Kind& kind, Duration within);

/// Draws the number, size and contents of the texts, while messages are delayed and duplicated.
void broadcast_drawn_texts(sim::World& world, const BroadcastGroup::Kind& kind);

/// Like broadcast_drawn_texts(), with few texts that can be very long.
void broadcast_long_texts(sim::World& world, const BroadcastGroup::Kind& kind);

/// Delays a member's first broadcast behind more than a thousand later ones and checks that all are
/// delivered.
void overtake_by_many(sim::World& world, const BroadcastGroup::Kind& kind);

/// A network without jitter, which delivers the messages on each link in the order of sending.
inline const sim::WorldOptions fifo_links = {
    .network = {.min_latency = std::chrono::milliseconds(10),
                .max_latency = std::chrono::milliseconds(10)}};

/// Gives each link its own random but constant delay, which keeps FIFO links that way.
void vary_link_delays(sim::World& world, const std::vector<NodeId>& members);

/// Returns `size` IDs that are deliberately noncontiguous and unsorted.
std::vector<NodeId> members_of_size(std::size_t size);

}  // namespace octet::grading
