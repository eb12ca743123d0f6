#include "tools/shared/lessons/runs.h"

#include <regex>

#include "tools/shared/files/yaml_value.h"

namespace octet::lab {
namespace {

constexpr int max_mutant = 9'999;
constexpr int max_budget = 99;

std::vector<std::string> texts_at(const YamlValue& parent, const char* key) {
  std::vector<std::string> texts;
  for (const YamlValue& item : parent.or_empty(key).list()) texts.push_back(item.text());
  return texts;
}

std::ptrdiff_t index_among(const YamlValue& value, const std::vector<std::string>& words) {
  const auto found = std::ranges::find(words, value.text());
  if (found == words.end()) value.must_be(fmt::format("one of {}", fmt::join(words, ", ")));
  return found - words.begin();
}

std::chrono::nanoseconds read_seconds(const YamlValue& value) {
  return std::chrono::round<std::chrono::nanoseconds>(
      std::chrono::duration<double>(value.number(1e9)));
}

MarkedRun read_marked_run(const YamlValue& yaml, const std::vector<std::string>& keys) {
  yaml.entries(keys);
  MarkedRun run{.title = yaml.at("title").text(),
                .test = yaml.at("test").text(),
                .hide = texts_at(yaml, "hide")};
  if (const auto seed = yaml.find("seed")) run.seed = seed->number(UINT64_MAX);
  if (const auto mutant = yaml.find("mutant")) run.mutant = mutant->number(max_mutant);
  if (const auto from = yaml.find("from")) run.from = read_seconds(*from);
  if (const auto to = yaml.find("to")) run.to = read_seconds(*to);

  for (const YamlValue& lane : yaml.or_empty("lanes").list()) {
    const std::string text = lane.text();
    std::smatch found;
    if (!std::regex_match(text, found, std::regex(R"((.+) (\d{1,10}))")) ||
        std::stoull(found[2]) > UINT32_MAX) {
      lane.must_be("a label and a node id, such as \"server 21\"");
    }
    run.lanes.emplace_back(static_cast<std::uint32_t>(std::stoull(found[2])), found[1]);
  }

  for (const YamlValue& mark : yaml.at("marks").list()) {
    const bool says = mark.entries({"event", "say", "logs"}).contains("say");
    run.marks.push_back({mark.at("event").text(), says ? mark.at("say").text() : ""});
    if (const auto flag = mark.find("logs")) run.marks.back().logs = flag->flag();
  }
  if (run.marks.empty()) yaml.at("marks").must_be("a list with at least one mark");
  return run;
}

Puzzle read_puzzle(const YamlValue& yaml) {
  yaml.entries({"title", "model", "mutant", "goal", "story", "task", "lesson", "begin", "allow",
                "forbid", "hide", "crash_in_handlers", "compare"});
  Puzzle puzzle{.title = yaml.at("title").text(),
                .story = yaml.at("story").text(),
                .task = yaml.at("task").text(),
                .lesson = yaml.at("lesson").text(),
                .model = yaml.at("model").text(),
                .begin = texts_at(yaml, "begin"),
                .hide = texts_at(yaml, "hide")};

  if (const auto mutant = yaml.find("mutant")) puzzle.mutant = mutant->number(max_mutant);
  if (const auto goal = yaml.find("goal")) puzzle.goal = goal->text();
  if (const auto flag = yaml.find("crash_in_handlers")) puzzle.crash_in_handlers = flag->flag();
  if (const auto flag = yaml.find("compare")) puzzle.compare = flag->flag();

  for (const YamlValue& allow : yaml.or_empty("allow").list()) {
    allow.entries({"count", "label", "moves"});
    if (allow.at("moves").list().empty()) allow.at("moves").must_be("a list of at least one move");
    puzzle.budgets.push_back(
        {allow.at("count").number(max_budget), allow.at("label").text(), texts_at(allow, "moves")});
  }

  // A budget without a count hides its moves. Since a move is charged to the first budget that
  // matches, crashes and duplicates are available only where "allow" lists them.
  puzzle.budgets.push_back({.patterns = texts_at(yaml, "forbid")});
  puzzle.budgets.push_back({.patterns = {"crash.*", "duplicate.*"}});
  return puzzle;
}

Measure read_measure(const YamlValue& yaml) {
  if (const auto logged = yaml.find("logged")) {
    yaml.entries({"title", "test", "logged", "heading"});
    return {.title = yaml.at("title").text(),
            .test = yaml.at("test").text(),
            .heading = yaml.at("heading").text(),
            .logged = logged->text()};
  }

  yaml.entries({"title", "test", "count", "per", "heading"});
  return {.title = yaml.at("title").text(),
          .test = yaml.at("test").text(),
          .counted = Counted(index_among(yaml.at("count"), {"messages", "bytes", "writes", "ms"})),
          .is_per_request = index_among(yaml.at("per"), {"run", "request"}) == 1,
          .heading = yaml.at("heading").text()};
}

/// Validates figure and puzzle names, which we use as file names and ./lab view arguments.
std::map<std::string, YamlValue> named_entries(const YamlValue& yaml) {
  const std::map<std::string, YamlValue> entries = yaml.entries();
  for (const auto& [name, value] : entries) {
    if (!std::regex_match(name, std::regex("[a-z0-9-]+"))) {
      value.must_be("named with lowercase letters, digits and hyphens");
    }
  }
  return entries;
}

}  // namespace

Runs read_runs(const std::filesystem::path& file) {
  Runs runs;
  if (!exists(file)) return runs;

  const YamlValue yaml = YamlValue::load(file);
  yaml.entries(file.filename() == measures_file
                   ? std::vector<std::string>{"measures"}
                   : std::vector<std::string>{"tour", "figures", "puzzles"});

  if (const auto tour = yaml.find("tour")) {
    runs.tour = read_marked_run(*tour, {"title", "test", "seed", "from", "to", "hide", "marks"});
  }
  for (const auto& [name, figure] : named_entries(yaml.or_empty("figures"))) {
    runs.figures[name] =
        read_marked_run(figure, {"title", "test", "seed", "mutant", "from", "lanes", "marks"});
  }
  for (const auto& [name, puzzle] : named_entries(yaml.or_empty("puzzles"))) {
    runs.puzzles[name] = read_puzzle(puzzle);
  }
  for (const YamlValue& measure : yaml.or_empty("measures").list()) {
    runs.measures.push_back(read_measure(measure));
  }
  return runs;
}

}  // namespace octet::lab
