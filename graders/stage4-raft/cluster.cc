#include "graders/stage4-raft/cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "runtime/count_of.h"
#include "runtime/erase/json.h"
#include "runtime/random.h"

namespace octet::raft::trial {
namespace {

using grading::fail;

Config with_servers(Config config, std::size_t size) {
  config.servers = servers_of_size(size);
  return config;
}

const std::vector<NodeId>& add_servers(World& world, const std::vector<NodeId>& servers,
                                       const Config& config, const Cluster::Maker& make) {
  for (const NodeId id : servers) world.add(id, [=] { return make(config); });
  return servers;
}

}  // namespace

Cluster::Cluster(World& world, std::size_t size, Config config, std::size_t spares,
                 const Maker& make)
    : world_(world),
      config_(with_servers(std::move(config), size)),
      servers_(servers_of_size(size + spares)),
      members_(config_.servers),
      figure3_(world, add_servers(world, servers_, config_, make)) {
  if (spares > 0) figure3_.let_members_change();
  for (const NodeId id : servers_) {
    world.listen_to_bytes(id, [this, id](const Bytes& output) { hear(id, output); });
  }
}

std::vector<NodeId> Cluster::leaders(const std::vector<NodeId>& among) const {
  std::vector<NodeId> leaders;
  for (const NodeId id : or_members(among)) {
    if (world_.is_up(id) && view(id).role == Role::leader) leaders.push_back(id);
  }
  return leaders;
}

NodeId Cluster::wait_for_leader(const std::vector<NodeId>& among) {
  const std::vector<NodeId>& all = or_members(among);
  const auto leader = [&] {
    return latest_leader(world_, all, [this](NodeId id) { return view(id); });
  };
  if (world_.run_until([&] { return leader().has_value(); }, election_bound())) return *leader();
  fail(
      fmt::format("expected a leader in the latest term, because {} reach each other; there was "
                  "none for {}, which is time for 20 elections (§5.2)",
                  names({all.begin(), all.end()}), erase::duration_text(election_bound())));
}

NodeId Cluster::wait_for_a_settled_leader(const std::vector<NodeId>& among) {
  constexpr int tries = 20;
  for (int i = 0; i < tries; ++i) {
    const NodeId leader = wait_for_leader(among);
    const Term term = view(leader).term;
    world_.run_for(std::chrono::seconds(1));
    const View now = view(leader);
    if (now.role == Role::leader && now.term == term) return leader;
  }
  fail(fmt::format(
      "expected a leader that stays, because no fault is left; {} leaders followed each "
      "other, each for less than a second (§5.2)",
      tries));
}

NodeId Cluster::wait_for_a_working_leader() {
  const NodeId leader = wait_for_a_settled_leader();
  expect_progress();
  return leader;
}

std::string Cluster::propose(NodeId at, std::size_t bytes) {
  std::string command = fmt::format("command {}", ++last_command_);
  if (command.size() < bytes) command += " " + std::string(bytes - command.size(), 'x');
  propose(at, command);
  return command;
}

void Cluster::propose(NodeId at, const std::string& command) {
  if (!world_.is_up(at)) return;
  ++proposed_[command];
  world_.input(at, Input(Propose{command}));
}

void Cluster::propose_many(NodeId at, std::size_t count, std::size_t bytes) {
  for (std::size_t i = 0; i < count; ++i) propose(at, bytes);
}

void Cluster::keep_proposing(Duration every, Duration until) {
  Random random(world_.seed(), "proposals");
  for (Duration at = world_.now(); at < until; at += every) {
    const NodeId server = servers()[random.below(servers().size())];
    world_.at(at, [this, server] { propose(server); });
  }
}

bool Cluster::has_executed(NodeId id, const std::string& command) const {
  const auto found = executed_.find(command);
  return found != executed_.end() && found->second.contains(id);
}

bool Cluster::has_in_log(NodeId id, const std::string& command) const {
  const View now = view(id);
  return std::ranges::find(now.log, command, &Entry::command) != now.log.end();
}

Index Cluster::end_of_log(NodeId id) const {
  const View now = view(id);
  return now.first + now.log.size();
}

void Cluster::hear(NodeId id, const Bytes& bytes) {
  Output output;
  decode(bytes, output);
  if (const auto* refused = std::get_if<NotLeader>(&output)) return refuse(id, refused->command);
  const auto* told = std::get_if<Committed>(&output);
  if (told == nullptr) return;
  figure3_.hear(id, *told);
  const std::string& command = told->command;
  executed_[command].insert(id);
  for (; counted_ < figure3_.committed().size(); ++counted_) {
    ++times_[figure3_.committed()[counted_].command];
  }
  check_proposed(id, command);
}

void Cluster::refuse(NodeId id, const std::string& command) {
  if (proposed_[command] == 0) {
    world_.fail("only proposals are refused, once each",
                fmt::format("{} refuses {}, which was never proposed or already refused", name(id),
                            in_quotes(command)));
    return;
  }
  --proposed_[command];
  check_proposed(id, command);
}

void Cluster::check_proposed(NodeId id, const std::string& command) {
  if (times_[command] <= proposed_[command]) return;
  world_.fail(
      "only proposals are committed, once each",
      fmt::format("{} is committed {}, as an output of {} shows, but was proposed only {}, not "
                  "counting refused proposals",
                  in_quotes(command), count_of(times_[command], "time"), name(id),
                  count_of(proposed_[command], "time")));
}

void Cluster::wait_until_in_log(const std::string& command, NodeId id, Duration within) {
  if (world_.run_until([&] { return has_in_log(id, command); }, within)) return;
  fail(fmt::format("{} lacks {}, although its leader has it and reaches it (§5.3)", name(id),
                   in_quotes(command)));
}

void Cluster::wait_until_committed(const std::string& command, const std::vector<NodeId>& at,
                                   Duration within) {
  const auto lacks_it = [&](NodeId id) { return !has_executed(id, command); };
  if (world_.run_until([&] { return std::ranges::none_of(at, lacks_it); }, within)) return;
  std::set<NodeId> missing;
  std::ranges::copy_if(at, std::inserter(missing, missing.end()), lacks_it);
  fail(fmt::format(
      "expected {} to be committed, because it was proposed to a leader; {} {} not reported it "
      "within {} (§5.3)",
      in_quotes(command), names(missing), missing.size() == 1 ? "has" : "have",
      erase::duration_text(within)));
}

void Cluster::expect_progress(const std::vector<NodeId>& among) {
  constexpr int tries = 5;  // the leader may step down before it commits
  for (int i = 1; i < tries; ++i) {
    const std::string command = propose(wait_for_leader(among));
    const auto has_it = [&](NodeId id) { return has_executed(id, command); };
    const auto have_all = [&] { return std::ranges::all_of(or_members(among), has_it); };
    if (world_.run_until(have_all, election_bound() / 4)) return;
  }
  wait_until_committed(propose(wait_for_leader(among)), or_members(among), election_bound());
}

void Cluster::expect_agreement() {
  expect_progress();
  const auto has_all = [this](NodeId id) {
    return end_of_log(id) == end_of_log(servers_.front()) &&
           figure3_.committed_at(id) == figure3_.committed().size();
  };
  const auto agree = [&] { return std::ranges::all_of(servers_, has_all); };
  if (world_.run_until(agree, election_bound())) return;
  std::string state;
  for (const NodeId id : servers_) {
    state += fmt::format("{}{} has committed {} commands, and its log ends before index {}",
                         state.empty() ? "" : "; ", name(id), figure3_.committed_at(id),
                         number(end_of_log(id)));
  }
  fail("expected equal logs, because all servers are connected (§5.3): " + state);
}

}  // namespace octet::raft::trial
