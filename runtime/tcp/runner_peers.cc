// The part of the Runner that admits peers and receives their frames.
#include <algorithm>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "runtime/storage/crc32c.h"
#include "runtime/storage/first_members.h"
#include "runtime/tcp/frames.h"
#include "runtime/tcp/runner.h"

namespace octet::tcp {
namespace {

/// A power failure can erase what we have learned about our peers' logs within this time.
constexpr std::chrono::seconds sightings_flush_interval{1};

/// Nodes of different classes, such as a client and a server, are compatible if one's message types
/// are a prefix of the other's.
bool have_same_messages(const Hello& one, const Hello& other) {
  const auto& ours = one.message_types;
  const auto& theirs = other.message_types;
  if (one.node_class == other.node_class) return ours == theirs;
  const auto difference = std::ranges::mismatch(ours, theirs);
  return difference.in1 == ours.end() || difference.in2 == theirs.end();
}

}  // namespace

Hello Runner::own_hello(NodeId peer) const {
  Hello hello{.protocol = options_.protocol,
              .from = options_.id,
              .node_class = std::string(node_->class_name()),
              .first_members = options_.first_members};

  for (const std::string& schema : options_.message_types)
    hello.message_types.push_back(crc32c(schema));
  if (options_.folder) hello.folder = options_.folder->greeting_for(peer);
  if (latest_runs_.contains(peer)) hello.receivers_run = latest_runs_.at(peer).began;
  return hello;
}

/// Receives messages until the connection closes, disconnecting any peer that doesn't belong to the
/// cluster or sends an invalid frame.
asio::awaitable<void> Runner::receive(std::shared_ptr<net::Stream> stream,
                                      std::uint64_t connection) {
  FrameReader frames(*stream);
  const std::optional<Hello> hello = co_await identify(*stream, frames);
  if (!hello) co_return;

  note_run(*hello, connection);
  if (!is_from_latest_run(*hello) || is_premature(*hello)) co_return;

  const std::string name = "node " + std::to_string(hello->from.value);
  if (!admit(*hello)) {
    on_refusal("refused a connection: " + name + " has lost its records");
    co_return;
  }

  const std::string closed = "closed a connection from " + name + ": ";
  while (auto frame = co_await next(frames, closed)) {
    co_await wait_for_capacity();
    if (!is_from_latest_run(*hello)) co_return;
    if (take_frame(*hello, std::move(*frame))) continue;
    on_refusal("dropped a message from " + name + " that cannot be decoded");
  }
}

/// Performs the handshake and returns the peer's Hello, or nullopt on rejection or disconnection.
asio::awaitable<std::optional<Hello>> Runner::identify(net::Stream& stream, FrameReader& frames) {
  const Connections::Entry stranger(strangers_, stream.socket());
  const std::string refused = "refused a connection: ";
  const auto handshake = co_await stream.handshake(net::Stream::Side::server);
  if (!handshake) {
    if (const auto& refusal = handshake.error().refusal) on_refusal(refused + *refusal);
    co_return std::nullopt;
  }

  const auto first = co_await next(frames, refused, max_hello);
  if (!first) co_return std::nullopt;
  Hello hello;
  if (!codec::try_decode(*first, hello)) hello.magic.clear();  // makes validate() fail

  const auto valid = validate(hello, stream);
  if (valid) co_return hello;
  on_refusal(refused + valid.error());
  co_return std::nullopt;
}

/// Decides whether to accept a peer. The reason for a rejection quotes no untrusted strings.
std::expected<void, std::string> Runner::validate(const Hello& hello, net::Stream& stream) const {
  if (hello.magic != Hello().magic)
    return std::unexpected("the peer is not an Octet node of this version");
  if (hello.protocol != options_.protocol) return std::unexpected("the node uses another protocol");

  const std::vector<NodeId>& ours = options_.first_members;
  if (!ours.empty() && !hello.first_members.empty() && hello.first_members != ours) {
    return std::unexpected("node " + std::to_string(hello.from.value) +
                           " disagrees with our node list " + list_of_members(ours) +
                           "; give all machines the same cluster file");
  }

  if (!options_.peers.contains(hello.from))
    return std::unexpected("the node does not belong to this cluster");
  if (!stream.is_node(hello.from.value))
    return std::unexpected("the peer's certificate belongs to another node");
  if (!have_same_messages(own_hello(hello.from), hello)) {
    return std::unexpected(
        "node " + std::to_string(hello.from.value) +
        " uses different message types; run the same code and protocol on all machines");
  }
  return {};
}

/// Connections are ordered by our accepting them, since a peer's clock can be set back.
void Runner::note_run(const Hello& hello, std::uint64_t connection) {
  PeerRun& latest = latest_runs_[hello.from];
  if (connection < latest.connection) return;

  // A peer that has just started needs our greeting, either to go on or to stop.
  if (hello.run() != latest.began) links_.at(hello.from)->retry_now();
  latest = {.began = hello.run(), .connection = connection};
}

/// A delayed message from an earlier run may acknowledge a record that the peer no longer has,
/// after we have told it that its log is complete.
bool Runner::is_from_latest_run(const Hello& hello) const {
  return hello.run() == latest_runs_.at(hello.from).began;
}

/// Whether we need this peer's word, but it could still act on a message from our earlier run. We
/// then hang up, and it greets us again.
bool Runner::is_premature(const Hello& hello) const {
  const bool is_awaited = options_.folder && options_.folder->awaited().contains(hello.from);
  return is_awaited && hello.receivers_run != own_hello(hello.from).run();
}

/// Returns false if the peer has lost records, and throws DiskError if this node has to stop.
bool Runner::admit(const Hello& hello) {
  if (!options_.folder) return true;
  if (!options_.folder->admit(hello.from, hello.folder)) return false;

  if (!has_started_ && options_.folder->awaited().empty()) {
    start_node();
    on_late_start();
  }
  return true;
}

/// Returns false if the frame can't be decoded.
bool Runner::take_frame(const Hello& hello, Bytes frame) {
  Trailer trailer;
  const bool has_trailer = hello.run() != 0;
  if (has_trailer) {
    const std::size_t begin = frame.size() - std::min(frame.size(), Trailer::encoded_bytes);
    if (!codec::try_decode(std::string_view(frame).substr(begin), trailer)) return false;
    frame.resize(begin);
  }

  if (trailer.is_notice) {
    RollbackDetector::ActiveRuns runs;
    if (!codec::try_decode(frame, runs)) return false;
    if (rollbacks_ != nullptr) rollbacks_->check_runs(hello.from, runs);
    return true;
  }

  if (!has_started_ || cut_.contains(hello.from)) return true;
  if (has_trailer && rollbacks_ != nullptr) observe(hello, trailer.progress);
  return deliver(frame, hello.from);
}

void Runner::observe(const Hello& hello, LogProgress seen) {
  flush_sightings_soon();
  if (!rollbacks_->observe(hello.from, hello.folder.rollbacks.run, seen, progress())) return;

  const Bytes notice = encode(rollbacks_->active_runs()) + encode(Trailer{.is_notice = true});
  for (const auto& [peer, link] : links_) link->send(notice);
}

void Runner::flush_sightings_soon() {
  if (std::exchange(is_sightings_flush_due_, true)) return;

  sightings_flush_.expires_after(sightings_flush_interval);
  sightings_flush_.async_wait([this](asio::error_code cancelled) {
    if (cancelled) return;
    is_sightings_flush_due_ = false;
    on_disk_thread([this] { rollbacks_->flush(); }, [](LogPosition) {});
  });
}

asio::awaitable<std::optional<Bytes>> Runner::next(FrameReader& frames,
                                                   std::string_view error_prefix,
                                                   std::uint32_t limit) {
  try {
    co_return co_await frames.next(limit);
  } catch (const DecodeError& error) {
    on_refusal(std::string(error_prefix) + error.what());
    co_return std::nullopt;
  }
}

}  // namespace octet::tcp
