#include "coordinator.h"

#include <algorithm>

namespace octet::shards {

void Coordinator::begin(const Request& request, Age age, const Map& map, Said& said) {
  const auto* single = std::get_if<kv::Operation>(&request.operation);
  const Transaction whole = single != nullptr ? Transaction{.steps = {*single}}
                                              : std::get<Transaction>(request.operation);
  Work work{.age = age, .is_single = single != nullptr};
  for (const auto& [key, value] : whole.expected) {
    work.pieces[shard_of(map, key)].expected[key] = value;
  }
  for (const kv::Operation& step : whole.steps) {
    work.order.push_back(shard_of(map, key_of(step)));
    work.pieces[work.order.back()].steps.push_back(step);
  }
  attempt(work, said);
}

void Coordinator::apply(const BetweenShards& message, Said& said) {
  const auto open = attempts_.find(message.attempt);
  if (open == attempts_.end()) return;
  Attempt& attempt = open->second;
  if (!attempt.commits) {
    if (const auto* vote = std::get_if<Vote>(&message.content)) {
      count(message.attempt, message.from, *vote, said);
    }
    if (std::holds_alternative<Wound>(message.content)) start_again(message.attempt, said);
  } else if (std::holds_alternative<Finished>(message.content)) {
    attempt.awaited.erase(message.from);
    if (attempt.awaited.empty()) attempts_.erase(open);
  }
}

void Coordinator::repeat(Said& said) const {
  for (const auto& [number, attempt] : attempts_) ask_awaited(number, said);
}

bool Coordinator::is_running(const CallId& id) const {
  return std::ranges::any_of(attempts_, [&](const auto& open) {
    return !open.second.commits && open.second.work.age.id == id;
  });
}

void Coordinator::attempt(const Work& work, Said& said) {
  attempts_[++last_].work = work;
  ask_all(last_, said);
}

/// The client gets its result with the decision. Nobody can see the old values afterwards, because
/// each participant keeps its locks until it has written the new ones.
void Coordinator::count(std::uint64_t number, Shard voter, const Vote& vote, Said& said) {
  Attempt& attempt = attempts_.at(number);
  if (const auto* rejected = std::get_if<Rejected>(&vote.result)) {
    said.replies.push_back({attempt.work.age.id, *rejected});
    return decide(number, false, said);
  }
  attempt.votes[voter] = std::get<Committed>(vote.result);
  attempt.awaited.erase(voter);
  if (!attempt.awaited.empty()) return;
  said.replies.push_back({attempt.work.age.id, result_of(attempt)});
  decide(number, true, said);
}

/// The next attempt has another number, so no vote of this one can count for it.
void Coordinator::start_again(std::uint64_t number, Said& said) {
  decide(number, false, said);
  attempt(attempts_.at(number).work, said);
}

void Coordinator::decide(std::uint64_t number, bool commits, Said& said) {
  attempts_.at(number).commits = commits;
  ask_all(number, said);
}

void Coordinator::ask_all(std::uint64_t number, Said& said) {
  Attempt& attempt = attempts_.at(number);
  for (const auto& [participant, piece] : attempt.work.pieces) attempt.awaited.insert(participant);
  ask_awaited(number, said);
}

void Coordinator::ask_awaited(std::uint64_t number, Said& said) const {
  const Attempt& attempt = attempts_.at(number);
  for (const Shard to : attempt.awaited) {
    if (attempt.commits) {
      said.messages.push_back({self_, to, number, Decision{*attempt.commits}});
    } else {
      const Prepare prepare{attempts_.begin()->first, attempt.work.age, attempt.work.pieces.at(to)};
      said.messages.push_back({self_, to, number, prepare});
    }
  }
}

/// Puts the results of the pieces back into the order of the steps.
Result Coordinator::result_of(const Attempt& attempt) {
  Committed all;
  std::map<Shard, std::size_t> taken;
  for (const Shard shard : attempt.work.order) {
    all.results.push_back(attempt.votes.at(shard).results.at(taken[shard]++));
  }
  if (attempt.work.is_single) return all.results.front();
  return all;
}

}  // namespace octet::shards
