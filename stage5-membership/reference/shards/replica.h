#pragma once

#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "election/raft.h"
#include "messages.h"
#include "runtime/chunk_backoff.h"
#include "runtime/codec/bytes.h"
#include "runtime/inside.h"

namespace octet::shards {

/// Fires when the leader should retransmit the messages that are awaiting a response.
struct RetransmitTimeout {};

struct ReplicaProtocol : ProtocolDefaults {
  using Message = std::variant<shards::Message, raft::Raft::Protocol::Message>;
  using Timer = std::variant<RetransmitTimeout, raft::Raft::Protocol::Timer>;
  using Record = std::variant<raft::Raft::Protocol::Record>;
};

/// One server in a group that collectively acts like a single `State` that never crashes (Schneider
/// 1990). The leader appends each incoming message to the log, all servers apply it, and the leader
/// sends the resulting messages. `State` has to provide:
///
///     Envelopes apply(const Message& message);  // deterministic
///     Envelopes retransmissions() const;        // includes messages sent by earlier leaders
///     std::optional<Message> read(const Request& get) const;  // nullopt to go through the log
///     Message trimmed(Message message) const;   // strips bytes that the state already has
///     const Map& map() const;                   // latest known map
///     std::map<Shard, View::Held> held() const;
template <class State>
class Replica {
 public:
  using Protocol = ReplicaProtocol;
  using Context = octet::Context<Protocol>;
  using View = shards::View;

  Replica(const Config& config, const std::vector<NodeId>& servers, State state)
      : retry_interval_(config.retry_interval),
        snapshot_interval_(config.snapshot_interval),
        read_mode_(config.raft.reads),
        raft_(with_servers(servers, config.raft)),
        state_(std::move(state)) {}

  void start(std::span<const Protocol::Record> recovered, Context& ctx) {
    handle_outputs(octet::start_inside(raft_, ctx, recovered), ctx);
    ctx.set_timer(RetransmitTimeout{}, retry_interval_);
  }

  void on(const Message& message, NodeId from, Context& ctx) {
    if (const auto* query = std::get_if<QueryMap>(&message)) {
      // Reply from local state, without going through the log. A stale map is harmless, because
      // groups serve only the shards that they hold.
      if (state_.map().epoch > query->known) ctx.send(from, Message(NewMap{state_.map()}));
      return;
    }

    if (leads() && skips_log(message)) {
      begin_read(std::get<Request>(message), ctx);
      return;
    }
    if (leads()) propose(encode(state_.trimmed(message)), ctx);
  }

  void on(const RetransmitTimeout&, Context& ctx) {
    if (leads()) send(state_.retransmissions(), ctx);
    ctx.set_timer(RetransmitTimeout{}, retry_interval_);
  }

  void on(const raft::Protocol::Message& message, NodeId from, Context& ctx) {
    handle_outputs(octet::inside(raft_, ctx, message, from), ctx);
  }

  void on(const raft::Protocol::Timer& timer, Context& ctx) {
    handle_outputs(octet::inside(raft_, ctx, timer), ctx);
  }

  View view() const {
    return {.leads = leads(), .applied = raft_.view().commit_index, .held = state_.held()};
  }
  bool operator==(const Replica&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(last_read_, open_reads_, backoffs_);
    archive(raft_, state_, applied_, saved_);
  }

 private:
  static raft::Config with_servers(const std::vector<NodeId>& servers, raft::Config config) {
    config.servers = servers;
    return config;
  }

  bool leads() const { return raft_.view().role == raft::Role::leader; }

  /// Proposes a command unless the log has an uncommitted copy of it. Otherwise retries would add
  /// load just when commits are already slow.
  void propose(std::string command, Context& ctx) {
    const raft::View raft = raft_.view();
    const auto waiting = raft.log.subspan(raft.commit_index + 1 - raft.first);
    if (std::ranges::count(waiting, command, &raft::Entry::command) > 0) return;
    step_raft(raft::Propose{std::move(command)}, ctx);
  }

  bool skips_log(const Message& message) const {
    const auto* request = std::get_if<Request>(&message);
    return read_mode_ != raft::Reads::log && request != nullptr && is_get(request->operation);
  }

  /// Starts a read by having Raft confirm that we are still the leader, as in part 4e.
  void begin_read(const Request& get, Context& ctx) {
    open_reads_.emplace(++last_read_, get);
    step_raft(raft::Read{last_read_}, ctx);
  }

  /// Serves a read that Raft has confirmed. There is no need to wait for the read index, because we
  /// are the leader and have already applied the log that far.
  void finish_read(const raft::ReadAt& read, Context& ctx) {
    const Request get = std::move(open_reads_.extract(read.number).mapped());
    if (const auto answer = state_.read(get)) {
      ctx.send(get.id.client, *answer);
    } else {
      propose(encode(Message(get)), ctx);
    }
  }

  void step_raft(const raft::Protocol::Input& input, Context& ctx) {
    handle_outputs(octet::inside(raft_, ctx, input), ctx);
  }

  void handle_outputs(const std::vector<raft::Protocol::Output>& outputs, Context& ctx) {
    for (const auto& output : outputs) {
      if (const auto* entry = std::get_if<raft::Committed>(&output)) apply(*entry, ctx);
      if (const auto* snapshot = std::get_if<raft::Install>(&output)) install(*snapshot);
    }

    // Handle reads last, because they need to observe the entries applied above.
    for (const auto& output : outputs) {
      if (const auto* read = std::get_if<raft::ReadAt>(&output)) finish_read(*read, ctx);
      if (const auto* read = std::get_if<raft::NoRead>(&output)) open_reads_.erase(read->number);
    }

    if (applied_ - saved_ < snapshot_interval_) return;
    saved_ = applied_;
    step_raft(raft::SaveSnapshot{saved_, encode(state_)}, ctx);
  }

  void apply(const raft::Committed& entry, Context& ctx) {
    Message message;
    decode(entry.command, message);
    const Envelopes envelopes = state_.apply(message);
    applied_ = entry.index;

    // Send messages only for entries from the current term. Otherwise a restarted leader would
    // repeat every old reply while replaying the log.
    if (leads() && entry.term == raft_.view().term) send(envelopes, ctx);
  }

  void install(const raft::Install& snapshot) {
    decode(snapshot.state, state_);
    applied_ = saved_ = snapshot.index;
  }

  bool backs_off(const Handover& handover) {
    const std::pair position(handover.map.epoch, handover.offset);
    return !backoffs_[handover.shard].admits(position, handover.chunk.size());
  }

  void send(const Envelopes& envelopes, Context& ctx) {
    for (const Envelope& envelope : envelopes) {
      const auto* handover = std::get_if<Handover>(&envelope.message);
      if (handover != nullptr && backs_off(*handover)) continue;
      for (const NodeId to : envelope.to) ctx.send(to, envelope.message);
    }
  }

  Duration retry_interval_;
  std::uint64_t snapshot_interval_;
  raft::Reads read_mode_;
  std::uint64_t last_read_ = 0;
  std::map<std::uint64_t, Request> open_reads_;  // reads waiting for Raft, by number
  std::map<Shard, ChunkBackoff<std::pair<Epoch, std::uint64_t>>> backoffs_;
  raft::Raft raft_;
  State state_;
  raft::Index applied_{};  // the last command that `state_` reflects
  raft::Index saved_{};    // the last command in the snapshot
};

}  // namespace octet::shards
