// Puzzle recorder, linked with all of a stage's models and mutants (selected using OCTET_VARIANT).
//
//     PROGRAM PART                          checks that random games violate no invariant
//     PROGRAM PART TEST                     checks that a game ends like the test's counterexample
//     PROGRAM PART RUNS NAME TABLE          writes the JSON table for puzzle NAME in the file RUNS
//     PROGRAM PART RUNS NAME TABLE correct  likewise, but requires that the game is unwinnable

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <fstream>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/model_check.h"
#include "graders/harness/world/models.h"
#include "runtime/random.h"
#include "tools/maintainer/puzzles/search.h"
#include "tools/student/play/live.h"

namespace octet::play {
namespace {

model_checker::Model model_of(const std::string& part, const lab::Puzzle& puzzle) {
  for (const grading::NamedModel* const named : grading::NamedModel::all()) {
    if (named->part == part && named->name == puzzle.model) return named->make();
  }
  throw std::runtime_error(fmt::format("part {} has no model {}", part, puzzle.model));
}

/// Plays one random game and throws if it violates an invariant. We vary the rate of faults and
/// timeouts between games to ensure that some games make progress.
void play_at_random(const grading::NamedModel& named, std::uint64_t seed) {
  constexpr int max_moves = 150;
  const model_checker::Model model = named.make();
  LiveGame game(model, /*death=*/{}, /*opening=*/{}, input_order_of(named.name));
  Random random(seed, "player");
  // For each move, we draw up to `calm` times in the hope of a delivery, an input or a restart.
  const std::uint64_t calm = 1 + random.below(12);

  std::vector<std::string> made;
  for (int i = 0; i < max_moves && game.verdict().empty(); ++i) {
    std::vector<std::string> moves = game.moves();
    moves.emplace_back("wait.1000");
    std::string move;
    for (std::uint64_t tries = 0; tries < calm && !fits(move, "deliver.*"); ++tries) {
      move = moves[random.below(moves.size())];
      if (fits(move, "input.*") || fits(move, "restart.*")) break;
    }

    // The suffix "!N" crashes the node after N effects of the handler.
    const bool crashes_inside = model.max_crashes > 0 && random.below(10 * calm) == 0;
    if (crashes_inside) move += fmt::format("!{}", 1 + random.below(3));
    if (game.play(move)) made.push_back(move);
  }

  if (game.verdict().empty()) return;
  throw std::runtime_error(
      fmt::format("a random game of the model {} failed: {}; the moves were: {}", named.name,
                  game.verdict(), fmt::join(made, " ")));
}

void try_models(const std::string& part) {
  constexpr std::uint64_t games = 60;
  for (const grading::NamedModel* const named : grading::NamedModel::all()) {
    for (std::uint64_t seed = 0; seed < games && named->part == part; ++seed)
      play_at_random(*named, seed);
  }
}

/// Exits from inside the test once it has a counterexample, which a game must then repeat.
void try_counterexample(const std::string& name) {
  grading::on_counterexample = [](const model_checker::Model& model,
                                  const model_checker::Result& result) {
    if (result.violation.is_timeout) std::_Exit(0);  // a missed goal breaks no invariant

    const Opening opening = opening_of(model, result.trace);
    LiveGame game(model, /*death=*/{}, opening);
    for (const std::string& move : opening.moves) game.play(move);

    const bool is_same = !game.verdict().empty() && result.violation.text.contains(game.verdict());
    if (!is_same) {
      fmt::print(stderr, "the test reports \"{}\", but the game \"{}\" after {}\n",
                 std::string(result.violation.text), game.verdict(), fmt::join(opening.moves, " "));
    }
    std::_Exit(is_same ? 0 : 1);
  };

  for (const grading::GradedTest& test : grading::graded_tests()) {
    if (test.suite + "." + test.name == name) test.body();
  }
}

nlohmann::json record(const std::string& part, const lab::Puzzle& puzzle, bool must_win) {
  const model_checker::Model model = model_of(part, puzzle);
  Rows rows(model, puzzle);
  if (rows.is_won(rows.start().hosts))
    throw std::runtime_error("the puzzle is already won before the first move");

  const Solution solution = solve(rows, must_win);
  const bool can_win = (!solution.has_seen_all && saturate(rows)) || solution.moves;
  if (can_win != must_win) {
    throw std::runtime_error(can_win ? "the puzzle can also be won against the correct protocol"
                                     : "the puzzle has no solution");
  }

  const std::size_t size = rows.size();
  const double wins = random_wins(rows);
  if (rows.size() > size)
    throw std::runtime_error("a random game reached a move that is missing from the table");

  nlohmann::json table = rows.table();
  table.update({{"title", puzzle.title}, {"story", puzzle.story}, {"task", puzzle.task}});
  if (must_win) {
    table.update(
        {{"lesson", puzzle.lesson}, {"solution", replay(rows, *solution.moves)}, {"wins", wins}});
  }
  return table;
}

}  // namespace
}  // namespace octet::play

int main(int argc, char** argv) try {
  using namespace octet::play;
  const std::vector<std::string> words(argv, argv + argc);
  if (argc == 2) {
    try_models(words[1]);
    return 0;
  }
  if (argc == 3) {
    try_counterexample(words[2]);
    return 0;
  }

  const auto puzzle = octet::lab::read_runs(words.at(2)).puzzles.at(words.at(3));
  std::ofstream(words.at(4)) << to_text(record(words[1], puzzle, /*must_win=*/argc == 5));
  return 0;
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return 1;
}
