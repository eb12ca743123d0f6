#include "graders/stage2-clocks-rpc/ordering/model.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "graders/harness/world/about.h"
#include "graders/harness/world/models.h"
#include "graders/harness/world/sandbox_inputs.h"
#include "graders/stage2-clocks-rpc/ordering/broadcast_model.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::total_order::grader {
namespace {

Violation check_one_order(const model_checker::Snapshot& at) {
  for (const NodeId one : at.nodes()) {
    for (const NodeId other : at.nodes()) {
      const auto& ones = at.outputs<Output>(one);
      const auto& others = at.outputs<Output>(other);
      const auto [left, right] = std::ranges::mismatch(ones, others);
      if (left == ones.end() || right == others.end()) continue;
      return describe(
                 "all members must deliver in one order, but member {} delivers {} where member {} "
                 "delivers {}",
                 one, quote(std::get<Delivered>(*left).text), other,
                 quote(std::get<Delivered>(*right).text)) +
             cite("2d.1");
    }
  }
  return {};
}

const std::vector<NodeId> model_members = {1, 2, 3};

model_checker::Model multicasts(const std::vector<std::pair<NodeId, std::string>>& texts) {
  return grading::broadcast_model<Input, Output>(model_members, make_total_order, texts,
                                                 cite("2d.2"))
      .invariant("one order", check_one_order);
}

/// The first member multicasts "a1", "a2" and so on, and the second "b1".
model_checker::Model endless_multicasts() {
  std::vector<std::pair<NodeId, std::string>> texts;
  char letter = 'a';
  for (const NodeId id : model_members) {
    for (std::uint64_t number = 1; number <= grading::sandbox_inputs; ++number)
      texts.emplace_back(id, letter + std::to_string(number));
    ++letter;
  }
  return multicasts(texts);
}

const grading::NamedModel order_sandbox(
    "2d", "sandbox",
    "Three members multicast texts, and deliver them in one order. The protocol assumes that no "
    "message is ever lost, so what stops working if one is?",
    endless_multicasts);

const grading::NamedModel spreadsheet(
    "2d", "order",
    "Three members multicast edits of a spreadsheet. Let an acknowledgment overtake a text, and "
    "duplicate a message.",
    [] { return multicasts({{1, "add 50"}, {2, "double"}, {3, "negate"}}); });

}  // namespace
}  // namespace octet::total_order::grader

namespace octet::mutual_exclusion::grader {
namespace {

using model_checker::Snapshot;
using AnyEffects = std::vector<AnyEffect>;

/// Combines a process with an application that acquires the lock `times` times. Representing the
/// application's next step as a timer allows the model checker to interleave it with all other
/// events.
class LockModel final : public AnyNode {
 public:
  struct View {
    std::uint32_t entered = 0;
    bool waits = false;
    bool is_inside = false;
    bool entered_unasked = false;
    bool uses_timers = false;  // if so, it might make progress without messages
    bool operator==(const View&) const = default;
  };

  LockModel(std::unique_ptr<AnyNode> process, std::uint32_t times, View view)
      : process_(std::move(process)), times_(times), view_(view) {}

  std::unique_ptr<AnyNode> clone() const override {
    return std::make_unique<LockModel>(process_->clone(), times_, view_);
  }

  bool start(std::span<const Bytes> records, Environment& world, AnyEffects& effects) override {
    const bool handled = observe(process_->start(records, world, effects), effects);
    if (handled) effects.push_back(timer_effect(request_timer));
    return handled;
  }
  bool deliver(std::string_view message, NodeId from, Environment& world,
               AnyEffects& effects) override {
    return observe(process_->deliver(message, from, world, effects), effects);
  }
  bool fire(std::string_view timer, Environment& world, AnyEffects& effects) override {
    if (timer == request_timer) return request(world, effects);
    if (timer == release_timer) return release(world, effects);
    return observe(process_->fire(timer, world, effects), effects);
  }
  bool input(std::string_view bytes, Environment& world, AnyEffects& effects) override {
    return observe(process_->input(bytes, world, effects), effects);
  }

  Bytes state() const override { return process_->state() + encode(view_); }
  bool equals(const AnyNode& other) const override {
    const auto* same = dynamic_cast<const LockModel*>(&other);
    return same != nullptr && view_ == same->view_ && process_->equals(*same->process_);
  }
  std::any view() const override { return view_; }
  std::string view_json() const override { return process_->view_json(); }
  std::string members_json() const override { return process_->members_json(); }
  std::string_view class_name() const override { return process_->class_name(); }
  Shown show(List list, std::string_view bytes) const override {
    if (bytes == request_timer) return {"ApplicationRequests", "{}"};
    if (bytes == release_timer) return {"ApplicationReleases", "{}"};
    return process_->show(list, bytes);
  }

 private:
  // These IDs can't collide with the solution's timers. An encoded timer starts with its variant
  // index, so a leading 0xff would require 256 timer types.
  static constexpr std::string_view request_timer = "\xff requests";
  static constexpr std::string_view release_timer = "\xff releases";

  static AnyEffect timer_effect(std::string_view what) {
    return {.kind = AnyEffect::Kind::set_timer, .bytes = Bytes(what)};
  }

  /// Hands the outputs of a handler to the application, and returns the handler's result.
  bool observe(bool handled, AnyEffects& effects) {
    view_.uses_timers |=
        std::ranges::contains(effects, AnyEffect::Kind::set_timer, &AnyEffect::kind);
    const auto entries = std::ranges::count(effects, AnyEffect::Kind::emit, &AnyEffect::kind);
    if (entries == 0) return handled;

    view_.entered_unasked |= !view_.waits || entries > 1;
    view_.waits = false;
    view_.is_inside = true;
    ++view_.entered;
    effects.push_back(timer_effect(release_timer));
    return handled;
  }

  bool request(Environment& world, AnyEffects& effects) {
    view_.waits = true;
    return input(encode(Input(Request{})), world, effects);
  }

  bool release(Environment& world, AnyEffects& effects) {
    view_.is_inside = false;
    const bool handled = input(encode(Input(Release{})), world, effects);
    if (view_.entered < times_) effects.push_back(timer_effect(request_timer));
    return handled;
  }

  std::unique_ptr<AnyNode> process_;
  std::uint32_t times_;
  View view_;
};

Violation check_exclusion(const Snapshot& at) {
  std::vector<NodeId> inside;
  for (const NodeId id : at.nodes()) {
    const LockModel::View& view = *at.view<LockModel::View>(id);
    if (view.entered_unasked) {
      return grading::about({id}) +
             "only a process with a request may enter, but one entered without it" + cite("2d.5");
    }
    if (view.is_inside) inside.push_back(id);
  }
  if (inside.size() <= 1) return {};
  return grading::about(inside) +
         fmt::format("at most one process may be inside, but {} are", inside.size()) + cite("2d.5");
}

/// With no message in flight and no process inside, a waiting process would wait forever.
Violation check_deadlock(const Snapshot& at) {
  std::vector<NodeId> waiting;
  for (const NodeId id : at.nodes()) {
    const LockModel::View& view = *at.view<LockModel::View>(id);
    if (view.is_inside || view.uses_timers) return "";
    if (view.waits) waiting.push_back(id);
  }
  if (waiting.empty() || !at.messages().empty()) return {};
  return grading::about(waiting) +
         "a process must not wait forever, but none is inside and no message is in flight" +
         cite("2d.7");
}

/// Interactive model, which checks only rule 2d.5 because the player can block progress by dropping
/// messages.
model_checker::Model shared_printer() {
  model_checker::Model model = lock_model({1, 2, 3}, /*times=*/2);
  model.max_duplicates = 1;
  model.invariants.clear();
  return model.invariant("one at a time", check_exclusion);
}

const grading::NamedModel printer(
    "2d", "lock",
    "Three members share a lock, and two timers stand for the steps of each application. Let two "
    "members request at once, and deliver their messages in the wrong order.",
    shared_printer);

}  // namespace

model_checker::Model lock_model(const std::vector<NodeId>& members, std::uint32_t times) {
  model_checker::Model model{.nodes = members};
  model.make = [members, times](NodeId id) {
    return std::make_unique<LockModel>(make_mutual_exclusion({members}),
                                       id == members.front() ? times : 1, LockModel::View{});
  };

  model.invariant("at most one process is inside", check_exclusion);
  model.invariant("every request is granted", check_deadlock);
  for (const NodeId id : members) {
    model.goal(describe("process {} has entered", id),
               [id](const Snapshot& at) { return at.view<LockModel::View>(id)->entered > 0; });
  }
  return model;
}

}  // namespace octet::mutual_exclusion::grader
