#include "graders/stage7-crdt-bft/generals/generals_scenario.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "graders/harness/graded_test.h"

namespace octet::generals::grader {
namespace {

using grading::fail;
using Path = std::vector<GeneralId>;

std::string to_string(Order order) {
  return order == Order::attack ? "attack" : "retreat";
}

/// Formats a message as "5 tells 7: 2 says that 1 says attack".
std::string to_string(const Message& message) {
  if (message.path.empty()) return to_string(message.order);

  std::string said = to_string(message.order);
  for (std::size_t i = 0; i + 1 < message.path.size(); ++i) {
    said = fmt::format("{} says {}{}", message.path[i], i == 0 ? "" : "that ", said);
  }
  return fmt::format("{} tells {}: {}", message.path.back(), message.to, said);
}

class Rounds {
 public:
  explicit Rounds(const Scenario& scenario) : scenario_(scenario) {
    const Config config{scenario.generals, scenario.max_traitors};
    for (const GeneralId id : scenario.generals) {
      if (!scenario.traitors.contains(id)) loyal_.emplace(id, make_general(config, id));
    }
  }

  /// Plays all rounds and returns what run_scenario() does.
  Violation play() {
    const GeneralId commander = scenario_.generals.front();
    const auto loyal = loyal_.extract(commander);
    if (!loyal.empty()) send(commander, loyal.mapped()->command(scenario_.order));

    for (round_ = 1; round_ <= scenario_.max_traitors + 1; ++round_) {
      for (const GeneralId traitor : scenario_.traitors) {
        // The commander speaks in the first round, and the lieutenants in all later ones.
        const bool is_its_turn = (traitor == commander) == (round_ == 1);
        if (is_its_turn) lie_on_all_paths(traitor, {commander});
      }
      end_round();
    }

    check_decisions(/*is_commander_loyal=*/!loyal.empty());
    return violation_;
  }

 private:
  /// Has the traitor send a message for every possible path with the given prefix.
  void lie_on_all_paths(GeneralId traitor, const Path& path) {
    if (path.size() == round_) {
      send_traitor_messages(path);
      return;
    }

    const bool is_sender_next = path.size() + 1 == round_;
    for (const GeneralId next : scenario_.generals) {
      if ((next == traitor) != is_sender_next || std::ranges::contains(path, next)) continue;
      Path longer = path;
      longer.push_back(next);
      lie_on_all_paths(traitor, longer);
    }
  }

  void send_traitor_messages(const Path& path) {
    for (const auto& [to, general] : loyal_) {
      if (std::ranges::contains(path, to)) continue;
      const std::optional<Order> order = scenario_.strategy(path, to);
      if (!order) continue;
      traitor_messages_.push_back({to, path, *order});
      sent_[to].push_back(traitor_messages_.back());
    }
  }

  /// Validates a loyal general's messages and queues them for the next round.
  void send(GeneralId from, const std::vector<Message>& messages) {
    for (const Message& message : messages) {
      const std::string violation = find_violation(from, message);
      if (violation.empty()) {
        sent_[message.to].push_back(message);
      } else if (violation_.empty()) {
        violation_ = fmt::format("general {} sends the message \"{}\", {}", from,
                                 to_string(message), violation) +
                     cite("7e.4");
      }
    }
  }

  /// Returns a clause that says why the message is invalid, or "" after recording a valid one.
  std::string find_violation(GeneralId from, const Message& message) {
    const Path& path = message.path;
    if (path.empty() || path.front() != scenario_.generals.front() || path.back() != from) {
      return "whose path does not lead from the commander to the sender";
    }

    if (round_ > scenario_.max_traitors) return "after the last round";
    if (path.size() != round_ + 1) {
      return fmt::format("although a path of this length belongs in round {}", path.size());
    }
    if (std::ranges::contains(path, message.to)) return "to a general on its path";
    if (!std::ranges::contains(scenario_.generals, message.to)) return "to an unknown general";
    return relayed_.emplace(path, message.to).second ? "" : "again";
  }

  void end_round() {
    auto sent = std::exchange(sent_, {});
    for (const auto& [id, general] : loyal_) {
      send(id, general->receive(sent[id]));
      if (round_ > scenario_.max_traitors) continue;
      for (const Message& received : sent[id]) expect_relayed(received);
    }
  }

  void expect_relayed(Message message) {
    if (message.order == Order::retreat) return;  // silence also means retreat

    message.path.push_back(message.to);
    for (const GeneralId to : scenario_.generals) {
      if (std::ranges::contains(message.path, to) || relayed_.contains({message.path, to}))
        continue;
      message.to = to;
      if (!violation_.empty()) return;
      violation_ = fmt::format("expected the message \"{}\"; general {} does not send it",
                               to_string(message), message.path.back()) +
                   cite("7e.4");
    }
  }

  /// Whether the commander is a traitor, and has told no loyal lieutenant to attack.
  bool is_attack_never_ordered() const {
    return scenario_.traitors.contains(scenario_.generals.front()) &&
           std::ranges::none_of(traitor_messages_, [](const Message& lie) {
             return lie.path.size() == 1 && lie.order == Order::attack;
           });
  }

  void check_decisions(bool is_commander_loyal) {
    std::optional<std::pair<GeneralId, Order>> first;
    for (const auto& [id, general] : loyal_) {
      const Order decision = general->decide();
      if (is_commander_loyal && decision != scenario_.order) {
        fail_with(
            fmt::format("the loyal commander orders {}, so general {} must obey; it decides {}",
                        to_string(scenario_.order), id, to_string(decision)) +
            cite("7e.2"));
      }

      if (decision == Order::attack && is_attack_never_ordered()) {
        fail_with(fmt::format("the commander has told no loyal lieutenant to attack, so general {} "
                              "must retreat; it decides attack",
                              id) +
                  cite("7e.3"));
      }

      if (!first) first = {id, decision};
      if (decision == first->second) continue;
      fail_with(fmt::format("expected all loyal lieutenants to decide the same; general {} decides "
                            "{}, and general {} decides {}",
                            first->first, to_string(first->second), id, to_string(decision)) +
                cite("7e.1"));
    }
  }

  [[noreturn]] void fail_with(const Violation& what) const {
    grading::log_step(fmt::format("the generals are {}, the commander first",
                                  fmt::join(scenario_.generals, ", ")));
    if (!scenario_.traitors.empty()) {
      grading::log_step(fmt::format("traitors: {}", fmt::join(scenario_.traitors, ", ")));
    }

    for (const Message& message : traitor_messages_) grading::log_step(to_string(message));
    fail(what);
  }

  const Scenario& scenario_;
  std::map<GeneralId, std::unique_ptr<AnyGeneral>> loyal_;  // without the commander
  std::size_t round_ = 0;
  std::map<GeneralId, std::vector<Message>> sent_;  // by receiver, for the end of the round
  std::set<std::pair<Path, GeneralId>> relayed_;
  Violation violation_;  // the first violation of 7e.4
  std::vector<Message> traitor_messages_;
};

}  // namespace

std::vector<GeneralId> generals(std::size_t count) {
  const std::vector<GeneralId> pool = {30, 4, 17, 9, 22, 0, 260, 12, 38, 3};
  return {pool.begin(), pool.begin() + static_cast<std::ptrdiff_t>(count)};
}

Violation run_scenario(const Scenario& scenario) {
  return Rounds(scenario).play();
}

}  // namespace octet::generals::grader
