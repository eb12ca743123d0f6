#include "graders/stage7-crdt-bft/kademlia/peers.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "graders/harness/world/audit.h"
#include "runtime/describe.h"
#include "runtime/random.h"
#include "runtime/text/untrusted_text.h"

namespace octet::kademlia::grader {
namespace {

const char* name_of(const Input& call) {
  constexpr std::array names = {"Find", "Store", "Get"};
  return names.at(call.index());
}

Description to_string(const std::optional<std::string>& value) {
  return value ? quote(printable(*value)) : "no value";
}

}  // namespace

std::string format_ids(const std::vector<NodeId>& ids) {
  std::string text;
  for (std::size_t i = 0; i < ids.size(); ++i) {
    const char* const separator = i == 0 ? "" : i + 1 == ids.size() ? " and " : ", ";
    text += fmt::format("{}{}", separator, id_text(ids[i]));
  }
  return text.empty() ? "nobody" : text;
}

std::vector<NodeId> random_ids(const sim::World& world, std::size_t count) {
  Random random(world.seed(), "ids");
  std::vector<NodeId> ids;
  while (ids.size() < count) {
    const NodeId id = static_cast<std::uint32_t>(random.next());
    if (!std::ranges::contains(ids, id)) ids.push_back(id);
  }
  return ids;
}

std::vector<Key> random_keys(const sim::World& world, std::size_t count) {
  Random random(world.seed(), "keys");
  std::vector<Key> keys(count);
  for (Key& key : keys) key = static_cast<std::uint32_t>(random.next());
  return keys;
}

Peers::Peers(sim::World& world, const Config& config)
    : world_(world), config_(config), calls_(world) {}

void Peers::add(NodeId id) {
  std::vector<NodeId> seeds = up();
  seeds.push_back(id);
  seeds.resize(std::min<std::size_t>(seeds.size(), 2));
  add(id, seeds);
}

void Peers::add(NodeId id, const std::vector<NodeId>& seeds) {
  Config config = config_;
  config.seeds = seeds;
  ids_.push_back(id);
  world_.add(id, [config] { return grading::audited<make_peer, View>(config); });
  world_.listen<Output>(id, [this, id](const Output& output) { on_output(id, output); });
}

void Peers::join(const std::vector<NodeId>& ids) {
  for (const NodeId id : ids) {
    add(id);
    world_.run_for(std::chrono::seconds(1));
  }
}

std::vector<NodeId> Peers::up() const {
  std::vector<NodeId> up = ids_;
  std::erase_if(up, [this](NodeId id) { return !world_.is_up(id); });
  return up;
}

std::vector<NodeId> Peers::by_distance(Key key) const {
  std::vector<NodeId> nodes = up();
  std::ranges::sort(nodes, {}, [key](NodeId id) { return id.value ^ key.value; });
  return nodes;
}

void Peers::on_output(NodeId from, const Output& output) {
  const std::uint64_t number = std::visit([](const auto& end) { return end.number; }, output);
  const auto call = calls_.end(from, number, output);
  if (!call) {
    world_.fail(
        "each call ends once",
        describe("node {} reports a result for call {}, which is not pending", from, number) +
            cite("7h.5"));
  } else if (calls_[*call].what.index() != output.index()) {
    world_.fail("each call has its own answer",
                describe("node {} reports the wrong type of result for call {}, which is a {}",
                         from, number, name_of(calls_[*call].what)) +
                    cite("7h.5"));
  }
}

std::vector<Output> Peers::run(const std::vector<Call>& calls) {
  std::vector<std::size_t> call_ids;
  for (const auto& [at, what] : calls) {
    const std::uint64_t number = calls_.next_number(at);
    Input input = what;
    std::visit([&](auto& call) { call.number = number; }, input);
    call_ids.push_back(calls_.begin(at, number, input));
    world_.input(at, input);
  }

  const auto ended = [&](std::size_t call) { return calls_[call].end.has_value(); };
  constexpr int max_reply_timeouts = 30;  // 7h.5
  const Duration limit = max_reply_timeouts * config_.reply_timeout;
  world_.run_until([&] { return std::ranges::all_of(call_ids, ended); }, limit);

  std::vector<Output> results;
  for (const std::size_t call : call_ids) {
    if (!ended(call)) {
      fail(describe("node {} must finish its {} within {}, but it has reported no result",
                    calls_[call].node, name_of(calls_[call].what), codec::duration_text(limit)) +
           cite("7h.5"));
    }
    results.push_back(*calls_[call].end);
  }
  return results;
}

void Peers::expect_closest(const std::vector<Key>& keys) {
  std::vector<Call> calls;
  for (const NodeId at : up()) {
    for (const Key key : keys) calls.push_back({at, Find{.key = key}});
  }
  const std::vector<Output> results = run(calls);

  for (std::size_t i = 0; i < calls.size(); ++i) {
    const Key key = std::get<Find>(calls[i].what).key;
    std::vector<NodeId> expected = by_distance(key);
    std::erase(expected, calls[i].at);
    expected.resize(std::min(expected.size(), config_.k));
    const std::vector<NodeId>& found = std::get<Found>(results[i]).nodes;
    if (found == expected) continue;
    fail(describe("the closest nodes to key {} are {}, in this order; node {} finds {}",
                  id_text(key), format_ids(expected), calls[i].at, format_ids(found)) +
         (std::ranges::is_permutation(found, expected) ? cite("7h.1") : cite("7h.4")));
  }
}

void Peers::expect_value(Key key, const std::optional<std::string>& value,
                         const Violation& because) {
  std::vector<Call> calls;
  for (const NodeId at : up()) calls.push_back({at, Get{.key = key}});
  const std::vector<Output> results = run(calls);

  for (std::size_t i = 0; i < calls.size(); ++i) {
    const std::optional<std::string>& got = std::get<GetResult>(results[i]).value;
    if (got == value) continue;
    fail(describe("node {} must get {} for key {}, because ", calls[i].at, to_string(value),
                  id_text(key)) +
         because + describe("; it gets {}", to_string(got)));
  }
}

}  // namespace octet::kademlia::grader
