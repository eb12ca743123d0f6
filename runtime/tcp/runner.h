#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>
#include <asio/thread_pool.hpp>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/storage/disk.h"
#include "runtime/tcp/backlog.h"
#include "runtime/tcp/connections.h"
#include "runtime/tcp/frames.h"
#include "runtime/tcp/link.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::tcp {

struct RunnerOptions {
  NodeId id;
  std::string protocol;  // protocol name, which all nodes must share
  net::Address listen;
  std::map<NodeId, net::Address> peers;         // excludes this node
  net::Transport transport = net::plain_tcp;    // use tls::mutual_tls() between machines
  std::vector<std::string> message_types = {};  // schemas, checked against the peers'
  std::shared_ptr<NodeFolder> folder = {};      // optional; the disk must then be its log
  /// Initial membership, which all nodes must agree on; an empty list skips the check.
  std::vector<NodeId> first_members = {};
};

/// Runs a node in a real process, using TCP, system timers and a disk. Handlers run on a
/// single-threaded io_context, while a second thread performs the blocking disk writes. If the disk
/// falls too far behind, we stop reading messages and firing timers until it catches up.
class Runner final : public Environment {
 public:
  /// Limit on connections that haven't sent a Hello yet, beyond which the oldest is closed.
  static constexpr std::size_t max_strangers = 128;

  /// Limit on the inputs that we hold while the node waits for its peers.
  static constexpr std::size_t max_early_inputs = 10'000;

  /// Opens the port without starting the node. Throws std::system_error if the port is in use.
  Runner(asio::io_context& io, RunnerOptions options, std::unique_ptr<AnyNode> node,
         std::shared_ptr<Disk> disk);
  ~Runner() override;

  /// Starts the node from the stored records, throwing DiskError if it cannot decode them. If its
  /// folder awaits peers, this happens only once they have all connected.
  void start();

  bool has_started() const { return has_started_; }
  asio::awaitable<void> wait_for_start();

  /// Called when the node starts after waiting for its peers.
  std::function<void()> on_late_start = [] {};

  /// Delivers an input even if the backlog is full, or holds it until the node has started. Returns
  /// false if the input is undecodable or can't be held.
  bool input(const Bytes& input);

  /// Waits until the write backlog is within its limit.
  asio::awaitable<void> wait_for_capacity();

  /// Called with each output once the preceding records are durable. To submit an input from here,
  /// post the call instead of invoking input() directly.
  std::function<void(const Bytes&)> on_output = [](const Bytes&) {};

  /// Called with the reason, possibly repeatedly, when a connection or message is rejected.
  std::function<void(const std::string&)> on_refusal = [](const std::string&) {};

  /// Called with a status message when a peer becomes reachable or unreachable.
  std::function<void(NodeId peer, const std::string&)> on_link_status = [](NodeId,
                                                                           const std::string&) {};

  /// Cuts the links to and from `peer` until heal().
  void cut(NodeId peer);
  void heal();

  /// Drops all further messages from peers until heal(), while the node can still send its own.
  void stop_receiving();

  bool has_peer(NodeId peer) const { return links_.contains(peer); }

  const AnyNode& node() const { return *node_; }
  std::uint16_t port() const { return acceptor_.local_endpoint().port(); }
  std::vector<Bytes> durable_records() const { return disk_->read(); }
  const Backlog& backlog() const { return backlog_; }

  NodeId id() const override { return options_.id; }
  Time now() const override;
  WallTime wall_clock() const override;
  std::uint64_t choose(std::uint64_t options) override { return random_() % options; }

 private:
  /// The process that currently speaks for a peer.
  struct PeerRun {
    std::uint64_t began = 0;
    std::uint64_t connection = 0;  // its latest, in the order in which we have accepted them
  };

  Hello own_hello(NodeId peer) const;
  asio::awaitable<void> receive(std::shared_ptr<net::Stream> stream, std::uint64_t connection);
  asio::awaitable<std::optional<Hello>> identify(net::Stream& stream, FrameReader& frames);
  asio::awaitable<std::optional<Bytes>> next(FrameReader& frames, std::string_view error_prefix,
                                             std::uint32_t limit = max_frame);
  std::expected<void, std::string> validate(const Hello& hello, net::Stream& stream) const;
  void note_run(const Hello& hello, std::uint64_t connection);
  bool is_from_latest_run(const Hello& hello) const;
  bool is_premature(const Hello& hello) const;
  bool admit(const Hello& hello);
  void start_node();
  bool take_frame(const Hello& hello, Bytes frame);
  bool deliver(const Bytes& message, NodeId from);
  void observe(const Hello& hello, LogProgress seen);
  void flush_sightings_soon();
  LogProgress progress() const;
  void perform(AnyEffect effect);
  void set_timer(const AnyEffect& effect);
  void write_batch();
  void on_disk_thread(std::function<void()> work, std::function<void(LogPosition)> finish);
  void finish_batch(LogPosition position);
  void transmit(AnyEffect effect);

  template <class Event>
  void when_not_full(Event event);

  /// Runs a handler and performs the effects, returning false if the event was undecodable.
  template <class Handler>
  bool handle(Handler handler);

  RunnerOptions options_;
  asio::io_context& io_;
  std::unique_ptr<AnyNode> node_;
  std::shared_ptr<Disk> disk_;
  LogPosition durable_;          // where the last finished write ended
  RollbackDetector* rollbacks_;  // the folder's, or null
  asio::ip::tcp::acceptor acceptor_;
  std::map<NodeId, std::shared_ptr<Link>> links_;
  Connections strangers_{max_strangers};
  std::set<NodeId> cut_;
  std::map<Bytes, std::shared_ptr<asio::steady_timer>> timers_;

  bool has_started_ = false;
  asio::steady_timer started_;  // never expires; canceled when the node starts
  std::vector<Bytes> early_inputs_;
  std::uint64_t connection_count_ = 0;
  std::map<NodeId, PeerRun> latest_runs_;  // of the peers that have greeted us
  asio::steady_timer sightings_flush_;
  bool is_sightings_flush_due_ = false;

  std::vector<AnyEffect> effects_;
  bool is_about_to_write_ = false;  // whether effects_ has a write that isn't in the backlog yet
  Backlog backlog_;
  asio::steady_timer not_full_;  // never expires; canceled when the backlog drains

  std::mt19937_64 random_{std::random_device()()};
  asio::thread_pool disk_thread_{1};
};

}  // namespace octet::tcp
