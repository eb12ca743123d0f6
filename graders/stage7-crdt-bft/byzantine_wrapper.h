#pragma once

#include <algorithm>
#include <any>
#include <deque>
#include <map>
#include <memory>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/random.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::byzantine {

/// A Byzantine node that has a correct node inside, and understands none of its messages. The node
/// may take itself for another one, but all others know from whom its messages come. Three inputs
/// make it worse.
class ByzantineWrapper final : public AnyNode {
  using Effects = std::vector<AnyEffect>;

 public:
  /// It sends damaged copies ahead of its next messages. All receivers get the same ones.
  static constexpr const char* corrupt = "DamageMessages";
  /// The same, with a copy for each of the first bytes. A view usually stands there, and chance
  /// seldom hits it in a long message.
  static constexpr const char* corrupt_headers = "DamageHeads";
  /// It stops working, and forever repeats the latest messages that it has sent or received.
  static constexpr const char* replay = "RepeatMessages";

  struct Behaviour {
    NodeId claimed = {};        // the id that the node believes to have
    std::uint64_t pattern = 0;  // chooses the bits. If it is odd, only damaged copies are sent.
    std::vector<NodeId> receivers = {};  // of repeated messages
    Duration replay_interval = {};
  };

  ByzantineWrapper(std::unique_ptr<AnyNode> node, Behaviour behaviour)
      : node_(std::move(node)), behaviour_(std::move(behaviour)) {}

  std::unique_ptr<AnyNode> clone() const override {
    return std::make_unique<ByzantineWrapper>(node_->clone(), behaviour_);
  }
  bool start(std::span<const Bytes> records, Environment& real, Effects& effects) override {
    return run_handler(real, effects,
                       [&](auto& fake) { return node_->start(records, fake, effects); });
  }
  bool deliver(std::string_view bytes, NodeId from, Environment& real, Effects& effects) override {
    if (!is_replaying_) record(Bytes(bytes));
    return run_handler(real, effects,
                       [&](auto& fake) { return node_->deliver(bytes, from, fake, effects); });
  }
  bool fire(std::string_view timer, Environment& real, Effects& effects) override {
    if (timer == replay) return replay_all(effects);
    return run_handler(real, effects,
                       [&](auto& fake) { return node_->fire(timer, fake, effects); });
  }
  bool input(std::string_view input, Environment& real, Effects& effects) override {
    if (input == replay) return replay_all(effects);
    if (input == corrupt || input == corrupt_headers) {
      corrupts_headers_ = input == corrupt_headers;
      to_corrupt_ = max_corrupted;
      return true;
    }
    return run_handler(real, effects,
                       [&](auto& fake) { return node_->input(input, fake, effects); });
  }
  Bytes state() const override { return node_->state(); }
  bool equals(const AnyNode& other) const override { return node_->equals(other); }
  std::any view() const override { return node_->view(); }
  std::string view_json() const override { return node_->view_json(); }
  std::string_view class_name() const override { return node_->class_name(); }
  Shown show(List list, std::string_view bytes) const override {
    if (bytes == corrupt || bytes == corrupt_headers || bytes == replay) {
      return {Bytes(bytes), "{}"};
    }
    try {
      return node_->show(list, bytes);
    } catch (const DecodeError&) {
      return {"undecodable bytes", ""};
    }
  }

 private:
  static constexpr std::size_t max_recorded = 16;
  static constexpr std::size_t max_corrupted = 8;  // different messages
  static constexpr std::size_t copy_count = 32;

  struct SpoofedEnvironment final : Environment {
    SpoofedEnvironment(Environment& environment, NodeId id) : real(environment), claimed(id) {}
    NodeId id() const override { return claimed; }
    Time now() const override { return real.now(); }
    WallTime wall_clock() const override { return real.wall_clock(); }
    std::uint64_t choose(std::uint64_t options) override { return real.choose(options); }
    Environment& real;
    NodeId claimed;
  };

  void record(const Bytes& message) {
    if (std::ranges::count(recorded_, message) == 0) recorded_.push_back(message);
    if (recorded_.size() > max_recorded) recorded_.pop_front();
  }

  bool replay_all(Effects& effects) {
    is_replaying_ = true;
    for (const Bytes& message : recorded_) {
      for (const NodeId to : behaviour_.receivers) {
        effects.push_back({.kind = AnyEffect::Kind::send, .to = to, .bytes = message});
      }
    }
    const Duration interval = behaviour_.replay_interval;
    effects.push_back(
        {.kind = AnyEffect::Kind::set_timer, .min = interval, .max = interval, .bytes = replay});
    return true;
  }

  /// Runs a handler of the node, and tampers with its messages.
  template <class Handler>
  bool run_handler(Environment& real, Effects& effects, const Handler& handler) {
    if (is_replaying_) return true;
    SpoofedEnvironment fake(real, behaviour_.claimed);
    if (!handler(fake)) return false;
    for (AnyEffect& effect : std::exchange(effects, {})) {
      if (effect.kind == AnyEffect::Kind::send && effect.to != real.id()) {
        record(effect.bytes);
        const std::vector<Bytes>& copies = corrupted(effect.bytes);
        for (const Bytes& copy : copies) {
          effects.push_back({.kind = effect.kind, .to = effect.to, .bytes = copy});
        }
        if (!copies.empty() && behaviour_.pattern % 2 == 1) continue;
      }
      effects.push_back(std::move(effect));
    }
    return true;
  }

  /// Each copy differs in one bit. Messages of one size are probably of one kind, so two of them
  /// are enough.
  const std::vector<Bytes>& corrupted(const Bytes& message) {
    if (message == original_) return copies_;
    original_ = message;
    copies_.clear();
    if (to_corrupt_ == 0 || message.empty() || ++sizes_[message.size()] > 2) return copies_;
    Random random(behaviour_.pattern * max_corrupted + --to_corrupt_, "damage");
    while (copies_.size() < copy_count) {
      const std::size_t index =
          corrupts_headers_ ? copies_.size() % message.size() : random.below(message.size());
      char& byte = copies_.emplace_back(message)[index];
      byte = static_cast<char>(byte ^ 1 << random.below(3));
    }
    return copies_;
  }

  std::unique_ptr<AnyNode> node_;
  Behaviour behaviour_;
  bool is_replaying_ = false;
  bool corrupts_headers_ = false;
  std::deque<Bytes> recorded_;
  std::size_t to_corrupt_ = 0;
  std::map<std::size_t, int> sizes_;  // how many messages have had this size
  Bytes original_;                    // the latest message
  std::vector<Bytes> copies_;
};

}  // namespace octet::byzantine
