#include "runtime/tcp/runner.h"

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/post.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "runtime/net/resolve.h"
#include "runtime/storage/crc32c.h"
#include "runtime/storage/first_members.h"
#include "runtime/tcp/accept.h"
#include "runtime/tcp/frames.h"
#include "runtime/tcp/spawn.h"
#include "runtime/type_erasure/invalid_record.h"

namespace octet::tcp {
namespace {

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

Runner::Runner(asio::io_context& io, RunnerOptions options, std::unique_ptr<AnyNode> node,
               std::unique_ptr<Disk> disk)
    : options_(std::move(options)),
      io_(io),
      node_(std::move(node)),
      disk_(std::move(disk)),
      durable_(disk_->position()),
      acceptor_(io, net::endpoint_of(options_.listen)),
      not_full_(io, asio::steady_timer::time_point::max()) {
  if (const auto& ids = options_.disk_ids) {
    const auto start = ids->is_fresh_copy() ? std::nullopt : std::optional(durable_);
    rollbacks_.emplace(start, ids->is_gateway());
  }

  for (const auto& [id, address] : options_.peers) {
    const NodeId peer = id;
    const LinkOptions link{
        .peer = peer,
        .address = address,
        .hello = [this, peer] { return encode(own_hello(peer)); },
        .transport = options_.transport,
        .on_status = [this, peer](const std::string& status) { on_link_status(peer, status); }};
    links_.emplace(peer, std::make_shared<Link>(io, link));
  }
}

Runner::~Runner() {
  disk_thread_.join();
  for (const auto& [peer, link] : links_) link->close();
}

void Runner::start() {
  for (const auto& [peer, link] : links_) link->start();

  const auto begin = [this](asio::ip::tcp::socket socket) {
    asio::co_spawn(io_, receive(options_.transport(std::move(socket))), rethrow);
  };
  asio::co_spawn(io_, accept_each(acceptor_, begin), rethrow);

  const std::vector<Bytes> records = disk_->read();
  if (!handle([&] { return node_->start(records, *this, effects_); })) {
    throw DiskError("cannot start: " + invalid_record(*node_, records));
  }
}

bool Runner::input(const Bytes& input) {
  return handle([&] { return node_->input(input, *this, effects_); });
}

void Runner::cut(NodeId peer) {
  cut_.insert(peer);
  if (const auto link = links_.find(peer); link != links_.end()) link->second->cut(/*is_cut=*/true);
}

void Runner::stop_receiving() {
  for (const auto& [peer, link] : links_) cut_.insert(peer);
}

void Runner::heal() {
  cut_.clear();
  for (const auto& [peer, link] : links_) link->cut(/*is_cut=*/false);
}

Time Runner::now() const {
  return Time(std::chrono::steady_clock::now().time_since_epoch());
}

WallTime Runner::wall_clock() const {
  return std::chrono::system_clock::now();
}

Hello Runner::own_hello(NodeId peer) const {
  Hello hello{.protocol = options_.protocol,
              .from = options_.id,
              .node_class = std::string(node_->class_name()),
              .first_members = options_.first_members};

  for (const std::string& schema : options_.message_types)
    hello.message_types.push_back(crc32c(schema));
  if (options_.disk_ids) hello.disks = options_.disk_ids->pair_for(peer);
  if (rollbacks_) hello.rollbacks = rollbacks_->report_for(peer);
  return hello;
}

/// Receives messages until the connection closes, disconnecting any peer that doesn't belong to the
/// cluster or sends an invalid frame.
asio::awaitable<void> Runner::receive(std::shared_ptr<net::Stream> stream) {
  FrameReader frames(*stream);
  const std::optional<Hello> hello = co_await identify(*stream, frames);
  if (!hello) co_return;

  const NodeId from = hello->from;
  const std::string name = "node " + std::to_string(from.value);
  const std::string closed = "closed a connection from " + name + ": ";
  while (auto message = co_await next(frames, closed)) {
    co_await wait_for_capacity();
    if (cut_.contains(from)) continue;

    const auto deliver = [&] { return node_->deliver(*message, from, *this, effects_); };
    if (take_position(*hello, *message) && handle(deliver)) continue;
    on_refusal("dropped a message from " + name + " that cannot be decoded");
  }
}

/// Performs the handshake and returns the peer's Hello, or nullopt on rejection or disconnection.
asio::awaitable<std::optional<Hello>> Runner::identify(net::Stream& stream, FrameReader& frames) {
  const Connections::Entry stranger(strangers_, stream.socket());
  const std::string refused = "refused a connection: ";
  asio::error_code error;
  const std::string refusal = co_await stream.handshake(net::Stream::Side::server, error);
  if (!refusal.empty()) on_refusal(refused + refusal);
  if (error) co_return std::nullopt;

  const auto first = co_await next(frames, refused, max_hello);
  if (!first) co_return std::nullopt;
  Hello hello;
  if (!codec::try_decode(*first, hello)) hello.magic.clear();  // makes validate() fail

  std::string wrong = validate(hello, stream);
  if (wrong.empty() && !admit(hello)) {
    wrong = "node " + std::to_string(hello.from.value) + " has lost its records";
  }
  if (wrong.empty()) co_return hello;
  on_refusal(refused + wrong);
  co_return std::nullopt;
}

/// Returns the reason for rejecting a peer, or "" to accept it. We avoid quoting untrusted strings.
std::string Runner::validate(const Hello& hello, net::Stream& stream) const {
  if (hello.magic != Hello().magic) return "the peer is not an Octet node of this version";
  if (hello.protocol != options_.protocol) return "the node uses another protocol";

  const std::vector<NodeId>& ours = options_.first_members;
  if (!ours.empty() && !hello.first_members.empty() && hello.first_members != ours) {
    return "node " + std::to_string(hello.from.value) + " disagrees with our node list " +
           list_of_members(ours) + "; give all machines the same cluster file";
  }

  if (!options_.peers.contains(hello.from)) return "the node does not belong to this cluster";
  if (!stream.is_node(hello.from.value)) return "the peer's certificate belongs to another node";
  if (!have_same_messages(own_hello(hello.from), hello)) {
    return "node " + std::to_string(hello.from.value) +
           " uses different message types; run the same code and protocol on all machines";
  }
  return "";
}

/// Returns false if the peer has lost records, and throws LostRecords if this node has.
bool Runner::admit(const Hello& hello) {
  if (!options_.disk_ids) return true;
  return options_.disk_ids->admit(hello.from, hello.disks) &&
         rollbacks_->admit(hello.from, hello.rollbacks);
}

/// Removes the sender's log position from the end of `message`, returning false if it is missing.
bool Runner::take_position(const Hello& hello, Bytes& message) {
  if (hello.rollbacks.run == 0) return true;
  if (message.size() < sizeof(LogPosition)) return false;

  const std::size_t begin = message.size() - sizeof(LogPosition);
  LogPosition position;
  decode(std::string_view(message).substr(begin), position);
  message.resize(begin);

  if (rollbacks_) rollbacks_->observe(hello.from, {hello.rollbacks.run, position});
  return true;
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

template <class Handler>
bool Runner::handle(Handler handler) {
  effects_.clear();
  if (!handler()) return false;
  for (AnyEffect& effect : effects_) perform(std::move(effect));
  write_batch();
  return true;
}

void Runner::perform(AnyEffect effect) {
  switch (effect.kind) {
    case AnyEffect::Kind::set_timer:
      set_timer(effect);
      return;
    case AnyEffect::Kind::cancel_timer:
      if (const auto timer = timers_.extract(effect.bytes)) timer.mapped()->cancel();
      return;
    case AnyEffect::Kind::persist:
    case AnyEffect::Kind::compact:
      backlog_.add_write(std::move(effect));
      return;
    case AnyEffect::Kind::send:
    case AnyEffect::Kind::emit:
      break;
  }

  if (backlog_.is_empty()) {
    transmit(std::move(effect));
    return;
  }
  backlog_.add_waiting(std::move(effect));
}

void Runner::set_timer(const AnyEffect& effect) {
  const auto span =
      static_cast<std::uint64_t>((std::max(effect.min, effect.max) - effect.min).count());
  const Duration after = effect.min + Duration(static_cast<std::int64_t>(random_() % (span + 1)));

  auto timer = std::make_shared<asio::steady_timer>(io_, after);
  if (const auto old = timers_.extract(effect.bytes)) old.mapped()->cancel();
  timers_.emplace(effect.bytes, timer);

  const auto fire = [this, timer, bytes = effect.bytes] {
    // The handler may have been queued before the timer was cancelled or replaced.
    const auto set = timers_.find(bytes);
    if (set == timers_.end() || set->second != timer) return;
    timers_.erase(set);
    handle([&] { return node_->fire(bytes, *this, effects_); });
  };
  timer->async_wait([this, fire](asio::error_code) { when_not_full(fire); });
}

/// Hands all pending writes to the disk thread for a single flush, while handlers continue to run.
void Runner::write_batch() {
  std::vector<AnyEffect> batch = backlog_.take_batch();
  if (batch.empty()) return;
  asio::post(disk_thread_, [this, batch = std::move(batch)] {
    std::exception_ptr failure;
    try {
      disk_->write(batch);
    } catch (const std::exception&) {
      failure = std::current_exception();
    }
    asio::post(io_, [this, failure = std::move(failure), position = disk_->position()] {
      // Stop the node, which can't safely make promises once the disk's contents are unknown.
      rethrow(failure);
      finish_batch(position);
    });
  });
}

void Runner::finish_batch(LogPosition position) {
  durable_ = position;
  backlog_.finish_batch();
  while (auto effect = backlog_.take_ready()) transmit(std::move(*effect));
  write_batch();
  if (!backlog_.is_full()) not_full_.cancel();
}

asio::awaitable<void> Runner::wait_for_capacity() {
  while (backlog_.is_full()) {
    asio::error_code cancelled;  // cancelling the timer wakes this coroutine
    co_await not_full_.async_wait(asio::redirect_error(asio::use_awaitable, cancelled));
  }
}

template <class Event>
void Runner::when_not_full(Event event) {
  if (!backlog_.is_full()) {
    event();
    return;
  }
  not_full_.async_wait([this, event](asio::error_code) { when_not_full(event); });
}

void Runner::transmit(AnyEffect effect) {
  if (effect.kind == AnyEffect::Kind::emit) {
    on_output(effect.bytes);
    return;
  }

  if (effect.to == options_.id) {
    const auto arrive = [this, message = std::move(effect.bytes)] {
      handle([&] { return node_->deliver(message, options_.id, *this, effects_); });
    };
    asio::post(io_, [this, arrive] { when_not_full(arrive); });
  } else if (effect.bytes.size() > max_frame) {
    on_refusal("dropped a message to node " + std::to_string(effect.to.value) +
               " that exceeds the limit of " + std::to_string(max_frame) + " bytes");
  } else if (const auto link = links_.find(effect.to); link != links_.end()) {
    if (rollbacks_) effect.bytes += encode(durable_);
    link->second->send(effect.bytes);
  } else {
    on_refusal("dropped a message to node " + std::to_string(effect.to.value) +
               ", which does not belong to this cluster");
  }
}

}  // namespace octet::tcp
