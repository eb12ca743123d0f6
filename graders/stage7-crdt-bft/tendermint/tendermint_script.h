#pragma once

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <map>
#include <ranges>
#include <string_view>
#include <utility>
#include <vector>

#include "graders/harness/world/audit.h"
#include "graders/stage7-crdt-bft/byzantine/chain_cluster.h"

namespace octet::tendermint::grader {

using namespace chain;

inline const Part part = {.id = "7i", .make_replica = grading::audited<make_replica, View>};

/// Fails the run on any vote that breaks the rules (tendermint_votes.cc).
void watch_votes(const World& world, Cluster& cluster);

/// Returns the replicas, rotated to start at index `first`.
inline std::vector<NodeId> rotated(const Cluster& cluster, std::size_t first) {
  std::vector<NodeId> replicas = cluster.replicas();
  std::ranges::rotate(replicas, replicas.begin() + static_cast<std::ptrdiff_t>(first));
  return replicas;
}

/// Open links in each step of a round. For example, "AB>C D>AB" delivers from A and B to C, and
/// from D to A and B. Messages to oneself always arrive.
struct Round {
  std::string_view proposal = {};
  std::string_view prevotes = {};
  std::string_view precommits = {};
  std::string_view gossip = {};
};

/// Drops every message that the rounds do not allow, until the next heal(). Replicas A, B, C and D
/// propose in turn, and c is a twin of C.
///
/// Instead of decoding messages, we infer the step by counting them in the order used by gossip.cc.
/// Other designs will just see a very lossy network.
class Script {
 public:
  /// Submits a command at A, B, C, D and, if present, c. Requires a new world with `fixed_latency`.
  Script(World& world, Cluster& cluster, const std::vector<NodeId>& nodes,
         std::vector<Round> rounds)
      : world_(world), rounds_(std::move(rounds)) {
    for (std::size_t i = 0; i < nodes.size(); ++i) names_[nodes[i]] = "ABCDc"[i];
    world.run_for(latency / 2);
    world.delay([this](const sim::Envelope&) { return is_gossip(); }, latency / 2);
    world.drop([this](const sim::Envelope& sent) { return !is_delivered(sent.from, sent.to); });

    // Submit A's command last, so that it doesn't come first in any other replica's block.
    for (const NodeId id : nodes | std::views::reverse) cluster.submit(id);
  }

  /// Returns the latest round in which any replica has sent a message, counting from 0.
  std::size_t round() const { return latest_round_; }

 private:
  /// Position of one link in the script.
  struct LinkState {
    std::size_t round = 0;
    std::size_t sent = 0;  // steps of this round that the sender has passed
    bool has_begun = false;
  };

  /// Periodic gossip is sent at multiples of the latency, whereas all other messages are offset by
  /// half.
  bool is_gossip() const { return world_.now() % latency == Duration(); }

  bool is_delivered(NodeId from, NodeId to) {
    if (from == to) return true;
    const char sender = names_.at(from);
    LinkState& state = link_states_[{from, to}];

    std::string_view Round::* step = &Round::gossip;
    if (!is_gossip()) {
      // A link's first message carries the submitted command, which we drop.
      if (!std::exchange(state.has_begun, true)) return false;
      step = next_step(sender, state);
    }
    return state.round < rounds_.size() &&
           allows(rounds_[state.round].*step, sender, names_.at(to));
  }

  /// Counts a message on the link and returns the step to which it belongs.
  std::string_view Round::* next_step(char sender, LinkState& state) {
    constexpr std::size_t steps_per_round = 3;
    if (state.sent == steps_per_round) {
      state = {.round = state.round + 1, .sent = 0, .has_begun = true};
    }

    // Everyone but the proposer skips the first step.
    const char proposer = "ABCD"[state.round % 4];
    if (state.sent == 0 && std::toupper(sender) != proposer) ++state.sent;

    latest_round_ = std::max(latest_round_, state.round);
    ++state.sent;
    if (state.sent == 1) return &Round::proposal;
    return state.sent == 2 ? &Round::prevotes : &Round::precommits;
  }

  static bool allows(std::string_view links, char sender, char receiver) {
    for (const auto word : std::views::split(links, ' ')) {
      const std::string_view link(word.begin(), word.end());
      const std::size_t arrow = link.find('>');
      if (link.find(sender) < arrow && link.find(receiver, arrow) != link.npos) return true;
    }
    return false;
  }

  World& world_;
  std::map<NodeId, char> names_;
  std::vector<Round> rounds_;
  std::map<std::pair<NodeId, NodeId>, LinkState> link_states_;
  std::size_t latest_round_ = 0;
};

}  // namespace octet::tendermint::grader
