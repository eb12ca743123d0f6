#include "graders/stage4-raft/store/kv_load.h"

#include <fmt/format.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "graders/harness/random.h"

namespace octet::kv::grader {
namespace {

constexpr std::size_t max_open_calls = 12;

class RandomWorkload {
 public:
  RandomWorkload(KvCluster& cluster, grading::Random random) : cluster_(cluster), random_(random) {}

  void call() {
    const NodeId client = cluster_.clients()[random_.below(cluster_.clients().size())];
    const std::string key(1, static_cast<char>('x' + random_.below(3)));
    const std::string value = fmt::format("{},", ++calls_);
    const std::uint64_t kind = random_.below(4);
    if (cluster_.in_flight() >= max_open_calls) return;
    if (kind == 0) cluster_.call(client, Put{key, value});
    if (kind == 1) cluster_.call(client, Append{key, value});
    if (kind == 2) cluster_.call(client, Cas{key, seen(key), value});
    if (kind == 3) gets_[key].push_back(cluster_.call(client, Get{key}));
  }

 private:
  /// The value that a Get of this key returned last.
  std::string seen(const std::string& key) const {
    const auto gets = gets_.find(key);
    if (gets == gets_.end()) return "";
    for (auto get = gets->second.rbegin(); get != gets->second.rend(); ++get) {
      if (cluster_.is_done(*get)) return std::get<Value>(cluster_.result(*get)).value;
    }
    return "";
  }

  KvCluster& cluster_;
  grading::Random random_;
  std::uint64_t calls_ = 0;
  std::map<std::string, std::vector<std::size_t>> gets_;  // calls, by key
};

}  // namespace

void schedule_calls(sim::World& world, KvCluster& cluster, Duration every, Duration until) {
  const auto load =
      std::make_shared<RandomWorkload>(cluster, grading::Random(world.seed(), "calls"));
  for (Duration at = world.now(); at < until; at += every) {
    world.at(at, [load] { load->call(); });
  }
}

}  // namespace octet::kv::grader
