#include "runtime/durable/durable.h"

#include <map>
#include <utility>

#include "runtime/durable/links.h"
#include "runtime/durable/logged_event.h"

namespace octet {
namespace {

using durable::Links;
using durable::LoggedEvent;
using durable::Packet;
using durable::ReplayEnvironment;
using Kind = LoggedEvent::Kind;

constexpr Duration resend_after = std::chrono::milliseconds(200);
constexpr std::size_t max_retransmissions = 64;

/// Prefix that distinguishes the inner node's timers from ours.
constexpr char inner_timer = 'i';
const Bytes resend_due = "resend";

class Durable final : public AnyNode {
 public:
  explicit Durable(std::unique_ptr<AnyNode> inner) : inner_(std::move(inner)) {}
  Durable(const Durable& other)
      : AnyNode(),
        inner_(other.inner_->clone()),
        links_(other.links_),
        timers_(other.timers_),
        now_ns_(other.now_ns_),
        is_resend_set_(other.is_resend_set_) {}
  Durable& operator=(const Durable&) = delete;

  std::unique_ptr<AnyNode> clone() const override { return std::make_unique<Durable>(*this); }

  bool start(std::span<const Bytes> records, Environment& world,
             std::vector<AnyEffect>& effects) override {
    if (records.empty()) return handle({.kind = Kind::start}, world, effects);

    std::vector<AnyEffect> emitted;
    for (const Bytes& record : records) {
      if (!replay(record, world.id(), emitted)) return false;
    }

    effects.insert(effects.end(), emitted.begin(), emitted.end());
    for (const auto& [timer, span] : timers_) set_timer(timer, span, effects);
    retransmit(effects);
    return true;
  }

  bool deliver(std::string_view message, NodeId from, Environment& world,
               std::vector<AnyEffect>& effects) override {
    Packet packet;
    if (!codec::try_decode(message, packet)) return false;

    if (links_.is_next(from, packet)) {
      handle({.kind = Kind::deliver, .from = from, .bytes = Bytes(message)}, world, effects);
    } else {
      links_.receive(from, packet);  // not logged: losing an acknowledgment is harmless
    }
    if (packet.number > 0) send(from, links_.acknowledgement(from), effects);
    return true;
  }

  bool fire(std::string_view timer, Environment& world, std::vector<AnyEffect>& effects) override {
    if (timer == resend_due) {
      is_resend_set_ = false;
      retransmit(effects);
      return true;
    }
    if (!timer.starts_with(inner_timer)) return false;
    return handle({.kind = Kind::fire, .bytes = Bytes(timer.substr(1))}, world, effects);
  }

  bool input(std::string_view input, Environment& world, std::vector<AnyEffect>& effects) override {
    return handle({.kind = Kind::input, .bytes = Bytes(input)}, world, effects);
  }

  Bytes state() const override {
    return encode(inner_->state()) + encode(links_) + encode(timers_) + encode(now_ns_) +
           encode(is_resend_set_);
  }
  bool equals(const AnyNode& other) const override {
    const auto* same = dynamic_cast<const Durable*>(&other);
    return same != nullptr && inner_->equals(*same->inner_) && state() == same->state();
  }

  std::any view() const override { return inner_->view(); }
  std::string view_json() const override { return inner_->view_json(); }
  std::string members_json() const override { return inner_->members_json(); }
  std::string_view class_name() const override { return inner_->class_name(); }

  std::vector<std::string> message_types() const override { return inner_->message_types(); }

  /// Our records contain the inner node's events.
  codec::Layouts layouts(List list) const override {
    if (list != List::record) return inner_->layouts(list);

    codec::Layouts events;
    for (const List kind : {List::message, List::timer, List::input}) {
      codec::embed(events, inner_->layouts(kind));
    }
    return events;
  }

  Shown show(List list, std::string_view bytes) const override {
    if (list == List::message) {
      Packet packet;
      decode(bytes, packet);
      if (packet.number > 0) return inner_->show(list, packet.content);
      return {.name = "Received", .json = "{\"upto\":" + std::to_string(packet.received) + "}"};
    }
    if (list == List::timer) {
      if (bytes == resend_due) return {.name = "ResendTimeout", .json = "{}"};
      return inner_->show(list, bytes.substr(1));
    }
    if (list == List::record) {
      LoggedEvent event;
      decode(bytes, event);
      return {.name = "LoggedEvent", .json = "{}"};
    }
    return inner_->show(list, bytes);
  }

 private:
  struct TimerRange {
    std::int64_t min_ns = 0;
    std::int64_t max_ns = 0;
  };

  /// Dispatches an event to the inner node and logs it ahead of the resulting effects. Returns
  /// false if the inner node cannot decode the event.
  bool handle(LoggedEvent event, Environment& world, std::vector<AnyEffect>& effects) {
    ReplayEnvironment environment(world, event, now_ns_);
    std::vector<AnyEffect> inner_effects;
    if (!dispatch(event, environment, inner_effects)) return false;

    effects.push_back({.kind = AnyEffect::Kind::persist, .bytes = encode(event)});
    for (AnyEffect& effect : inner_effects) perform(effect, &effects);
    set_resend(effects);
    return true;
  }

  bool replay(const Bytes& record, NodeId id, std::vector<AnyEffect>& emitted) {
    try {
      LoggedEvent event;
      decode(record, event);
      ReplayEnvironment environment(id, event);
      std::vector<AnyEffect> inner_effects;
      if (!dispatch(event, environment, inner_effects)) return false;

      for (AnyEffect& effect : inner_effects) {
        perform(effect, nullptr);
        if (effect.kind == AnyEffect::Kind::emit) emitted.push_back(std::move(effect));
      }
      return true;
    } catch (const DecodeError&) {
      return false;
    }
  }

  bool dispatch(const LoggedEvent& event, Environment& world,
                std::vector<AnyEffect>& inner_effects) {
    now_ns_ = event.now_ns;
    switch (event.kind) {
      case Kind::start:
        return inner_->start({}, world, inner_effects);
      case Kind::deliver:
        return deliver_inside(event, world, inner_effects);
      case Kind::fire:
        timers_.erase(event.bytes);
        return inner_->fire(event.bytes, world, inner_effects);
      case Kind::input:
        return inner_->input(event.bytes, world, inner_effects);
    }
    return false;
  }

  /// If the inner node can't decode the message, we drop it but still consume the sequence number.
  bool deliver_inside(const LoggedEvent& event, Environment& world,
                      std::vector<AnyEffect>& inner_effects) {
    Packet packet;
    decode(event.bytes, packet);
    links_.receive(event.from, packet);
    inner_->deliver(packet.content, event.from, world, inner_effects);
    return true;
  }

  /// During replay, `effects` is null and we just update the link and timer state.
  void perform(const AnyEffect& effect, std::vector<AnyEffect>* effects) {
    switch (effect.kind) {
      case AnyEffect::Kind::send: {
        const Packet packet = links_.send(effect.to, effect.bytes);
        if (effects != nullptr) send(effect.to, packet, *effects);
        return;
      }

      case AnyEffect::Kind::set_timer: {
        const TimerRange span{effect.min.count(), effect.max.count()};
        timers_[effect.bytes] = span;
        if (effects != nullptr) set_timer(effect.bytes, span, *effects);
        return;
      }

      case AnyEffect::Kind::cancel_timer:
        timers_.erase(effect.bytes);
        if (effects != nullptr) {
          effects->push_back({.kind = effect.kind, .bytes = inner_timer + effect.bytes});
        }
        return;

      case AnyEffect::Kind::persist:
      case AnyEffect::Kind::compact:
        return;  // ignore the inner node's writes, since replaying our event log restores its state

      case AnyEffect::Kind::emit:
        if (effects != nullptr) effects->push_back(effect);
    }
  }

  void retransmit(std::vector<AnyEffect>& effects) {
    for (const Links::Retransmission& each : links_.unacknowledged(max_retransmissions)) {
      send(each.to, each.packet, effects);
    }
    set_resend(effects);
  }

  static void send(NodeId to, const Packet& packet, std::vector<AnyEffect>& effects) {
    effects.push_back({.kind = AnyEffect::Kind::send, .to = to, .bytes = encode(packet)});
  }

  static void set_timer(const Bytes& timer, const TimerRange& span,
                        std::vector<AnyEffect>& effects) {
    effects.push_back({.kind = AnyEffect::Kind::set_timer,
                       .min = Duration(span.min_ns),
                       .max = Duration(span.max_ns),
                       .bytes = inner_timer + timer});
  }

  void set_resend(std::vector<AnyEffect>& effects) {
    if (is_resend_set_ || links_.is_all_acknowledged()) return;
    is_resend_set_ = true;
    effects.push_back({.kind = AnyEffect::Kind::set_timer,
                       .min = resend_after,
                       .max = 2 * resend_after,
                       .bytes = resend_due});
  }

  std::unique_ptr<AnyNode> inner_;
  Links links_;
  std::map<Bytes, TimerRange> timers_;  // set by the inner node
  std::int64_t now_ns_ = 0;             // time of the last event
  bool is_resend_set_ = false;
};

}  // namespace

std::unique_ptr<AnyNode> make_durable(std::unique_ptr<AnyNode> inner) {
  return std::make_unique<Durable>(std::move(inner));
}

}  // namespace octet
