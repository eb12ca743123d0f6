#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/// Parses a lesson's runs.yaml and a grader's measures.yaml, which describe the runs that the
/// course displays or measures. See docs/maintain/lessons.md for the keys.
namespace octet::lab {

inline constexpr auto runs_file = "runs.yaml";
inline constexpr auto measures_file = "measures.yaml";

/// A tour or a figure: a run of a graded test, with marks that point out a few of its events.
struct MarkedRun {
  struct Mark {
    std::string event;  // pattern; selects the first match after the previous mark
    std::string say = {};
    bool logs = false;  // also draws the nodes' logs after this event in a figure
  };

  std::string title = {};
  std::string test = {};
  std::uint64_t seed = 1;
  int mutant = 0;  // 0 is the reference
  std::chrono::nanoseconds from = {};
  std::chrono::nanoseconds to = std::chrono::nanoseconds::max();
  std::vector<std::string> hide = {};                             // patterns of events to omit
  std::vector<std::pair<std::uint32_t, std::string>> lanes = {};  // node ids and their labels
  std::vector<Mark> marks = {};
};

/// Limits how often a player can make moves that match these shell patterns. Crashing within a
/// handler is also treated as "crash.NODE".
struct Budget {
  int count = 0;
  std::string noun = {};  // such as "crashes"; unused if `count` is 0, which hides the moves
  std::vector<std::string> patterns = {};
};

/// Interactive game based on one of a part's models.
struct Puzzle {
  std::string title = {};
  std::string story = {};
  std::string task = {};
  std::string lesson = {};  // shown after winning
  std::string model = {};
  int mutant = 0;                       // 0 is the reference
  std::string goal = {};                // an invariant to break or a goal to meet; empty: any
  std::vector<std::string> begin = {};  // patterns of opening moves, played automatically
  std::vector<std::string> hide = {};   // fields of views and messages to hide from the player
  std::vector<Budget> budgets = {};     // each move is charged to the first budget that matches it
  bool crash_in_handlers = false;
  bool compare = false;  // the player can also try the moves on the reference
};

enum class Counted { messages, bytes, writes, ms };

/// Cost metric for a graded test, either measured by the simulator or logged by the test.
struct Measure {
  std::string title = {};
  std::string test = {};
  Counted counted = Counted::messages;
  bool is_per_request = false;  // otherwise per run
  std::string heading = {};     // lesson section that discusses this cost
  std::string logged = {};      // if set, the NAME of a NAME=value pair in the test's log
};

/// The contents of either file. Figures and puzzles are keyed by their names.
struct Runs {
  std::optional<MarkedRun> tour = {};
  std::map<std::string, MarkedRun> figures = {};
  std::map<std::string, Puzzle> puzzles = {};
  std::vector<Measure> measures = {};
};

/// Treats a missing file as empty. Throws Failure with the location of the first error.
Runs read_runs(const std::filesystem::path& file);

}  // namespace octet::lab
