#include "stage4-raft/apps/kv/tests/simulated_store.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "runtime/check.h"
#include "stage4-raft/api/solution.h"

namespace octet::kv::demo {
namespace {

using namespace std::chrono_literals;

constexpr Duration tick_interval = 10ms;  // also the latency of every message
constexpr Duration sightings_flush_interval = 1s;

bool is_write(const AnyEffect& effect) {
  return effect.kind == AnyEffect::Kind::persist || effect.kind == AnyEffect::Kind::compact;
}

Duration between(Duration min, Duration max, Random& random) {
  return min + Duration(static_cast<Duration::rep>(random.below((max - min).count() + 1)));
}

}  // namespace

SimulatedStore::SimulatedStore(std::uint64_t seed) : random_(seed, "store") {
  processes_[client].node = make_kv_client({.servers = servers, .request_timeout = 5s});
  as_process(client, [&] { start_node(client); });
}

std::filesystem::path SimulatedStore::folder_of(NodeId server) const {
  return folder_.path() / std::to_string(server.value);
}

void SimulatedStore::start(NodeId server) {
  OCTET_CHECK(!is_up(server), "a server has one process");
  complaints_.erase(server);

  Process& process = processes_[server];
  process.node = make_kv_server({.servers = servers}, consensus::Algorithm::raft);
  NodeFolder::Options options{.path = folder_of(server),
                              .protocol = "store",
                              .self = server,
                              .first_members = servers,
                              .group = {servers.begin(), servers.end()},
                              .layouts = process.node->layouts(List::record),
                              .can_copy_leader = true};
  options.group.erase(server);

  as_process(server, [&] {
    process.folder = std::make_unique<NodeFolder>(options);
    if (process.folder->awaited().empty()) start_node(server);
  });
}

void SimulatedStore::kill(NodeId server) {
  processes_.erase(server);
  std::erase_if(frames_, [&](const Frame& frame) { return frame.from == server; });
  for (auto& [id, process] : processes_) {
    process.greeted.erase(server);
    process.admitted.erase(server);
  }
}

void SimulatedStore::cut_power(NodeId server) {
  kill(server);
  power_.lose_unflushed_writes(folder_of(server), random_);
}

View SimulatedStore::view(NodeId server) const {
  return std::any_cast<View>(processes_.at(server).node->view());
}

std::string SimulatedStore::complaint_of(NodeId server) const {
  return complaints_.contains(server) ? complaints_.at(server) : "";
}

void SimulatedStore::run_for(Duration time) {
  const Time end = now_ + time;
  while (now_ < end) tick();
}

std::optional<Result> SimulatedStore::call(const Operation& operation) {
  output_.reset();
  as_process(client, [&] {
    Effects effects;
    const ClientInput input = Call{++last_call_, operation};
    processes_.at(client).node->input(encode(input), *this, effects);
    perform(client, effects);
  });
  while (!output_) tick();

  const auto* const done = std::get_if<Done>(&*output_);
  return done == nullptr ? std::nullopt : std::optional(done->result);
}

void SimulatedStore::tick() {
  now_ += tick_interval;

  constexpr std::uint64_t ticks_to_connect = 3;  // on average
  for (const NodeId from : servers) {
    for (const NodeId to : servers) {
      if (from != to && random_.below(ticks_to_connect) == 0) greet(from, to);
    }
  }

  for (const Frame& frame : std::exchange(frames_, {})) {
    if (is_connected(frame.from, frame.to)) as_process(frame.to, [&] { deliver(frame); });
  }

  as_process(client, [&] { fire_timers(client); });
  const bool is_flush_due = now_.time_since_epoch() % sightings_flush_interval == 0s;
  for (const NodeId id : servers) {
    if (!takes_part(id)) continue;
    as_process(id, [&] {
      fire_timers(id);
      if (is_flush_due) processes_.at(id).folder->rollbacks()->flush();
    });
  }
}

void SimulatedStore::greet(NodeId from, NodeId to) {
  if (!is_up(from) || !is_up(to) || isolated_.contains(from) || isolated_.contains(to)) return;
  if (!processes_.at(from).greeted.insert(to).second) return;

  const NodeFolder::Greeting greeting = processes_.at(from).folder->greeting_for(to);
  as_process(to, [&] {
    Process& process = processes_.at(to);
    if (!process.folder->admit(from, greeting)) return;

    process.admitted[from] = greeting.rollbacks.run;
    if (!process.has_started && process.folder->awaited().empty()) start_node(to);
  });
}

void SimulatedStore::start_node(NodeId id) {
  Process& process = processes_.at(id);
  const std::vector<Bytes> records =
      process.folder ? process.folder->log()->read() : std::vector<Bytes>();

  Effects effects;
  const bool is_decoded = process.node->start(records, *this, effects);
  OCTET_CHECK(is_decoded, "a folder that opens has valid records");

  if (process.folder) process.folder->confirm();
  process.has_started = true;
  perform(id, effects);
}

void SimulatedStore::deliver(const Frame& frame) {
  Process& process = processes_.at(frame.to);
  if (frame.from != client && frame.to != client) {
    RollbackDetector& rollbacks = *process.folder->rollbacks();
    if (frame.notice) {
      rollbacks.check_runs(frame.from, *frame.notice);
      return;
    }

    const LogProgress own{.durable = process.folder->log()->position()};
    if (rollbacks.observe(frame.from, process.admitted.at(frame.from), frame.progress, own)) {
      for (const NodeId peer : process.greeted) {
        frames_.push_back({.from = frame.to, .to = peer, .notice = rollbacks.active_runs()});
      }
    }
  }

  Effects effects;
  process.node->deliver(frame.message, frame.from, *this, effects);
  perform(frame.to, effects);
}

void SimulatedStore::fire_timers(NodeId id) {
  Process& process = processes_.at(id);
  const auto is_due = [&](const auto& timer) { return timer.second <= now_; };

  auto due = std::ranges::find_if(process.timers, is_due);
  while (due != process.timers.end()) {
    Effects effects;
    process.node->fire(process.timers.extract(due).key(), *this, effects);
    perform(id, effects);
    due = std::ranges::find_if(process.timers, is_due);
  }
}

void SimulatedStore::perform(NodeId id, const Effects& effects) {
  Process& process = processes_.at(id);

  for (auto effect = effects.begin(); effect != effects.end(); ++effect) {
    if (effect->kind == AnyEffect::Kind::send) {
      const LogProgress progress{
          .durable = process.folder ? process.folder->log()->position() : LogPosition(),
          .is_writing = std::any_of(effect, effects.end(), is_write)};
      frames_.push_back({id, effect->to, effect->bytes, progress});
    } else if (effect->kind == AnyEffect::Kind::set_timer) {
      process.timers[effect->bytes] = now_ + between(effect->min, effect->max, random_);
    } else if (effect->kind == AnyEffect::Kind::cancel_timer) {
      process.timers.erase(effect->bytes);
    } else if (effect->kind == AnyEffect::Kind::emit) {
      if (id == client) decode(effect->bytes, output_.emplace());
    } else if (process.folder) {
      process.folder->log()->write({&*effect, 1});
      process.folder->rollbacks()->note_write(process.folder->log()->position());
    }
  }
}

/// Runs `action`, which may end the process.
void SimulatedStore::as_process(NodeId id, const std::function<void()>& action) {
  current_ = id;
  try {
    action();
  } catch (const DiskError& error) {
    complaints_[id] = error.what();
    kill(id);
  } catch (const PowerFailure&) {
    cut_power(id);
  }
}

bool SimulatedStore::is_connected(NodeId from, NodeId to) const {
  if (!takes_part(to) || isolated_.contains(from) || isolated_.contains(to)) return false;
  return from == client || to == client || processes_.at(to).admitted.contains(from);
}

}  // namespace octet::kv::demo
