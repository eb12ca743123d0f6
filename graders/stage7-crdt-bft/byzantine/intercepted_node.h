#pragma once

#include <functional>
#include <utility>

#include "graders/harness/world/node_wrapper.h"

namespace octet::byzantine {

/// One event that a node has handled, with the resulting effects.
struct Handled {
  NodeId at;
  std::vector<AnyEffect>& effects;
  NodeId from = {};
  std::string_view message = {};  // empty unless the event was a message
  bool is_tick = false;           // the node has started, or InterceptedNode::tick has fired
};

/// Wrapper that allows a test to inspect and modify a node's effects after each handler.
class InterceptedNode final : public grading::NodeWrapper {
 public:
  using Interceptor = std::function<void(const Handled&)>;

  /// Timer reserved for the interceptor, which the node never sees.
  static constexpr const char* tick = "ForgeryTimeout";

  InterceptedNode(std::unique_ptr<AnyNode> node, Interceptor interceptor)
      : NodeWrapper(std::move(node)), interceptor_(std::move(interceptor)) {}

  bool start(std::span<const Bytes> records, Environment& host, Effects& effects) override {
    return node_->start(records, host, effects) &&
           intercept({.at = host.id(), .effects = effects, .is_tick = true});
  }

  bool deliver(std::string_view bytes, NodeId from, Environment& host, Effects& effects) override {
    return node_->deliver(bytes, from, host, effects) &&
           intercept({.at = host.id(), .effects = effects, .from = from, .message = bytes});
  }

  bool fire(std::string_view timer, Environment& host, Effects& effects) override {
    if (timer == tick) return intercept({.at = host.id(), .effects = effects, .is_tick = true});
    return node_->fire(timer, host, effects) && intercept({host.id(), effects});
  }

  bool input(std::string_view input, Environment& host, Effects& effects) override {
    return node_->input(input, host, effects) && intercept({host.id(), effects});
  }

  Shown show(List list, std::string_view bytes) const override try {
    return bytes == tick ? Shown{tick, "{}"} : node_->show(list, bytes);
  } catch (const DecodeError&) {
    return {"undecodable bytes", ""};
  }

 private:
  bool intercept(const Handled& handled) {
    interceptor_(handled);
    return true;
  }

  Interceptor interceptor_;
};

}  // namespace octet::byzantine
