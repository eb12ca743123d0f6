// Runs your SWIM Member (part 5b) for one balancer or frontend, which carries its messages.
#include <poll.h>

#include <algorithm>
#include <map>
#include <random>

#include "stage5-membership/api/solution.h"
#include "stage8-capstone/apps/service/sidecar/host.h"
#include "stage8-capstone/apps/service/stages/5-swim/messages.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

/// A dead member is suspected within about a second, and declared failed three seconds later.
membership::SwimConfig swim_config(const JoinGroup& join) {
  return {.seeds = join.seeds,
          .protocol_period = swim_period,
          .ping_timeout = 150ms,
          .suspicion_periods = 6};
}

MemberStatus status_of(membership::Status status) {
  if (status == membership::Status::alive) return MemberStatus::alive;
  if (status == membership::Status::suspect) return MemberStatus::suspect;
  return status == membership::Status::left ? MemberStatus::left : MemberStatus::failed;
}

/// The member's world: real timers, the host as its network, and no disk.
class MemberRunner final : public Environment {
 public:
  explicit MemberRunner(const JoinGroup& join)
      : id_(join.id), member_(membership::make_member(swim_config(join))) {}

  [[noreturn]] void run() {
    member_->start({}, *this, effects_);
    for (;;) {
      perform_effects();
      report_members();

      if (wait_for_message()) {
        std::visit([this](const auto& message) { on(message); }, receive_from_host<ToMember>());
      } else {
        limit_processor_time(max_handler_time);
        member_->fire(timers_.extract(next_timer()).key(), *this, effects_);
      }
    }
  }

  NodeId id() const override { return id_; }
  Time now() const override { return Time(std::chrono::steady_clock::now().time_since_epoch()); }
  WallTime wall_clock() const override { return std::chrono::system_clock::now(); }
  std::uint64_t choose(std::uint64_t options) override { return random_() % options; }

 private:
  using Timers = std::map<Bytes, Time>;

  void on(const SwimMessage& message) {
    member_->deliver(message.bytes, message.peer, *this, effects_);
  }

  void on(const LeaveGroup&) {
    member_->input(encode(membership::SwimInput(membership::Leave())), *this, effects_);
  }

  Timers::iterator next_timer() {
    return std::ranges::min_element(timers_, {}, &Timers::value_type::second);
  }

  /// Returns false if a timer expires first. Waiting messages take precedence over overdue timers,
  /// so that a member that was descheduled sees the acks before it suspects anyone.
  bool wait_for_message() {
    if (timers_.empty()) return true;

    const auto left = std::chrono::ceil<std::chrono::milliseconds>(next_timer()->second - now());
    pollfd host{.fd = host_socket, .events = POLLIN, .revents = 0};
    return poll(&host, 1, static_cast<int>(std::max(left, 0ms).count())) > 0;
  }

  void perform_effects() {
    for (const AnyEffect& effect : std::exchange(effects_, {})) {
      if (effect.kind == AnyEffect::Kind::send) {
        send_to_host(FromMember(SwimMessage{.peer = effect.to, .bytes = effect.bytes}));
      } else if (effect.kind == AnyEffect::Kind::set_timer) {
        const Duration range = std::max(effect.max - effect.min, Duration::zero());
        timers_[effect.bytes] = now() + effect.min + Duration(choose(range.count() + 1));
      } else if (effect.kind == AnyEffect::Kind::cancel_timer) {
        timers_.erase(effect.bytes);
      }
    }
  }

  /// Sends the membership list to the host whenever it has changed.
  void report_members() {
    const auto view = std::any_cast<membership::SwimView>(member_->view());
    MemberList list;
    for (const auto& [member, state] : view.members) list.members[member] = status_of(state.status);

    if (list.members != reported_.members) send_to_host(FromMember(list));
    reported_ = std::move(list);
  }

  NodeId id_;
  std::unique_ptr<AnyNode> member_;
  std::vector<AnyEffect> effects_;  // requested by the latest handler
  Timers timers_;                   // when each timer expires
  MemberList reported_;
  std::mt19937_64 random_{std::random_device()()};
};

}  // namespace
}  // namespace octet::service::app

int main() {
  using namespace octet::service::app;
  begin_piece();
  MemberRunner(receive_from_host<JoinGroup>()).run();
}
