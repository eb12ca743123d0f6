#include "graders/harness/results/short_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <numeric>
#include <regex>
#include <set>
#include <sstream>
#include <tuple>

#include "graders/harness/results/frames.h"
#include "graders/harness/text.h"
#include "runtime/text/utf8.h"

namespace octet::grading {
namespace {

using Rows = std::vector<std::string>;

/// Ends a row with "...", if possible after a whole word, since half a number would be misread.
std::string cut_short(const std::string& row, std::size_t columns) {
  constexpr std::string_view ellipsis = " ...";
  std::size_t end = character_boundary(row, columns - ellipsis.size());
  if (const std::size_t space = row.rfind(' ', end); end < row.size() && space != row.npos)
    end = space > columns / 2 ? space : end;
  return row.substr(0, end).append(ellipsis);
}

/// Wraps `text` with `label` in the first row's margin, truncating any line that exceeds `max_rows`
/// with "...".
Rows rows_of(const std::string& text, std::string label, std::size_t columns,
             std::size_t max_rows = SIZE_MAX) {
  Rows all;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line); label.assign(label.size(), ' ')) {
    const std::size_t indent = label.size() + (label.size() > 2 || line.starts_with(' ') ? 2 : 0);
    Rows rows = wrap_line(label + line, columns, indent);
    if (rows.size() > max_rows) {
      rows.resize(max_rows);
      rows.back() = cut_short(rows.back(), columns);
    }
    all.insert(all.end(), rows.begin(), rows.end());
  }
  return all;
}

/// The standard library begins a failed assertion with a path and a signature that can fill the
/// screen. We replace both with the function's name, so that the condition is not cut off.
std::string short_assertion(const std::string& message) {
  const std::size_t path = message.find(" /");
  const std::size_t condition = message.find(": Assertion '");
  if (condition == message.npos || path > condition) return message;

  std::string function = without_arguments(message.substr(path, condition - path));
  function = function.substr(0, function.find(" ["));  // the values of the template parameters
  const std::size_t name = function.rfind("std::");
  if (function.find("/c++/") == function.npos || name == function.npos) return message;

  return message.substr(0, path + 1) + function.substr(name, function.find(' ', name) - name) +
         message.substr(condition);
}

std::string found_and_expected(const std::string& found, const std::string& expected) {
  constexpr std::size_t max_on_one_line = 24;
  if (found.size() + expected.size() < max_on_one_line && !found.starts_with('"'))
    return fmt::format(": found {}, expected {}", found, expected);
  return fmt::format("\n  found     {}\n  expected  {}", found, expected);
}

/// Extracts the two values from GoogleTest's explanation of a failed EXPECT_EQ.
std::vector<std::string> compared_values(const std::string& text) {
  constexpr std::string_view value = "    Which is: ";
  std::vector<std::string> values;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line) && line.starts_with("  ");) {
    if (line.starts_with(value) && !values.empty()) values.back() = line.substr(value.size());
    // This line is an expression. For a literal, no "Which is" line follows to replace it.
    if (!line.starts_with("    ")) values.push_back(line.substr(2));
  }
  return values;
}

/// Replaces the C++ expressions that GoogleTest appends to a test's sentence by their values.
std::string short_comparison(const std::string& message) {
  constexpr std::string_view equality = "\nExpected equality of these values:\n";
  if (const std::size_t at = message.find(equality); at != message.npos) {
    const std::vector<std::string> values = compared_values(message.substr(at + equality.size()));
    return values.size() == 2 ? message.substr(0, at) + found_and_expected(values[0], values[1])
                              : message;
  }

  static const std::regex bound(
      R"(\nExpected: \(.{1,300}\) ([<>]=?|!=) \(.{1,300}\), actual: (.{1,300}) vs (.{1,300})$)");
  static const std::map<std::string, std::string> words = {{"<", "less than "},
                                                           {"<=", "at most "},
                                                           {">", "more than "},
                                                           {">=", "at least "},
                                                           {"!=", "anything but "}};
  if (std::smatch found; std::regex_search(message, found, bound)) {
    return found.prefix().str() + found_and_expected(found[2], words.at(found[1]) + found.str(3));
  }

  const bool is_boolean =
      message.ends_with("false\nExpected: true") || message.ends_with("true\nExpected: false");
  return is_boolean ? message.substr(0, message.find("\nValue of: ")) : message;
}

/// Combines the first failed expectation, any abnormal exit, and the solution's stack frames.
std::string explanation_of(const Outcome& outcome) {
  std::string text;
  bool has_expectation = false;
  for (const FailureMessage& message : outcome.messages) {
    const bool is_expectation = !message.location.empty();
    if (is_expectation && has_expectation) continue;
    has_expectation = has_expectation || is_expectation;

    text += short_comparison(short_assertion(message.text));
    if (!text.ends_with('\n')) text += '\n';
  }

  const std::string rule = outcome.violation.rule();
  if (text.find(rule) == text.npos && !text.empty())
    text.insert(text.find('\n'), " (" + rule + ")");

  for (const std::string& frame : outcome.trace) {
    if (const std::string own = own_frame(frame); !own.empty()) text += "  in " + own + "\n";
  }
  return text;
}

/// Returns the location of the first expectation that has failed, or "".
std::string failed_line(const Outcome& outcome) {
  for (const FailureMessage& message : outcome.messages) {
    if (!message.location.empty()) return message.location;
  }
  return "";
}

std::set<std::string> words_of(std::string text) {
  std::ranges::replace_if(text, [](unsigned char c) { return std::isalnum(c) == 0; }, ' ');
  std::istringstream words(text);
  return {std::istream_iterator<std::string>(words), std::istream_iterator<std::string>()};
}

/// How many of the steps that were kept precede the first failure.
std::size_t steps_before_failure(const Outcome& outcome) {
  const std::size_t all = outcome.steps.size() + outcome.steps_left_out;
  const std::size_t before = all - std::min(all, outcome.steps_after_failure);
  const std::size_t beyond_head = before - std::min(before, Report::first_steps);
  return std::min(outcome.steps.size(), before - std::min(beyond_head, outcome.steps_left_out));
}

/// Ranks the logged steps of a test that doesn't use the simulator. We favor the final steps and
/// the last step of each kind. We also take the number in the failure message that the steps
/// mention least often (a key, for example), and favor the steps that mention it.
std::vector<StoryLine> ranked_steps(const Outcome& outcome) {
  std::map<std::string, int> counts;
  for (const std::string& step : outcome.steps) {
    for (const std::string& word : words_of(step)) ++counts[word];
  }

  const auto has_digit = [](const std::string& word) {
    return word.find_first_of("0123456789") != word.npos;
  };
  const std::string failure = outcome.messages.empty() ? "" : outcome.messages.front().text;
  std::string rarest;
  for (const std::string& word : words_of(failure.substr(0, failure.find_first_of("(\n")))) {
    if (has_digit(word) && counts.contains(word) &&
        (rarest.empty() || counts[word] < counts[rarest]))
      rarest = word;
  }

  constexpr int rank_of_new_kind = 6;
  int rank_of_mention = 2;
  std::vector<StoryLine> story(steps_before_failure(outcome));
  std::set<std::string> later;
  for (std::size_t i = story.size(); i-- > 0;) {
    int rank = static_cast<int>(story.size() - i);
    for (const std::string& word : words_of(outcome.steps[i])) {
      if (word == rarest) rank = std::min(rank, rank_of_mention++);
      if (!has_digit(word) && later.insert(word).second) rank = std::min(rank, rank_of_new_kind);
    }

    const std::size_t number = i + 1 + (i < Report::first_steps ? 0 : outcome.steps_left_out);
    story[i] = {rank, std::to_string(number), outcome.steps[i]};
  }
  return story;
}

std::vector<StoryLine> story_or_steps(const Outcome& outcome) {
  std::vector<StoryLine> story = outcome.story.empty() ? ranked_steps(outcome) : outcome.story;
  if (!outcome.printed.empty()) {
    story.push_back(
        {.rank = 3,
         .text = "its output ends with:\n" + std::string(last_lines(outcome.printed, 3))});
  }
  return story;
}

/// Selects the best-ranked lines that fit and lists them in their original order under a heading.
Rows story_rows(const Outcome& outcome, Screen room, const Palette& palette) {
  const std::vector<StoryLine> story = story_or_steps(outcome);
  std::size_t width = 0;
  for (const StoryLine& line : story) width = std::max(width, line.when.size());

  std::vector<std::size_t> order(story.size());
  std::iota(order.rbegin(), order.rend(), 0);
  std::ranges::stable_sort(order, {}, [&](std::size_t i) { return story[i].rank; });

  std::map<std::size_t, Rows> chosen;
  std::size_t height = 1;
  std::size_t shown = 0;
  for (const std::size_t i : order) {
    const auto& [rank, when, text] = story[i];
    const std::string label = when.empty() ? "  " : fmt::format("  {:>{}}  ", when, width);
    const bool is_explained = !outcome.story.empty();  // its lines are made to fit
    Rows rows = rows_of(text, label, room.columns, is_explained || rank <= 1 ? 3 : 2);
    if (is_explained && !when.empty() && height + rows.size() > room.rows)
      rows = rows_of(text, label, room.columns, /*max_rows=*/1);  // better cut than left out
    if (height + rows.size() > room.rows) continue;
    height += rows.size();
    shown += when.empty() ? 0 : 1;
    chosen[i] = rows;
  }

  if (story.empty()) return {};
  const std::size_t all =
      outcome.story.empty() ? outcome.steps.size() + outcome.steps_left_out : outcome.events;
  const std::string heading = fmt::format("  --- {} of {} ---", shown, count_of(all, "event"));
  Rows rows = {shown >= all ? "" : palette.faint(heading)};
  for (const auto& [i, each] : chosen) rows.insert(rows.end(), each.begin(), each.end());
  return rows;
}

/// Shortens the commands by relying on defaults: ./lab view and ./lab replay open the latest
/// failure, and the seed is 1.
Rows command_rows(const Results& results, const TestResult& failure) {
  Rows rows;
  if (failure.outcome.story.empty()) rows.emplace_back();  // an explanation can use this row
  for (auto [purpose, command] : commands_for(results, failure)) {
    if (purpose == "look") command = "./lab view";
    if (purpose == "replay") std::tie(purpose, command) = std::pair("why", "./lab replay --why");
    if (const std::size_t at = (command + ' ').find(" --seed 1 "); at != command.npos)
      command.erase(at, 9);
    rows.push_back(purpose == "again" ? "  more    " + command + " --full"
                                      : fmt::format("  {:8}{}", purpose, command));
  }
  return rows;
}

}  // namespace

std::string short_report(const Results& results, const TestResult& failure, Screen room,
                         const Palette& palette, WithCommands with_commands) {
  constexpr std::size_t min_body = 8;
  constexpr std::size_t min_story = 5;
  const std::size_t ample_story = failure.outcome.story.empty() ? 10 : 16;

  const std::string part =
      results.stage->is_graded ? "part " + failure.registered.part->id + ", " : "";
  Rows rows =
      rows_of(fmt::format("{}  {}seed {}", palette.bad("FAILED " + failure.registered.name()), part,
                          failure.seed),
              "", room.columns);
  if (const std::string line = failed_line(failure.outcome);
      !results.stage->is_graded && !line.empty())
    rows.push_back("  at " + line);  // the test is the student's own

  const Rows commands =
      with_commands == WithCommands::yes ? command_rows(results, failure) : Rows();
  // The heading and the commands are always shown, and the body gets the remaining rows.
  std::size_t frame = rows.size();
  for (const std::string& row : commands)
    frame += row.empty() ? 1 : 1 + (row.size() - 1) / room.columns;
  std::size_t left = std::max(room.rows, frame + min_body) - frame;
  const auto add = [&](const Rows& more, auto color) {
    for (const std::string& row : more) rows.push_back((palette.*color)(row));
    left -= more.size();
  };

  const std::size_t whole_story = story_rows(failure.outcome, {room.columns, left}, palette).size();
  Rows explanation = rows_of(explanation_of(failure.outcome), "  ", room.columns, /*max_rows=*/6);
  if (const std::size_t max = left - std::min(whole_story, min_story); explanation.size() > max) {
    explanation.resize(max);
    explanation.back() = "  ...";
  }
  add(explanation, &Palette::strong);

  // The setup and the claim give way to the events, except that a failure needs some context.
  const auto spare = [&](std::size_t for_story) {
    return left - std::min({left, whole_story, for_story});
  };
  if (const std::string& setup = failure.outcome.setup; !setup.empty() && left > 0) {
    const std::size_t max_rows = std::clamp<std::size_t>(spare(ample_story), 1, 3);
    add(rows_of("Setup: " + setup, "  ", room.columns, max_rows), &Palette::faint);
  }

  const Rows claim = rows_of("The test checks that " + failure.registered.test.claim.text + ".",
                             "  ", room.columns);
  const bool needs_claim =
      failure.outcome.violation.rule().empty() && failure.outcome.trace.empty();
  if (claim.size() <= spare(needs_claim ? min_story : ample_story)) add(claim, &Palette::faint);

  for (const Rows& more : {story_rows(failure.outcome, {room.columns, left}, palette), commands}) {
    rows.insert(rows.end(), more.begin(), more.end());
  }
  return fmt::format("{}\n", fmt::join(rows, "\n"));
}

}  // namespace octet::grading
