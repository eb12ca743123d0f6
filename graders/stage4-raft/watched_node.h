#pragma once

#include <any>
#include <functional>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "runtime/erase/any_node.h"
#include "stage4-raft/api/raft.h"

namespace octet::raft::trial {

/// What one handler of a server got, and what it did.
struct Step {
  enum class Cause : std::uint8_t { start, message, timer, input } cause;
  std::string_view bytes = {};
  NodeId from = {};  // of a message
  NodeId id = {};
  Time now = {};   // on the server's clock
  View view = {};  // after the handler
  std::span<const AnyEffect> effects = {};
};

/// A server that reports each of its steps.
class WatchedNode final : public AnyNode {
 public:
  using Effects = std::vector<AnyEffect>;

  WatchedNode(std::unique_ptr<AnyNode> node, std::function<void(const Step&)> report)
      : node_(std::move(node)), report_(std::move(report)) {}

  bool start(std::span<const Bytes> records, Environment& at, Effects& effects) override {
    return node_->start(records, at, effects) && tell({Step::Cause::start}, at, effects);
  }
  bool deliver(std::string_view bytes, NodeId from, Environment& at, Effects& effects) override {
    return node_->deliver(bytes, from, at, effects) &&
           tell({Step::Cause::message, bytes, from}, at, effects);
  }
  bool fire(std::string_view bytes, Environment& at, Effects& effects) override {
    return node_->fire(bytes, at, effects) && tell({Step::Cause::timer, bytes}, at, effects);
  }
  bool input(std::string_view bytes, Environment& at, Effects& effects) override {
    return node_->input(bytes, at, effects) && tell({Step::Cause::input, bytes}, at, effects);
  }
  std::unique_ptr<AnyNode> clone() const override { return node_->clone(); }
  Bytes state() const override { return node_->state(); }
  bool equals(const AnyNode& other) const override { return node_->equals(other); }
  std::any view() const override { return node_->view(); }
  std::string view_json() const override { return node_->view_json(); }
  Shown show(List list, std::string_view bytes) const override { return node_->show(list, bytes); }
  std::string_view class_name() const override { return node_->class_name(); }

 private:
  bool tell(Step step, const Environment& at, const Effects& effects) const {
    step.id = at.id();
    step.now = at.now();
    step.view = std::any_cast<View>(node_->view());
    step.effects = effects;
    report_(step);
    return true;
  }

  std::unique_ptr<AnyNode> node_;
  std::function<void(const Step&)> report_;
};

}  // namespace octet::raft::trial
