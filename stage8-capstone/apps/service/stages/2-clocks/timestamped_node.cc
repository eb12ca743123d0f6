#include "stage8-capstone/apps/service/stages/2-clocks/timestamped_node.h"

#include <utility>

#include "runtime/codec/bytes.h"

namespace octet::service::app {
namespace {

struct TimestampedMessage {
  Timestamp timestamp;
  Bytes message;
};

class TimestampedNode final : public AnyNode {
 public:
  using Effects = std::vector<AnyEffect>;

  TimestampedNode(std::unique_ptr<AnyNode> node, OrderLog& log)
      : node_(std::move(node)), log_(log) {}

  bool start(std::span<const Bytes> records, Environment& environment, Effects& effects) override {
    return stamp_sends(effects, [&] { return node_->start(records, environment, effects); });
  }

  bool deliver(std::string_view bytes, NodeId from, Environment& environment,
               Effects& effects) override {
    TimestampedMessage received;
    if (!codec::try_decode(bytes, received)) return false;
    log_.observe(received.timestamp);

    return stamp_sends(
        effects, [&] { return node_->deliver(received.message, from, environment, effects); });
  }

  bool fire(std::string_view timer, Environment& environment, Effects& effects) override {
    return stamp_sends(effects, [&] { return node_->fire(timer, environment, effects); });
  }

  bool input(std::string_view input, Environment& environment, Effects& effects) override {
    return stamp_sends(effects, [&] { return node_->input(input, environment, effects); });
  }

  std::unique_ptr<AnyNode> clone() const override { return with_timestamps(node_->clone(), log_); }
  Bytes state() const override { return node_->state(); }
  bool equals(const AnyNode& other) const override { return state() == other.state(); }
  std::any view() const override { return node_->view(); }
  std::string view_json() const override { return node_->view_json(); }
  Shown show(List list, std::string_view bytes) const override { return node_->show(list, bytes); }
  std::string_view class_name() const override { return node_->class_name(); }

 private:
  /// Runs a handler, and adds the timestamp to the messages that it has appended to `effects`.
  template <class Handler>
  bool stamp_sends(Effects& effects, Handler handler) {
    const std::size_t first = effects.size();
    if (!handler()) return false;

    for (AnyEffect& effect : std::span(effects).subspan(first)) {
      if (effect.kind != AnyEffect::Kind::send) continue;
      effect.bytes = encode(TimestampedMessage{log_.latest(), std::move(effect.bytes)});
    }
    return true;
  }

  std::unique_ptr<AnyNode> node_;
  OrderLog& log_;
};

}  // namespace

std::unique_ptr<AnyNode> with_timestamps(std::unique_ptr<AnyNode> node, OrderLog& log) {
  return std::make_unique<TimestampedNode>(std::move(node), log);
}

}  // namespace octet::service::app
