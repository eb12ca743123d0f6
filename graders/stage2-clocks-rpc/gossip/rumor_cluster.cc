#include "graders/stage2-clocks-rpc/gossip/rumor_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <optional>
#include <set>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "runtime/describe.h"
#include "runtime/text/untrusted_text.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::gossip::rumor::grader {
namespace {

Description shown(const std::string& rumor) {
  return rumor.size() > 40 ? fmt::format("a rumor of {} bytes", rumor.size())
                           : quote(printable(rumor));
}

}  // namespace

RumorCluster::RumorCluster(sim::World& world, const Options& options) : world_(world) {
  config_.fanout = options.fanout;
  config_.round_interval = options.round_interval;
  for (std::size_t i = 0; i < options.size; ++i) {
    config_.members.push_back(static_cast<std::uint32_t>(7 * i * (options.size + 1) % 997 + 2));
  }

  observation_ = world.observe([this](const sim::Envelope& message) {
    sent_.push_back({message.from, message.to, world_.now()});
  });
  for (const NodeId id : config_.members) {
    world.add(id, [config = config_] { return grading::audited<make_rumor>(config); });
    world.listen<Output>(id, [this, id](const Output& output) {
      ++deliveries_[id][std::get<Delivered>(output).rumor];
    });
  }
}

void RumorCluster::broadcast(NodeId id, const std::string& rumor) {
  broadcasts_.push_back(rumor);
  sent_before_ = sent_.size();
  world_.input(id, Input(Broadcast{rumor}));
}

std::int64_t RumorCluster::max_spread_rounds() const {
  // 2g.1 allows 10 (2 + log2 n) rounds.
  constexpr std::int64_t per_doubling = 10;
  return per_doubling * static_cast<std::int64_t>(std::bit_width(size()) + 1);
}

bool RumorCluster::has_delivered(NodeId id, const std::string& rumor) const {
  const auto by = deliveries_.find(id);
  return by != deliveries_.end() && by->second.contains(rumor);
}

std::size_t RumorCluster::count_reached(const std::string& rumor) const {
  return static_cast<std::size_t>(
      std::ranges::count_if(config_.members, [&](NodeId id) { return has_delivered(id, rumor); }));
}

void RumorCluster::expect_delivered_by_all(const std::string& rumor) {
  const auto all_delivered = [&] { return count_reached(rumor) == size(); };
  if (world_.run_until(all_delivered, max_spread_rounds() * config_.round_interval)) return;
  world_.fail("all processes hear a rumor",
              describe("all {} processes must have heard {} after {} rounds, but only {} have",
                       size(), shown(rumor), max_spread_rounds(), count_reached(rumor)) +
                  cite("2g.1"));
}

void RumorCluster::expect_a_full_round(NodeId id) {
  const Duration latest = world_.now() + config_.round_interval;
  world_.run_for(2 * config_.round_interval);

  std::optional<Duration> begin;
  std::set<NodeId> reached;
  for (std::size_t i = sent_before_; i < sent_.size(); ++i) {
    const Message& message = sent_.at(i);
    if (message.from != id) continue;
    if (!begin) begin = message.at;
    if (*begin <= latest && message.at < *begin + config_.round_interval)
      reached.insert(message.to);
  }

  const std::size_t expected = std::min(config_.fanout, size() - 1);
  if (reached.size() >= expected) return;
  world_.fail("a round reaches `fanout` members",
              describe("process {} must begin a round within round_interval and send to {} "
                       "different members in it, but it sends to {}",
                       id, expected, reached.size()) +
                  cite("2g.3"));
}

void RumorCluster::expect_a_round_in_time(NodeId id) {
  const auto check = [this, id, before = sent_before_, rumor = broadcasts_.back()] {
    for (std::size_t i = before; i < sent_.size(); ++i) {
      if (sent_.at(i).from == id) return;
    }
    world_.fail("a round begins in time",
                describe("process {} must begin a round within round_interval after it hears {}, "
                         "but it sends nothing",
                         id, shown(rumor)) +
                    cite("2g.3"));
  };

  // Allow 10% extra, because messages can be held up by disk writes.
  world_.at(world_.now() + config_.round_interval * 11 / 10, check);
}

void RumorCluster::expect_spreading(const std::string& rumor, std::size_t others) {
  if (count_reached(rumor) > others) return;
  world_.fail("a rumor does not wait",
              describe("later rumors must not delay {}, but many rounds after its Broadcast only "
                       "{} of {} processes have heard it",
                       shown(rumor), count_reached(rumor), size()) +
                  cite("2g.3"));
}

void RumorCluster::expect_delivered_once() const {
  for (const auto& [id, rumors] : deliveries_) {
    for (const auto& [rumor, times] : rumors) {
      if (!std::ranges::contains(broadcasts_, rumor)) {
        world_.fail(
            "only broadcast rumors are delivered",
            describe("process {} reports {}, but no application broadcast it", id, shown(rumor)) +
                cite("2g.1"));
      }
      if (times > 1) {
        world_.fail("each process reports a rumor once",
                    describe("process {} must report a rumor once, but reports it {} times: {}", id,
                             times, shown(rumor)) +
                        cite("2g.1").as(FailureKind::safety));
      }
    }
  }
}

void RumorCluster::expect_silence() {
  const std::size_t before = sent_.size();
  if (before == 0 && size() > 1)
    world_.fail("processes send messages",
                "a rumor must spread by messages, but no process has sent one" + cite("2g.3"));

  world_.run_for(20 * config_.round_interval);
  if (sent_.size() == before) return;
  world_.fail("messages stop",
              fmt::format("messages must have stopped by now, but there are {} in 20 rounds",
                          sent_.size() - before) +
                  cite("2g.2"));
}

void RumorCluster::expect_fanout() const {
  for (const Message& message : sent_) {
    if (message.from != message.to) continue;
    world_.fail("no process sends to itself",
                describe("a process must not send to itself, but process {} does", message.from) +
                    cite("2g.3"));
    return;
  }
  for (const NodeId id : config_.members) expect_fanout(id);
}

void RumorCluster::expect_fanout(NodeId id) const {
  std::vector<Duration> sends;  // in ascending order
  std::vector<Duration> arrivals;
  for (const Message& message : sent_) {
    if (message.from == id) sends.push_back(message.at);
    if (message.to == id) arrivals.push_back(message.at);
  }

  const auto count = [](const std::vector<Duration>& times, Duration after, Duration until) {
    return std::ranges::upper_bound(times, until) - std::ranges::upper_bound(times, after);
  };

  for (const Duration now : sends) {
    const auto sent = count(sends, now - config_.round_interval, now);
    const auto received = count(arrivals, now - 2 * config_.round_interval, now);
    constexpr std::int64_t rounds_per_window = 2;
    const auto limit = rounds_per_window * static_cast<std::int64_t>(config_.fanout) + received;
    if (sent <= limit) continue;
    world_.fail("no more than the fanout",
                describe("process {} may send {} messages per round_interval ({} for two rounds, "
                         "plus {} replies), but it sends {}",
                         id, limit, limit - received, received, sent) +
                    cite("2g.3"));
    return;
  }
}

}  // namespace octet::gossip::rumor::grader
