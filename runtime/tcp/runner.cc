#include "runtime/tcp/runner.h"

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/post.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <string>
#include <utility>

#include "runtime/net/resolve.h"
#include "runtime/tcp/accept.h"
#include "runtime/tcp/frames.h"
#include "runtime/tcp/spawn.h"
#include "runtime/type_erasure/invalid_record.h"

namespace octet::tcp {
namespace {

bool is_write(const AnyEffect& effect) {
  return effect.kind == AnyEffect::Kind::persist || effect.kind == AnyEffect::Kind::compact;
}

}  // namespace

Runner::Runner(asio::io_context& io, RunnerOptions options, std::unique_ptr<AnyNode> node,
               std::shared_ptr<Disk> disk)
    : options_(std::move(options)),
      io_(io),
      node_(std::move(node)),
      disk_(std::move(disk)),
      durable_(disk_->position()),
      rollbacks_(options_.folder ? options_.folder->rollbacks() : nullptr),
      acceptor_(io, net::endpoint_of(options_.listen)),
      started_(io, asio::steady_timer::time_point::max()),
      sightings_flush_(io),
      not_full_(io, asio::steady_timer::time_point::max()) {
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
    const auto stream = options_.transport(std::move(socket));
    asio::co_spawn(io_, receive(stream, ++connection_count_), rethrow);
  };
  asio::co_spawn(io_, accept_each(acceptor_, begin), rethrow);

  if (!options_.folder || options_.folder->awaited().empty()) start_node();
}

void Runner::start_node() {
  const std::vector<Bytes> records = disk_->read();
  handle([&] {
    if (!node_->start(records, *this, effects_)) {
      throw DiskError("cannot start: " + invalid_record(*node_, records));
    }

    // Only now do we know that the node's types fit a log that doesn't describe them.
    if (options_.folder) options_.folder->confirm();
    durable_ = disk_->position();
    has_started_ = true;
    return true;
  });

  started_.cancel();
  for (const Bytes& early : std::exchange(early_inputs_, {})) input(early);
}

asio::awaitable<void> Runner::wait_for_start() {
  while (!has_started_) {
    asio::error_code cancelled;  // cancelling the timer wakes this coroutine
    co_await started_.async_wait(asio::redirect_error(asio::use_awaitable, cancelled));
  }
}

bool Runner::input(const Bytes& input) {
  if (!has_started_) {
    if (early_inputs_.size() == max_early_inputs) return false;
    early_inputs_.push_back(input);
    return true;
  }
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

bool Runner::deliver(const Bytes& message, NodeId from) {
  return handle([&] { return node_->deliver(message, from, *this, effects_); });
}

LogProgress Runner::progress() const {
  return {.durable = durable_, .is_writing = is_about_to_write_ || backlog_.has_writes()};
}

template <class Handler>
bool Runner::handle(Handler handler) {
  effects_.clear();
  if (!handler()) return false;

  is_about_to_write_ = std::ranges::any_of(effects_, is_write);
  for (AnyEffect& effect : effects_) perform(std::move(effect));
  is_about_to_write_ = false;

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
  on_disk_thread([this, batch = std::move(batch)] { disk_->write(batch); },
                 [this](LogPosition position) { finish_batch(position); });
}

/// Runs `work`, and then calls `finish` on the node's thread with the disk's position.
void Runner::on_disk_thread(std::function<void()> work, std::function<void(LogPosition)> finish) {
  asio::post(disk_thread_, [this, work = std::move(work), finish = std::move(finish)] {
    std::exception_ptr failure;
    try {
      work();
    } catch (const std::exception&) {
      failure = std::current_exception();
    }
    asio::post(io_, [finish, failure = std::move(failure), position = disk_->position()] {
      // Stop the node, which can't safely make promises once the disk's contents are unknown.
      rethrow(failure);
      finish(position);
    });
  });
}

void Runner::finish_batch(LogPosition position) {
  durable_ = position;
  if (rollbacks_ != nullptr) rollbacks_->note_write(position);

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
    const auto arrive = [this, message = std::move(effect.bytes)] { deliver(message, id()); };
    asio::post(io_, [this, arrive] { when_not_full(arrive); });
  } else if (effect.bytes.size() > max_frame) {
    on_refusal("dropped a message to node " + std::to_string(effect.to.value) +
               " that exceeds the limit of " + std::to_string(max_frame) + " bytes");
  } else if (const auto link = links_.find(effect.to); link != links_.end()) {
    if (rollbacks_ != nullptr) effect.bytes += encode(Trailer{.progress = progress()});
    link->second->send(effect.bytes);
  } else {
    on_refusal("dropped a message to node " + std::to_string(effect.to.value) +
               ", which does not belong to this cluster");
  }
}

}  // namespace octet::tcp
