#pragma once

#include <deque>

#include "runtime/inside.h"
#include "stage5-membership/apps/backup/store.h"
#include "stage5-membership/apps/demo/replicated.h"

namespace octet::backup::demo {

struct RetryTimeout {};

/// Replicates a Store using the Raft from part 5c. Any server accepts commands, and broadcasts them
/// one at a time, retrying until the leader has applied the command and replied.
template <class Log>
class Server {
 public:
  struct Protocol {
    using Message = std::variant<Command, Answer, typename Log::Protocol::Message>;
    using Timer = std::variant<RetryTimeout, typename Log::Protocol::Timer>;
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

  /// All servers in a cluster must start from the same `store`.
  Server(const std::vector<NodeId>& servers, Store store)
      : servers_(servers),
        raft_(raft::Config{.servers = servers}),
        store_{std::move(store), snapshot_interval} {}

  void start(std::span<const typename Protocol::Record> recovered, Context& ctx) {
    session_ = ctx.choose(UINT64_MAX);
    handle(octet::start_inside(raft_, ctx, recovered), ctx);
  }

  void on(const Command& input, Context& ctx) {
    if (waiting_.size() == max_waiting) return;  // the dropped call will time out
    waiting_.push_back({input.number, input.words, session_, ctx.id()});
    if (waiting_.size() == 1) on(RetryTimeout{}, ctx);
  }

  void on(const RetryTimeout&, Context& ctx) {
    if (waiting_.empty()) return;
    for (const NodeId server : servers_) ctx.send(server, waiting_.front());
    ctx.set_timer(RetryTimeout{}, std::chrono::milliseconds(200));
  }

  void on(const Command& command, NodeId, Context& ctx) {
    if (view().role == raft::Role::leader) submit(raft::Propose{encode(command)}, ctx);
  }

  void on(const Answer& answer, NodeId, Context& ctx) {
    if (answer.session != session_ || waiting_.empty()) return;
    if (answer.number != waiting_.front().number) return;

    ctx.emit(answer);
    waiting_.pop_front();
    on(RetryTimeout{}, ctx);
  }

  void on(const typename Log::Protocol::Message& message, NodeId from, Context& ctx) {
    handle(octet::inside(raft_, ctx, message, from), ctx);
  }
  void on(const typename Log::Protocol::Timer& timer, Context& ctx) {
    handle(octet::inside(raft_, ctx, timer), ctx);
  }

  View view() const { return {raft_.view().role, store_.last_snapshot, store_.last_applied}; }
  bool operator==(const Server&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(raft_, store_, session_, waiting_);
  }

 private:
  static constexpr std::size_t max_waiting = 1'000;
  static constexpr std::uint64_t snapshot_interval = 1'000;

  void submit(const typename Log::Protocol::Input& input, Context& ctx) {
    handle(octet::inside(raft_, ctx, input), ctx);
  }

  /// Processes Raft's outputs. We can ignore NotLeader because the sender will retry anyway.
  void handle(const std::vector<typename Log::Protocol::Output>& outputs, Context& ctx) {
    const auto reply = [&](const raft::Committed&, const Answer& answer) {
      if (view().role == raft::Role::leader) ctx.send(answer.server, answer);
    };
    for (const auto& output : outputs) store_.handle(output, reply);
    if (const auto snapshot = store_.snapshot_if_due()) submit(*snapshot, ctx);
  }

  std::vector<NodeId> servers_;
  Log raft_;
  raft::demo::Replicated<Store> store_;
  std::uint64_t session_ = 0;
  std::deque<Command> waiting_;
};

}  // namespace octet::backup::demo
