#include "graders/stage3-partitioning/quorums/store_processes.h"

#include <fmt/format.h>

#include <algorithm>

namespace octet::store::trial {
namespace {

constexpr std::size_t applications = 3;        // at each node
constexpr std::string_view keys = "abcdefgh";  // one letter each

}  // namespace

StoreProcesses::StoreProcesses(std::size_t nodes, grading::Random random)
    : nodes_(nodes_of_size(nodes)),
      config_(config_of({.nodes = nodes,
                         .partitions = 8,
                         .request_timeout = 250ms,
                         .retry_interval = 60ms,
                         .repair_interval = 400ms})),
      map_(config_.founding),
      random_(random),
      processes_({.protocol = "octet store",
                  .nodes = nodes_,
                  .make = [this](NodeId) { return make_store_node(config_); },
                  .name = [](NodeId id) { return fmt::format("node {}", id.value); },
                  .on_start = [this](NodeId id) { begin_life(id); },
                  .on_output =
                      [this](NodeId id, const Bytes& bytes) {
                        Output output;
                        decode(bytes, output);
                        hear(id, output);
                      }},
                 random),
      calls_(processes_) {
  processes_.make_whole();
}

void StoreProcesses::begin_life(NodeId id) {
  processes_.input(id, encode(Input(NewMap{map_})));
  if (rests_) return read_all_keys(id);
  for (std::size_t i = 0; i < applications; ++i) read(id, any_key());
}

void StoreProcesses::use(const SlotMap& map) {
  grading::tell(fmt::format("map {}", static_cast<std::uint64_t>(map.epoch)));
  map_ = map;
  for (const NodeId id : nodes_) {
    if (processes_.is_up(id)) processes_.input(id, encode(Input(NewMap{map_})));
  }
}

std::string StoreProcesses::any_key() {
  return {keys[random_.below(keys.size())]};
}

void StoreProcesses::read(NodeId id, const std::string& key) {
  ask(id, Get{calls_.next_number(id), key});
}

void StoreProcesses::read_all_keys(NodeId id) {
  for (const char key : keys) read(id, {key});
}

void StoreProcesses::write(NodeId id, const std::string& key, const std::string& context) {
  ask(id, Put{calls_.next_number(id), key, fmt::format("{}#{}", key, calls_.size()), context});
}

void StoreProcesses::ask(NodeId id, const Input& input) {
  rules_.begin(calls_.begin(id, calls_.next_number(id), input), input);
  processes_.input(id, encode(input));
}

void StoreProcesses::hear(NodeId id, const Output& output) {
  const auto call = calls_.end(id, number_of(output), output);
  if (!call) {
    fail(fmt::format("node {} answers request {}, but has no such request in flight (3e.6)",
                     id.value, number_of(output)));
  }
  const Input& asked = calls_[*call].what;
  const auto* get = std::get_if<Get>(&asked);
  const std::string key = get != nullptr ? get->key : std::get<Put>(asked).key;
  if (const std::string wrong = rules_.end(*call, output); !wrong.empty()) {
    fail(fmt::format("node {} answered a {} of {:?}: {}", id.value, get != nullptr ? "Get" : "Put",
                     key, wrong));
  }
  if (is_success(output) && *call >= waited_for_) ++done_[id];

  const auto* got = std::get_if<Got>(&output);
  if (rests_) {
    if (get != nullptr && got == nullptr) read(id, key);
    return;
  }
  const std::uint64_t next = random_.below(8);
  if (got == nullptr || next == 0) return read(id, any_key());
  write(id, key, next == 1 ? "" : got->context);
}

void StoreProcesses::wait_until_done(std::size_t requests) {
  waited_for_ = calls_.size();
  done_.clear();
  const auto are_done = [&] {
    return std::ranges::all_of(nodes_, [&](NodeId id) { return done_[id] >= requests; });
  };
  wait_until(are_done, fmt::format("each node completes {} more requests", requests));
}

void StoreProcesses::lose_power_after_a_write() {
  rests_ = true;
  wait_until_idle();
  processes_.run_for(50ms);  // otherwise a busy disk would delay the answer
  const std::string key = any_key();
  const std::vector<NodeId> others = without(nodes_, owners_of(map_, key));
  write(others.at(random_.below(others.size())), key, "");
  wait_until_idle();
  processes_.kill(nodes_);
  rests_ = false;
}

void StoreProcesses::read_everything() {
  rests_ = true;
  wait_until_idle();
  for (const NodeId id : nodes_) read_all_keys(id);
  wait_until_idle();
}

void StoreProcesses::wait_until_idle() {
  wait_until([&] { return calls_.open().empty(); }, "all open requests succeed");
}

void StoreProcesses::wait_until(const std::function<bool()>& condition, const std::string& what) {
  if (processes_.run_until(condition, [this] { slow_down(); })) return;
  fail(
      fmt::format("expected that {}; this has not happened after 30 s, though all nodes run and "
                  "reach each other (3e.6)",
                  what));
}

/// On a busy machine a request may get no answer within its timeout.
void StoreProcesses::slow_down() {
  grading::tell("no progress: from here on requests have four times as much time");
  is_slow_ = true;
  config_.request_timeout *= 4;
  config_.retry_interval *= 4;
  processes_.kill(nodes_);
  processes_.make_whole();
}

}  // namespace octet::store::trial
