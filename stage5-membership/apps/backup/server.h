#pragma once

#include <deque>

#include "runtime/inside.h"
#include "stage5-membership/apps/backup/store.h"

namespace octet::backup::demo {

struct Answer {
  std::uint64_t number = 0;
  std::string reply;
  std::uint64_t session = 0;
};
struct RetryDue {};

/// A Store on a Raft of part 5c. Any server takes commands. It sends one at a time to all servers,
/// until the leader has applied it and answers.
template <class Log>
class Server {
 public:
  struct Protocol {
    using Message = std::variant<Command, Answer, typename Log::Protocol::Message>;
    using Timer = std::variant<RetryDue, typename Log::Protocol::Timer>;
    using Input = std::variant<Command>;
    using Output = std::variant<Answer>;
    using Record = std::variant<typename Log::Protocol::Record>;
  };
  using Context = octet::Context<Protocol>;
  struct View {
    raft::Role role;
    Index snapshot;
    Index applied;
  };

  /// All servers of a cluster must begin with the same store.
  Server(const std::vector<NodeId>& servers, Store store)
      : servers_(servers), raft_(raft::Config{.servers = servers}), store_(std::move(store)) {}

  void start(std::span<const typename Protocol::Record> recovered, Context& ctx) {
    session_ = ctx.choose(UINT64_MAX);
    act_upon(octet::start_inside(raft_, ctx, recovered), ctx);
  }

  void on(const Command& input, Context& ctx) {
    if (waiting_.size() == max_waiting) return;  // the call times out
    waiting_.push_back({input.number, input.words, session_, ctx.id()});
    if (waiting_.size() == 1) on(RetryDue{}, ctx);
  }

  void on(const RetryDue&, Context& ctx) {
    if (waiting_.empty()) return;
    for (const NodeId server : servers_) ctx.send(server, waiting_.front());
    ctx.set_timer(RetryDue{}, std::chrono::milliseconds(200));
  }

  void on(const Command& command, NodeId, Context& ctx) {
    if (view().role == raft::Role::leader) tell_raft(raft::Propose{encode(command)}, ctx);
  }

  void on(const Answer& answer, NodeId, Context& ctx) {
    if (answer.session != session_ || waiting_.empty()) return;
    if (answer.number != waiting_.front().number) return;
    ctx.emit(answer);
    waiting_.pop_front();
    on(RetryDue{}, ctx);
  }

  void on(const typename Log::Protocol::Message& message, NodeId from, Context& ctx) {
    act_upon(octet::inside(raft_, ctx, message, from), ctx);
  }
  void on(const typename Log::Protocol::Timer& timer, Context& ctx) {
    act_upon(octet::inside(raft_, ctx, timer), ctx);
  }

  View view() const { return {raft_.view().role, saved_, applied_}; }
  bool operator==(const Server&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(raft_, store_, applied_, saved_, session_, waiting_);
  }

 private:
  static constexpr std::size_t max_waiting = 1'000;
  static constexpr std::uint64_t snapshot_interval = 1'000;

  void tell_raft(const typename Log::Protocol::Input& input, Context& ctx) {
    act_upon(octet::inside(raft_, ctx, input), ctx);
  }

  void act_upon(const std::vector<typename Log::Protocol::Output>& told, Context& ctx) {
    for (const auto& output : told) std::visit([&](const auto& one) { hear(one, ctx); }, output);
    if (applied_ - saved_ < snapshot_interval) return;
    saved_ = applied_;
    tell_raft(raft::SaveSnapshot{saved_, encode(store_)}, ctx);
  }

  void hear(const raft::Committed& entry, Context& ctx) {
    Command command;
    decode(entry.command, command);
    const Answer answer{command.number, store_.apply(command, entry.index), command.session};
    applied_ = entry.index;
    if (view().role == raft::Role::leader) ctx.send(command.server, answer);
  }
  void hear(const raft::Install& snapshot, Context&) {
    decode(snapshot.state, store_);
    applied_ = saved_ = snapshot.index;
  }
  void hear(const auto&, Context&) {}  // a retry follows each refusal

  std::vector<NodeId> servers_;
  Log raft_;
  Store store_;
  Index applied_{};
  Index saved_{};
  std::uint64_t session_ = 0;
  std::deque<Command> waiting_;
};

}  // namespace octet::backup::demo
