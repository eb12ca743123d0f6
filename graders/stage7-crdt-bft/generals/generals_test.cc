// Part 7e: loyal lieutenants agree although some generals lie. The tests gradually add traitors,
// whose messages are chosen by a TraitorStrategy (generals_scenario.h).

#include <algorithm>
#include <array>

#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/generals/generals_scenario.h"
#include "testing/random.h"

namespace octet::generals::grader {
namespace {

constexpr std::array orders = {Order::attack, Order::retreat};

/// Shuffles the two orders to prevent a solution from hardcoding the decisions.
std::array<Order, 2> both_orders(grading::Random& random) {
  return grading::one_in(random, 2) ? orders : std::array{Order::retreat, Order::attack};
}

GRADED_TEST(Generals, AllAreLoyal, 1,
            "the lieutenants obey the commander when there are no traitors" + cite("7e.2")) {
  grading::Random random(grading::seed(), "orders");
  for (const std::size_t size : {2U, 3U, 4U, 6U, 7U}) {
    for (std::size_t traitors = 0; 3 * traitors < size; ++traitors) {
      for (const Order order : both_orders(random)) {
        run_scenario({.generals = generals(size), .max_traitors = traitors, .order = order});
      }
    }
  }
}

std::size_t index_of(GeneralId id, const std::vector<GeneralId>& all) {
  return static_cast<std::size_t>(std::ranges::find(all, id) - all.begin());
}

/// Makes each general in turn the sole traitor and tries every assignment of `choices` to the
/// lieutenants, encoded as a number with one digit per lieutenant.
void try_all_strategies(std::size_t size, const std::vector<std::optional<Order>>& choices) {
  const std::vector<GeneralId> all = generals(size);
  std::vector<std::size_t> powers = {1};
  while (powers.size() < size) powers.push_back(powers.back() * choices.size());

  grading::Random random(grading::seed(), "orders");
  for (const GeneralId traitor : all) {
    for (std::size_t combination = 0; combination < powers.back(); ++combination) {
      const TraitorStrategy strategy = [&](const auto&, GeneralId to) {
        const std::size_t place_value = powers[size - 1 - index_of(to, all)];
        return choices[combination / place_value % choices.size()];
      };
      for (const Order order : both_orders(random)) {
        run_scenario({.generals = all,
                      .max_traitors = 1,
                      .traitors = {traitor},
                      .order = order,
                      .strategy = strategy});
      }
    }
  }
}

GRADED_TEST(
    Generals, OneTraitor, 2,
    "whatever a single traitor says, the loyal lieutenants agree, and they obey a loyal commander" +
        cite("7e.1", "7e.2")) {
  for (const std::size_t size : {4U, 5U}) try_all_strategies(size, {Order::attack, Order::retreat});
}

/// The commander skips lieutenant `omitted`, and in the last round the second traitor reports to
/// just the first `recipients` lieutenants.
TraitorStrategy omit_one(const std::vector<GeneralId>& all, std::size_t omitted,
                         std::size_t recipients) {
  return [=](const std::vector<GeneralId>& path, GeneralId to) -> std::optional<Order> {
    const std::size_t index = index_of(to, all);
    const std::size_t round = path.size();
    if (round == 2) return Order::attack;

    const bool is_last_round = round == 3;
    if (index == omitted || (is_last_round && index > recipients)) return std::nullopt;
    return index < omitted || is_last_round ? Order::attack : Order::retreat;
  };
}

GRADED_TEST(Generals, OmittedMessages, 1,
            "the loyal lieutenants agree even if traitors send no message to some of them" +
                cite("7e.3")) {
  try_all_strategies(/*size=*/4, {Order::attack, Order::retreat, std::nullopt});

  const std::vector<GeneralId> all = generals(7);
  for (const std::size_t omitted : {3U, 4U, 5U}) {
    for (const std::size_t recipients : {2U, 3U, 4U, 5U}) {
      const TraitorStrategy strategy = omit_one(all, omitted, recipients);
      run_scenario(
          {.generals = all, .max_traitors = 2, .traitors = {all[0], all[1]}, .strategy = strategy});
    }
  }
}

/// In round i, the traitors send "attack" to the first attackers[i] lieutenants and "retreat" to
/// the rest.
TraitorStrategy equivocate(const std::vector<GeneralId>& all,
                           const std::vector<std::size_t>& attackers) {
  return [=](const std::vector<GeneralId>& path, GeneralId to) {
    return index_of(to, all) <= attackers.at(path.size() - 1) ? Order::attack : Order::retreat;
  };
}

GRADED_TEST(Generals, TwoTraitors, 2,
            "two colluding traitors cannot make five loyal generals disagree" +
                cite("7e.1", "7e.2")) {
  const std::vector<GeneralId> all = generals(7);
  const std::vector<std::set<GeneralId>> pairs = {
      {all[0], all[1]}, {all[0], all[6]}, {all[1], all[2]}, {all[3], all[6]}};

  grading::Random random(grading::seed(), "orders");
  for (const std::set<GeneralId>& traitors : pairs) {
    // A plan has one digit in base 4 per round, which selects between 2 and 5 attackers.
    for (std::size_t plan = 0; plan < 4 * 4 * 4; ++plan) {
      const TraitorStrategy strategy =
          equivocate(all, {2 + plan / 16, 2 + plan / 4 % 4, 2 + plan % 4});
      for (const Order order : both_orders(random)) {
        run_scenario({.generals = all,
                      .max_traitors = 2,
                      .traitors = traitors,
                      .order = order,
                      .strategy = strategy});
      }
    }
  }
}

/// Runs scenarios in which each lie is chosen independently.
void lie_at_random(std::size_t size, std::size_t traitors, int runs) {
  grading::Random random(grading::seed(), "traitors");
  const std::vector<GeneralId> all = generals(size);
  const TraitorStrategy strategy = [&](const auto&, GeneralId) -> std::optional<Order> {
    const std::size_t choice = random.below(5);
    if (choice == 4) return std::nullopt;  // one message in five is omitted
    return orders[choice % 2];
  };

  for (int i = 0; i < runs; ++i) {
    Scenario scenario{.generals = all, .max_traitors = traitors, .strategy = strategy};
    while (scenario.traitors.size() < traitors) scenario.traitors.insert(all[random.below(size)]);
    scenario.order = orders[random.below(2)];
    run_scenario(scenario);
  }
}

/// Creates traitors who lie consistently: within a round, the order depends only on the receiver
/// and, in some rounds, on the first lieutenant of the path.
Scenario colluding_traitors(std::size_t size, std::size_t traitors, grading::Random& random) {
  Scenario scenario{.generals = generals(size), .max_traitors = traitors};
  if (random.below(8) > 0) scenario.traitors.insert(scenario.generals.front());
  while (scenario.traitors.size() < traitors) {
    scenario.traitors.insert(scenario.generals[random.below(size)]);
  }

  scenario.order = orders[random.below(2)];
  const std::uint64_t plan = random.next();
  scenario.strategy = [plan](const std::vector<GeneralId>& path,
                             GeneralId to) -> std::optional<Order> {
    const std::uint64_t round = mix(plan + path.size());
    const GeneralId about = round % 2 == 0 && path.size() > 1 ? path[1] : 0;
    const std::uint64_t word = mix(mix(round ^ to) ^ about);
    if (word % 2 == 0) return Order::attack;

    // Depending on the plan, up to three quarters of the retreats become silence.
    const bool is_silent = word / 2 % 4 < plan % 4;
    return is_silent ? std::nullopt : std::optional(Order::retreat);
  };
  return scenario;
}

GRADED_TEST(
    Generals, RandomTraitors, 1,
    "up to three traitors who send arbitrary messages cannot make the loyal generals disagree" +
        cite("7e.1", "7e.2", "7e.3")) {
  lie_at_random(/*size=*/7, /*traitors=*/1, /*runs=*/50);
  lie_at_random(/*size=*/7, /*traitors=*/2, /*runs=*/300);
  lie_at_random(/*size=*/8, /*traitors=*/2, /*runs=*/50);
  lie_at_random(/*size=*/9, /*traitors=*/2, /*runs=*/50);
  lie_at_random(/*size=*/10, /*traitors=*/3, /*runs=*/20);

  grading::Random random(grading::seed(), "conspiracies");
  for (std::size_t i = 0; i < 600; ++i) {
    run_scenario(colluding_traitors(/*size=*/7 + i % 2, /*traitors=*/2, random));
  }
  for (std::size_t i = 0; i < 20; ++i) {
    run_scenario(colluding_traitors(/*size=*/10, /*traitors=*/3, random));
  }
}

GRADED_TEST(Generals, NoNeedlessMessages, 1,
            "a lieutenant relays each order once, and only to generals who are not on its path" +
                cite("7e.4")) {
  const auto expect_valid_messages = [](const Scenario& scenario) {
    const Violation violation = run_scenario(scenario);
    if (!violation.empty()) grading::fail(violation);
  };

  for (const std::size_t size : {2U, 4U, 7U, 10U}) {
    for (std::size_t traitors = 0; 3 * traitors < size; ++traitors) {
      expect_valid_messages({.generals = generals(size), .max_traitors = traitors});
    }
  }

  // In this scenario, the commander sends no order to one of the lieutenants.
  const std::vector<GeneralId> all = generals(7);
  expect_valid_messages({.generals = all,
                         .max_traitors = 2,
                         .traitors = {all[0], all[1]},
                         .order = Order::attack,
                         .strategy = omit_one(all, /*omitted=*/4, /*recipients=*/3)});

  grading::Random random(grading::seed(), "conspiracies");
  for (int i = 0; i < 100; ++i) {
    expect_valid_messages(colluding_traitors(/*size=*/7, /*traitors=*/2, random));
  }
}

}  // namespace
}  // namespace octet::generals::grader
