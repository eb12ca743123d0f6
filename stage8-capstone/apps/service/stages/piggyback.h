#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "runtime/codec/bytes.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::service::app {

/// Wraps a node so that each of its messages also carries a `Payload`. The node itself sees only
/// its own messages, but all of its peers have to be wrapped in the same way.
template <class Payload>
class PiggybackNode final : public AnyNode {
 public:
  using Effects = std::vector<AnyEffect>;
  using Attach = std::function<Payload(NodeId to)>;
  using Receive = std::function<void(const Payload&)>;

  /// We call `attach` for each outgoing message, and `receive` before the node handles a message.
  PiggybackNode(std::unique_ptr<AnyNode> node, Attach attach, Receive receive)
      : node_(std::move(node)), attach_(std::move(attach)), receive_(std::move(receive)) {}

  bool start(std::span<const Bytes> records, Environment& environment, Effects& effects) override {
    return wrap_sends(effects, [&] { return node_->start(records, environment, effects); });
  }

  bool deliver(std::string_view bytes, NodeId from, Environment& environment,
               Effects& effects) override {
    Envelope received;
    if (!codec::try_decode(bytes, received)) return false;
    receive_(received.payload);

    return wrap_sends(effects,
                      [&] { return node_->deliver(received.message, from, environment, effects); });
  }

  bool fire(std::string_view timer, Environment& environment, Effects& effects) override {
    return wrap_sends(effects, [&] { return node_->fire(timer, environment, effects); });
  }

  bool input(std::string_view input, Environment& environment, Effects& effects) override {
    return wrap_sends(effects, [&] { return node_->input(input, environment, effects); });
  }

  std::unique_ptr<AnyNode> clone() const override {
    return std::make_unique<PiggybackNode>(node_->clone(), attach_, receive_);
  }
  Bytes state() const override { return node_->state(); }
  bool equals(const AnyNode& other) const override { return state() == other.state(); }
  std::any view() const override { return node_->view(); }
  std::string view_json() const override { return node_->view_json(); }
  Shown show(List list, std::string_view bytes) const override { return node_->show(list, bytes); }
  std::string_view class_name() const override { return node_->class_name(); }

 private:
  struct Envelope {
    Payload payload;
    Bytes message;
  };

  /// Runs a handler, and adds a payload to the messages that it has appended to `effects`.
  template <class Handler>
  bool wrap_sends(Effects& effects, Handler handler) {
    const std::size_t first = effects.size();
    if (!handler()) return false;

    for (AnyEffect& effect : std::span(effects).subspan(first)) {
      if (effect.kind != AnyEffect::Kind::send) continue;
      effect.bytes = encode(Envelope{attach_(effect.to), std::move(effect.bytes)});
    }
    return true;
  }

  std::unique_ptr<AnyNode> node_;
  Attach attach_;
  Receive receive_;
};

}  // namespace octet::service::app
