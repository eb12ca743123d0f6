#include "graders/stage3-partitioning/quorums/store_workload.h"

#include <fmt/format.h>
#include "runtime/describe.h"

namespace octet::store::grader {
namespace {

constexpr std::size_t applications = 3;        // number of clients at each node
constexpr std::string_view keys = "abcdefgh";  // each letter is one key

}  // namespace

StoreWorkload::StoreWorkload(std::size_t nodes, grading::Random random)
    : Workload(nodes_of_size(nodes), nodes_of_size(nodes), cite("3e.6"), random),
      config_(config_of({.nodes = nodes,
                         .partitions = 8,
                         .request_timeout = 250ms,
                         .retry_interval = 60ms,
                         .repair_interval = 400ms})),
      map_(config_.initial_map),
      random_(random) {}

void StoreWorkload::on_start(NodeId id) {
  processes().input(id, encode(Input(NewMap{map_})));
  if (is_draining_) {
    read_all_keys(id);
    return;
  }
  for (std::size_t i = 0; i < applications; ++i) read(id, any_key());
}

void StoreWorkload::announce(const SlotMap& map) {
  grading::log_step(fmt::format("map {}", static_cast<std::uint64_t>(map.epoch)));
  map_ = map;
  for (const NodeId id : servers()) {
    if (processes().is_up(id)) processes().input(id, encode(Input(NewMap{map_})));
  }
}

std::string StoreWorkload::any_key() {
  return {keys[random_.below(keys.size())]};
}

void StoreWorkload::read(NodeId id, const std::string& key) {
  invoke(id, Get{calls().next_number(id), key});
}

void StoreWorkload::read_all_keys(NodeId id) {
  for (const char key : keys) read(id, {key});
}

void StoreWorkload::write(NodeId id, const std::string& key, const std::string& context) {
  invoke(id, Put{calls().next_number(id), key, fmt::format("{}#{}", key, calls().size()), context});
}

void StoreWorkload::invoke(NodeId id, const Input& input) {
  checker_.begin(calls().begin(id, calls().next_number(id), input), input);
  processes().input(id, encode(input));
}

bool StoreWorkload::on_end(NodeId id, std::size_t call, const Output& output) {
  const Input& asked = calls()[call].what;
  const auto* get = std::get_if<Get>(&asked);
  const std::string key = get != nullptr ? get->key : std::get<Put>(asked).key;
  if (const Violation violation = checker_.end(call, output); !violation.empty()) {
    fail(describe("node {} responded to a {} of {:?}: ", id, get != nullptr ? "Get" : "Put", key) +
         violation);
  }

  // While draining, we only retry failed reads. Otherwise, seven in eight successful reads lead to
  // a write, one of them without the context.
  const auto* got = std::get_if<GetResult>(&output);
  if (is_draining_) {
    if (get != nullptr && got == nullptr) read(id, key);
  } else if (const std::uint64_t next = random_.below(8); got == nullptr || next == 0) {
    read(id, any_key());
  } else {
    write(id, key, next == 1 ? "" : got->context);
  }
  return is_success(output);
}

void StoreWorkload::lose_power_after_a_write() {
  is_draining_ = true;
  wait_until_idle();
  processes().run_for(50ms);  // let the disks go idle, so that they don't delay the response

  const std::string key = any_key();
  const std::vector<NodeId> others = without(servers(), owners_of(map_, key));
  write(others.at(random_.below(others.size())), key, "");
  wait_until_idle();

  processes().kill(servers());
  is_draining_ = false;
}

void StoreWorkload::read_everything() {
  is_draining_ = true;
  wait_until_idle();
  for (const NodeId id : servers()) read_all_keys(id);
  wait_until_idle();
}

void StoreWorkload::wait_until_idle() {
  wait_until([&] { return calls().open().empty(); }, "all open requests succeed");
}

void StoreWorkload::scale_timeouts(int factor) {
  config_.request_timeout *= factor;
  config_.retry_interval *= factor;
}

}  // namespace octet::store::grader
