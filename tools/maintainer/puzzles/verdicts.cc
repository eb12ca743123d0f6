#include "tools/maintainer/puzzles/verdicts.h"

#include <algorithm>
#include <functional>

namespace octet::play {
namespace {

constexpr std::size_t max_combinations = 3'000'000;

/// Returns the index of `value` in `all`, appending it if it is new.
template <class Value>
std::size_t place_of(const Value& value, std::vector<Value>& all) {
  const auto place = static_cast<std::size_t>(std::ranges::find(all, value) - all.begin());
  if (place == all.size()) all.push_back(value);
  return place;
}

}  // namespace

Verdicts verdicts_of(Game& game, const std::set<Id>& hosts, const std::string& goal) {
  Verdicts verdicts;
  const std::size_t size = game.catalog().model.nodes.size();
  std::vector<std::vector<std::string>> looks(size);
  std::vector<std::vector<Id>> examples(size);  // one representative host per class
  for (const Id id : hosts) {
    const model_checker::Host& host = game.host(id);
    verdicts.looks[id] = place_of(encode(host.outputs) + game.view_of(id), looks[host.index]);
    examples[host.index].resize(looks[host.index].size(), id);
  }

  std::size_t combinations = 1;
  for (const auto& of_node : examples) combinations *= of_node.size();
  if (combinations > max_combinations) {
    throw std::runtime_error("the nodes have too many views and outputs; allow fewer moves");
  }

  // Choose a host for each node in turn. Equal branches are stored once, and the root comes last.
  std::vector<Id> chosen(size);
  const std::function<std::size_t(std::size_t)> decide = [&](std::size_t index) {
    if (index == size) return place_of(game.verdict({chosen}, goal), verdicts.words);
    std::vector<std::size_t> branch;
    for (const Id host : examples[index]) {
      chosen[index] = host;
      branch.push_back(decide(index + 1));
    }
    if (index > 0) return place_of(branch, verdicts.branches);
    verdicts.branches.push_back(branch);
    return verdicts.branches.size() - 1;
  };
  decide(0);
  return verdicts;
}

}  // namespace octet::play
