#include "graders/stage4-raft/paxos/acceptor_checker.h"

#include <algorithm>
#include <utility>

#include "graders/stage4-raft/text.h"
#include "runtime/describe.h"

namespace octet::paxos::grader {

using raft::grader::in_quotes;
using raft::grader::name;
using raft::grader::number;

AcceptorChecker::AcceptorChecker(sim::World& world, const std::vector<NodeId>& ids, Rules rules)
    : world_(world), rules_(std::move(rules)) {
  for (const NodeId id : ids) acceptors_[id];
  world.always("what the disks hold", [this] {
    note_durable_state();
    return "";
  });
}

void AcceptorChecker::note_durable_state() {
  for (auto& [id, acceptor] : acceptors_) {
    if (!acceptor.has_changed || !world_.is_up(id) || !world_.is_durable(id)) continue;
    acceptor.has_changed = false;
    acceptor.durable = acceptor.now;
    for (const auto& [slot, vote] : acceptor.now.votes) {
      slots_[slot][vote].durable.insert(id);
    }
  }
}

Violation AcceptorChecker::observe(NodeId id, const multi_paxos::View& view, bool has_restarted) {
  Acceptor& acceptor = acceptors_.at(id);
  State state{.promised = view.promised, .learned = view.status.commit_index};
  for (const multi_paxos::Vote& vote : view.votes) {
    if (vote.slot > state.learned) state.votes[vote.slot] = {vote.ballot, vote.entry.command};
  }

  const State before = std::exchange(acceptor.now, std::move(state));
  const State& now = acceptor.now;
  acceptor.has_changed = true;
  acceptor.max_promised = std::max(acceptor.max_promised, now.promised);
  acceptor.max_learned = std::max(acceptor.max_learned, now.learned);

  if (has_restarted) {
    withdraw_lost_votes(id, now);
    return check_monotonic(id, acceptor.durable, now, "after its restart");
  }

  for (const auto& [slot, vote] : now.votes) {
    const auto old = before.votes.find(slot);
    if (old != before.votes.end() && old->second == vote) continue;
    Violation violation =
        may_be_learned(slot, vote) ? Violation() : cast(id, slot, vote, before.promised);
    if (!violation.empty()) return violation;
    slots_[slot][vote].voters.insert(id);
    ++acceptor.votes;
  }
  return check_monotonic(id, before, now, "now");
}

void AcceptorChecker::withdraw_lost_votes(NodeId id, const State& now) {
  for (auto slot = slots_.upper_bound(now.learned); slot != slots_.end(); ++slot) {
    const auto kept = now.votes.find(slot->first);
    for (auto& [vote, tally] : slot->second) {
      if (kept == now.votes.end() || kept->second.ballot < vote.ballot) tally.voters.erase(id);
    }
    std::erase_if(slot->second, [](const auto& each) { return each.second.voters.empty(); });
  }
}

Violation AcceptorChecker::check_monotonic(NodeId id, const State& before, const State& now,
                                           std::string_view when) const {
  if (now.promised < before.promised) {
    return describe("{} has promised ballot {}, but {} its promise is back at ballot {}", name(id),
                    number(before.promised), when, number(now.promised)) +
           rules_.promises;
  }

  for (const auto& [slot, vote] : before.votes) {
    const auto kept = now.votes.find(slot);
    const bool has_one = kept != now.votes.end();
    if (slot <= now.learned || (has_one && kept->second == vote)) continue;
    if (has_one && (kept->second.ballot > vote.ballot || may_be_learned(slot, kept->second)))
      continue;
    if (may_be_learned(slot, vote)) continue;
    return describe("{} has voted for {}, but {} it shows {}", name(id), to_string(slot, vote),
                    when, has_one ? "a vote for " + to_string(slot, kept->second) : "no vote") +
           rules_.promises;
  }
  return "";
}

Violation AcceptorChecker::cast(NodeId id, Index slot, const Vote& vote, Term promised) {
  const auto votes_for = [&] {
    return describe("{} votes for {}", name(id), to_string(slot, vote));
  };

  if (vote.ballot < promised) {
    return describe("{}, although it has promised ballot {}", votes_for(), number(promised)) +
           rules_.promises;
  }

  Tally& own = slots_[slot][vote];
  own.voters.insert(id);
  own.is_cast = true;

  for (const auto& [other, tally] : slots_[slot]) {
    if (!tally.is_cast || other.ballot > vote.ballot || other.value == vote.value) continue;
    if (other.ballot == vote.ballot) {
      return describe("{}, but that ballot already has the value {}", votes_for(),
                      in_quotes(other.value)) +
             rules_.safe_values;
    }
    if (!is_majority(possible_voters(slot, other))) continue;
    return describe("{}, but {} {} in ballot {}", votes_for(), in_quotes(other.value),
                    is_majority(tally.voters.size()) ? "is chosen" : "can still be chosen",
                    number(other.ballot)) +
           rules_.safe_values;
  }
  return "";
}

/// Counts the acceptors that have cast this vote or still could.
std::size_t AcceptorChecker::possible_voters(Index slot, const Vote& vote) const {
  const std::map<Vote, Tally>& tallies = slots_.at(slot);
  std::set<NodeId> possible;
  for (const auto& [id, acceptor] : acceptors_) {
    if (acceptor.max_promised <= vote.ballot) possible.insert(id);
  }
  for (const auto& [other, tally] : tallies) {
    if (other.ballot <= vote.ballot) continue;
    for (const NodeId id : tally.voters) possible.erase(id);
  }
  possible.insert(tallies.at(vote).durable.begin(), tallies.at(vote).durable.end());
  return possible.size();
}

/// We count a server that has learned the slot as a voter, because it could have voted and learned
/// in one step, without the vote ever appearing in a View.
bool AcceptorChecker::is_chosen(Index slot, const std::string& value) const {
  const auto are_enough = [&](const std::set<NodeId>& voters) {
    const auto counts = [&](const auto& each) {
      return voters.contains(each.first) || each.second.max_learned >= slot;
    };
    return is_majority(static_cast<std::size_t>(std::ranges::count_if(acceptors_, counts)));
  };
  const auto chooses_it = [&](const auto& each) {
    return each.first.value == value && are_enough(each.second.voters);
  };
  return are_enough({}) ||
         (slots_.contains(slot) && std::ranges::any_of(slots_.at(slot), chooses_it));
}

/// Multi-Paxos allows a View to show the chosen entry in place of the server's vote.
bool AcceptorChecker::may_be_learned(Index slot, const Vote& vote) const {
  return rules_.has_slots && is_chosen(slot, vote.value);
}

bool AcceptorChecker::holds(NodeId id, Index slot, const std::string& value) const {
  const State& now = acceptors_.at(id).now;
  return slot <= now.learned || (now.votes.contains(slot) && now.votes.at(slot).value == value);
}

Description AcceptorChecker::to_string(Index slot, const Vote& vote) const {
  return describe(
      "{} in {}ballot {}", vote.value.empty() ? "an empty entry" : in_quotes(vote.value),
      rules_.has_slots ? fmt::format("slot {} and ", number(slot)) : "", number(vote.ballot));
}

}  // namespace octet::paxos::grader
