#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/node.h"
#include "runtime/random.h"
#include "runtime/sim/fault.h"
#include "runtime/sim/occurrences.h"
#include "runtime/type_erasure/type_list.h"

namespace octet::sim {

/// Latency and random fault rates of the simulated network.
struct NetworkOptions {
  Duration min_latency = std::chrono::milliseconds(1);
  Duration max_latency = std::chrono::milliseconds(10);
  Probability loss = 0_percent;
  Probability duplication = 0_percent;
  Probability long_delay = 0_percent;  // chance of an extra delay of up to max_delay
  Duration max_delay = std::chrono::seconds(10);
};

struct Envelope {
  NodeId from;
  NodeId to;
  std::string_view bytes;
  TypeList types = {};  // of the sender's messages, if known

  /// Returns the content if it is a `Message`, which is an alternative of Protocol::Message.
  template <class Message>
  std::optional<Message> as() const {
    if (types.empty() || *types[static_cast<std::uint8_t>(bytes.front())] != typeid(Message))
      return std::nullopt;

    Message message;
    decode(bytes.substr(1), message);
    return message;
  }

  /// Heuristic that distinguishes most message types without decoding, based on the first byte and
  /// the approximate size.
  std::uint64_t type() const;
};
using Filter = std::function<bool(const Envelope&)>;

/// Message as reported to World::observe().
struct SentMessage : Envelope {
  std::uint64_t id = 0;
  bool is_lost = false;  // lost on sending; even if false, a later fault can prevent delivery
};
using MessageObserver = std::function<void(const SentMessage&)>;

/// Handle that keeps an observer registered.
using Observation = std::shared_ptr<const MessageObserver>;

/// Decides whether each message is lost, duplicated or delayed. Decisions are keyed by link,
/// content and the number of times that content has been sent, rather than by position in the run,
/// so that removing other faults doesn't change a message's fate.
class Network {
 public:
  struct DeliveryOutcome {
    const char* lost = nullptr;  // reason for the loss, or null
    Duration latency{};
    bool is_duplicated = false;
    Duration second_latency{};
    std::optional<std::uint64_t> flipped_bit = {};  // bit index, modulo the message size
    std::optional<NodeId> redirected = {};          // overrides the receiver
  };

  using Namer = std::function<std::string(const Envelope&)>;

  /// `name` formats a message for fault reports.
  Network(std::uint64_t seed, const NetworkOptions& options, Namer name);

  /// `lasting` contains the currently active faults.
  DeliveryOutcome decide(const Envelope& message, Duration now, const Plan& lasting);

  /// Schedules a fault to be applied when the matching message is sent.
  void script(const Fault& fault) { script_[fault.message()->key].push_back(fault); }

  /// Returns all message faults so far, whether random or scripted.
  const Plan& faults() const { return faults_; }

  /// Cuts the link in one direction, which also drops in-flight messages that arrive during the
  /// cut.
  void cut(NodeId from, NodeId to) { cuts_.emplace(from, to); }
  void heal(NodeId from, NodeId to) { cuts_.erase({from, to}); }
  bool is_cut(NodeId from, NodeId to) const { return !cuts_.empty() && cuts_.contains({from, to}); }
  const std::set<std::pair<NodeId, NodeId>>& cuts() const { return cuts_; }

  /// Add rules for future messages that match the filter. If several rules match, the newest wins.
  void drop(Filter filter) { rules_.push_back({std::move(filter), Rule::Action::lose, {}}); }
  void delay(Filter filter, Duration by) {
    rules_.push_back({std::move(filter), Rule::Action::delay, by});
  }
  void duplicate(Filter filter, Duration later) {
    rules_.push_back({std::move(filter), Rule::Action::duplicate, later});
  }
  void corrupt(Filter filter) { rules_.push_back({std::move(filter), Rule::Action::corrupt, {}}); }
  void redirect(Filter filter, NodeId to) {
    rules_.push_back({std::move(filter), Rule::Action::redirect, {}, to});
  }
  void clear_rules() { rules_.clear(); }

 private:
  struct Rule {
    Filter matches;
    enum class Action : std::uint8_t { lose, delay, duplicate, corrupt, redirect } action;
    Duration by;
    NodeId to = {};
  };

  std::uint64_t key_of(const Envelope& message);
  Duration latency(std::uint64_t key) const;
  void apply_random_faults(const Envelope& message, std::uint64_t key, Duration now,
                           DeliveryOutcome& outcome);
  void apply_link_fault(const Fault& fault, const Envelope& message, std::uint64_t key,
                        DeliveryOutcome& outcome) const;
  void apply_script(std::uint64_t key, DeliveryOutcome& outcome);
  void apply_rules(const Envelope& message, std::uint64_t key, DeliveryOutcome& outcome) const;

  NetworkOptions options_;
  Namer name_;
  Draws loss_;
  Draws latency_;
  Draws duplication_;
  Draws long_delay_;
  Occurrences occurrences_;
  std::set<std::pair<NodeId, NodeId>> cuts_;
  std::vector<Rule> rules_;
  std::map<std::uint64_t, Plan> script_;  // by key
  Plan faults_;
};

}  // namespace octet::sim
