// Scores the explainer on saved runs of mutants: does the first screen show a step that has run the
// faulty code? ./lab test causes records the runs (viewer/explain/README.md).
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>

#include "graders/harness/results/scorecard.h"
#include "runtime/support/exit_status.h"
#include "runtime/trace/json_lines.h"
#include "tools/maintainer/causes/mark.h"
#include "viewer/explain/story.h"

namespace octet::causes {
namespace {

namespace fs = std::filesystem;
using explain::Number;

/// Returns the steps that have printed the mark, and erases it, so that no explanation can use it.
std::set<Number> take_marks(trace::Trace& trace) {
  std::set<Number> marked;
  for (Number number = 1; number <= trace.events.size(); ++number) {
    std::string& printed = trace.events[number - 1].printed;
    if (printed.contains(mark)) marked.insert(number);
    printed.clear();
  }
  return marked;
}

/// Returns what ./lab grade prints in a terminal of 80 by 24, when the part's other tests pass.
std::string first_screen(const trace::Trace& trace, const std::string& part,
                         const std::vector<explain::StoryLine>& story) {
  grading::Outcome outcome{.messages = {std::string(trace.violation)},
                           .trace_file = "run.trace",
                           .events = trace.events.size(),
                           .can_be_played = trace.world == "search",
                           .setup = trace.setup};
  outcome.violation = trace.violation;
  outcome.violation.kind = trace.kind;
  if (!trace.rule.empty()) outcome.violation.rules = {trace.rule};
  for (const explain::StoryLine& line : story) {
    outcome.story.push_back({static_cast<int>(line.rank), line.when, line.text});
  }

  const std::string suite = trace.title.substr(0, trace.title.find('.'));
  const std::string test = trace.title.substr(trace.title.find('.') + 1);
  const grading::Stage stage{.number = part.front() - '0',
                             .name = "",
                             .parts = {{.id = part,
                                        .title = "",
                                        .points = 10,
                                        .suites = {suite},
                                        .weights = {{trace.title, 1}, {suite + ".Others", 9}},
                                        .safety = {trace.rule}}}};
  const grading::Part* const graded = &stage.parts.front();
  const grading::Results results{
      .stage = &stage,
      .solution = {},
      .tests = {{.registered = {{suite, test, 1, {"the solution is correct"}}, graded},
                 .outcome = outcome},
                {.registered = {{suite, "Others", 9, {}}, graded}, .outcome = {.passed = true}}}};
  return grading::scorecard(results, {.screen = Screen{.columns = 80, .rows = 24}});
}

/// Removes all white space, since a screen wraps and indents its text.
std::string squeezed(std::string text) {
  std::erase_if(text, [](char letter) { return letter == ' ' || letter == '\n'; });
  return text;
}

bool is_on(const std::string& screen, const explain::StoryLine& line) {
  constexpr std::size_t uncut = 50;  // a screen may end a row of the text with "..." after this
  const std::string beginning = line.text.substr(0, std::min(uncut, line.text.find('\n')));
  return squeezed(screen).contains(squeezed(line.when + beginning));
}

struct Score {
  int runs = 0;
  int marked = 0;  // the runs in which some step has run the faulty code
  int shown = 0;
};

struct Result {
  bool is_marked = false;
  bool is_shown = false;
  std::string screen;
};

Result examine(const fs::path& file, const std::string& part) {
  std::ifstream in(file, std::ios::binary);
  trace::Trace trace = trace::read_json_lines(in);
  const std::set<Number> marked = take_marks(trace);

  const explain::Run run(trace);
  const std::vector<explain::Finding> findings = explain::findings_of(run);
  const std::vector<explain::StoryLine> story = explain::story_of(run, findings);
  const std::string screen = first_screen(trace, part, story);

  const auto shows_faulty_step = [&](const explain::StoryLine& line) {
    return marked.contains(findings[line.rank].event) && is_on(screen, line);
  };
  return {.is_marked = !marked.empty() && *marked.begin() <= run.size(),
          .is_shown = std::ranges::any_of(story, shows_faulty_step),
          .screen = screen};
}

int score(const std::vector<fs::path>& files, bool shows_screens) {
  std::map<std::string, Score> scores;
  for (const fs::path& file : files) {
    const std::string name = file.stem();
    const std::string part = name.substr(0, name.find('-'));
    const Result result = examine(file, part);

    for (Score* const each : {&scores[part], &scores["all"]}) {
      each->runs += 1;
      each->marked += result.is_marked ? 1 : 0;
      each->shown += result.is_shown ? 1 : 0;
    }
    if (!shows_screens) continue;

    const char* const miss = result.is_marked ? "missed" : "in no step";
    fmt::print("{}: {}\n{}\n", result.is_shown ? "shown" : miss, name, result.screen);
  }

  fmt::print("part  runs  with a faulty step  on the first screen\n");
  for (const auto& [part, each] : scores) {
    fmt::print("{:4}  {:4}  {:18}  {:19}\n", part, each.runs, each.marked, each.shown);
  }
  return exit_status::success;
}

}  // namespace
}  // namespace octet::causes

int main(int argc, char** argv) try {
  std::vector<std::filesystem::path> files;
  bool shows_screens = false;

  CLI::App app("Count the first screens that show a mutant's faulty step.");
  app.add_option("TRACE", files, "Runs named like 4a-112_one_heartbeat.trace")
      ->required()
      ->check(CLI::ExistingFile);
  app.add_flag("--show", shows_screens, "Print each screen");
  CLI11_PARSE(app, argc, argv);

  return octet::causes::score(files, shows_screens);
} catch (const std::exception& error) {
  fmt::print(stderr, "first_screens: {}\n", error.what());
  return octet::exit_status::invalid_input;
}
