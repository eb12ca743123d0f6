#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/model_check.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::mutual_exclusion::grader {
namespace {

using model_checker::Snapshot;
using AnyEffects = std::vector<AnyEffect>;

/// A process with its application, for the model checker. The application requests and releases at
/// any time, until it has entered `times` times. Its next step is a timer of this node. So the
/// model checker tries that step in every order with all other events.
class LockModel final : public AnyNode {
 public:
  struct View {
    std::uint32_t entered = 0;
    bool waits = false;
    bool is_inside = false;
    bool entered_unasked = false;
    bool uses_timers = false;  // it sets timers, so it may continue by itself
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
  std::string_view class_name() const override { return process_->class_name(); }
  Shown show(List list, std::string_view bytes) const override {
    if (bytes == request_timer) return {"ApplicationRequests", "{}"};
    if (bytes == release_timer) return {"ApplicationReleases", "{}"};
    return process_->show(list, bytes);
  }

 private:
  // No timer of a node begins like this: it would be the 256th kind in its list.
  static constexpr std::string_view request_timer = "\xff requests";
  static constexpr std::string_view release_timer = "\xff releases";

  static AnyEffect timer_effect(std::string_view what) {
    return {.kind = AnyEffect::Kind::set_timer, .bytes = Bytes(what)};
  }

  /// Hands the outputs of a handler to the application, and returns the handler's result.
  bool observe(bool handled, AnyEffects& effects) {
    view_.uses_timers |=
        std::ranges::count(effects, AnyEffect::Kind::set_timer, &AnyEffect::kind) > 0;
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

std::vector<LockModel::View> views(const Snapshot& at) {
  std::vector<LockModel::View> all;
  for (const NodeId id : at.nodes()) all.push_back(*at.view<LockModel::View>(id));
  return all;
}

std::string check_exclusion(const Snapshot& at) {
  int inside = 0;
  for (const auto& view : views(at)) {
    if (view.entered_unasked)
      return "only a process with a request may enter, but one entered without it";
    inside += view.is_inside ? 1 : 0;
  }
  return inside > 1 ? fmt::format("at most one process may be inside, but {} are", inside) : "";
}

/// With no message in flight and no process inside, a waiting process would wait forever.
std::string check_deadlock(const Snapshot& at) {
  bool somebody_waits = false;
  for (const auto& view : views(at)) {
    if (view.is_inside || view.uses_timers) return "";
    somebody_waits = somebody_waits || view.waits;
  }
  const bool is_stuck = somebody_waits && at.messages().empty();
  return is_stuck
             ? "a process must not wait forever, but none is inside and no message is in flight"
             : "";
}

/// The first process enters `times` times, the others once.
model_checker::Model model(const std::vector<NodeId>& members, std::uint32_t times) {
  model_checker::Model model{.nodes = members};
  model.make = [members, times](NodeId id) {
    return std::make_unique<LockModel>(make_mutual_exclusion({members}),
                                       id == members.front() ? times : 1, LockModel::View{});
  };
  model.invariant("at most one process is inside (2d.5)", check_exclusion);
  model.invariant("every request is granted (2d.7)", check_deadlock);
  for (const NodeId id : members) {
    model.goal(describe("process {} has entered", id),
               [id](const Snapshot& at) { return at.view<LockModel::View>(id)->entered > 0; });
  }
  return model;
}

void check_exhaustively(const model_checker::Model& model) {
  const model_checker::Result result = grading::model_check(model, {.max_states = 20'000});
  for (const auto& goal : result.goals) {
    EXPECT_TRUE(goal.reached) << "in no order of events: " << goal.name;
  }
}

GRADED_TEST(MutualExclusion, ModelCheck, 1,
            "one process at a time is inside, and none waits forever, in every order of events "
            "(2d.5, 2d.7)") {
  check_exhaustively(model({7, 4}, 2));
  check_exhaustively(model({4, 9}, 2));
  check_exhaustively(model({30, 4, 9}, 1));
}

}  // namespace
}  // namespace octet::mutual_exclusion::grader
