#include "graders/stage7-crdt-bft/chain_cluster.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/dsl/graded_test.h"
#include "runtime/erase/json.h"

namespace octet::chain {

Cluster::Cluster(World& world, const Part& part, std::size_t size, Duration view_timeout)
    : Replicas(world, part.make_replica,
               {.view_timeout = view_timeout,
                .max_view_timeout = std::max(view_timeout, Config().max_view_timeout)},
               size),
      part_(part.id) {
  for (const NodeId id : replicas()) {
    world.add(id, [make = make_, own = config(id)] { return make(own); });
    world.listen<hotstuff::Output>(id, [=, this](const hotstuff::Output& output) {
      if (liars_.contains(id)) return;
      const std::string wrong = commit(id, std::get<hotstuff::Committed>(output));
      if (!wrong.empty()) world_.fail("all replicas commit the same", wrong + " (" + part_ + ".1)");
    });
  }
}

/// Returns what is wrong with this report of a correct replica, or an empty string.
std::string Cluster::commit(NodeId replica, const hotstuff::Committed& committed) {
  const auto& [height, command] = committed;
  Progress& progress = progress_[replica];
  const bool has_restarted = progress.life != world_.lives(replica);
  const std::uint64_t first = has_restarted ? 1 : progress.last + 1;
  const std::uint64_t last = has_restarted ? progress.highest + 1 : progress.last + 1;
  if (height < first || height > last) {
    return fmt::format("replica {} must commit height {} next, but it commits \"{}\" at {}",
                       replica.value, last, command, height);
  }
  progress = {world_.lives(replica), height, std::max(progress.highest, height)};
  if (height > log_.size()) log_.push_back({command, replica});
  const Entry& entry = log_[height - 1];
  if (entry.command != command) {
    return fmt::format(
        "at height {}, replica {} commits \"{}\", but replica {} has committed \"{}\"", height,
        replica.value, command, entry.by.value, entry.command);
  }
  if (liars_.empty() && !submitted_.contains(command)) {  // liars may make up commands
    return fmt::format("replica {} commits \"{}\", which no application has submitted",
                       replica.value, command);
  }
  const std::uint64_t before = heights_.emplace(command, height).first->second;
  if (before == height) return "";
  return fmt::format("replica {} commits \"{}\" at height {}, and again at {}", replica.value,
                     command, before, height);
}

void Cluster::divide() {
  std::vector<NodeId> one;
  std::vector<NodeId> other;
  for (std::size_t i = 0; i < replicas().size(); ++i) {
    const NodeId id = replicas()[i];
    (i < 2 * max_faulty() ? one : other).push_back(id);
    if (i < max_faulty()) other.push_back(add_twin(id));
  }
  world_.partition({one, other});
  for (int i = 0; i < 10; ++i) {
    for (const NodeId id : world_.ids()) submit(id);
    world_.run_for(300ms);
  }
  world_.heal();
}

std::string Cluster::submit(NodeId at) {
  const std::string command = fmt::format("command {}", submitted_.size() + 1);
  submitted_.insert(command);
  if (has_committed(command)) return submit(at);  // a liar has made it up, so it is not new
  if (world_.is_up(at)) open_.emplace(command, Submitted{at, world_.lives(at)});
  world_.input(at, hotstuff::Input(hotstuff::Submit{command}));
  return command;
}

void Cluster::submit_to_all() {
  for (const NodeId id : replicas()) submit(id);
}

std::string Cluster::what_is_missing() {
  std::erase_if(open_, [this](const auto& entry) {
    const auto& [command, submitted] = entry;
    return has_committed(command) || !is_correct(submitted.at) ||
           world_.lives(submitted.at) != submitted.life;
  });
  if (!open_.empty()) {
    const auto& [command, submitted] = *open_.begin();
    return fmt::format("nobody has committed \"{}\", which was submitted at replica {}", command,
                       submitted.at.value);
  }
  for (const NodeId id : replicas()) {
    if (!is_correct(id) || progress_[id].last == log_.size()) continue;
    return fmt::format("replica {} has committed {} commands, and others {}", id.value,
                       progress_[id].last, log_.size());
  }
  return "";
}

void Cluster::expect_agreement(Duration within, std::string_view rule) {
  if (world_.run_until([this] { return what_is_missing().empty(); }, within)) return;
  if (!world_.failure().empty()) return;
  grading::fail(fmt::format("expected all correct replicas to commit everything within {}; {} ({})",
                            erase::duration_text(within), what_is_missing(), rule));
}

void Cluster::expect_progress() {
  submit_to_all();
  expect_agreement();
}

void Cluster::expect_steady_progress() {
  for (int i = 0; i < 40; ++i) {
    submit_to_all();
    world_.run_for(7ms);
  }
  expect_agreement();
}

void meet_rogues(const Part& part) {
  Scenes scenes;
  for (std::size_t liar = 0; liar < 4; ++liar) {
    for (const char* const order : {Rogue::damage, Rogue::repeat}) {
      for (const unsigned step : {0U, 1U, 2U, 3U}) {
        scenes.emplace_back([=](World& world) {
          Cluster cluster(world, part, 4);
          const NodeId rogue = cluster.add_rogue(cluster[liar], step, Config().view_timeout / 3);
          world.crash(cluster[liar]);
          cluster.submit_to_all();
          world.run_for(latency / 2 + step * 2 * latency).input_bytes(rogue, order);
          for (int i = 0; i < 2; ++i) cluster.expect_progress();
        });
      }
    }
  }
  simulate_each(even, scenes);
}

void need_a_late_replica(const Part& part) {
  Scenes scenes;
  for (std::size_t late = 0; late < 4; ++late) {
    for (std::size_t distance = 1; distance < 4; ++distance) {
      scenes.emplace_back([=](World& world) {
        Cluster cluster(world, part, 4);
        world.isolate(cluster[late]);
        for (int i = 0; i < 3; ++i) {  // in the last round it hears the others, but cannot ask them
          if (i == 2) world.heal().drop(sent_by(cluster[late]));
          cluster.submit_to_all();
          world.run_for(200ms);
        }
        world.crash(cluster[(late + distance) % 4]).heal();
        cluster.expect_agreement();
      });
    }
  }
  simulate_each(even, scenes);
}

}  // namespace octet::chain
