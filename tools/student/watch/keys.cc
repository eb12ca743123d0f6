#include "tools/student/watch/keys.h"

#include <fmt/format.h>

#include <regex>
#include <sstream>
#include <string_view>

#include "runtime/text/shell_quote.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/student/watch/task.h"

namespace octet::watch {
namespace {

Action message(std::string text) {
  return {.text = std::move(text) + '\n'};
}

const Action no_failure = message("This key is about a test that fails, and there is none now.");

std::string with_location(const Passage& passage) {
  return fmt::format("{}\n{}\n\n", passage.location, passage.text);
}

/// The lesson's text is what ./lab book shows, except for the figures.
Action from_book(const Subject& subject, std::string text) {
  return {.arguments = {"book", subject.name()}, .text = std::move(text)};
}

Action hint(const Subject& subject, const Result& result) {
  if (result.kind == Result::Kind::passed) return message("Nothing fails, so there is no hint.");
  return {.arguments = {"hint", subject.name()}};
}

Action full_report(const lab::Project& project, const Subject& subject, const Result& result) {
  const lab::TestResult* const failure = result.failure();
  if (failure == nullptr) return no_failure;

  lab::Command arguments = grade_arguments(project, subject, failure->name);
  arguments.emplace_back("--full");
  return {.arguments = arguments,
          .text = fmt::format("FAILED {}\n{}", failure->name, failure->output)};
}

/// Shows the failed run or, while nothing fails, the lesson's tour of a correct one.
Action view(const lab::Project& project, const Subject& subject, const Result& result) {
  const lab::TestResult* const failure = result.failure();
  if (failure != nullptr && failure->trace_file.empty())
    return full_report(project, subject, result);
  if (failure != nullptr) return {.arguments = {"view"}, .opens_browser = true};

  const bool has_tour =
      subject.part && exists(subject.stage.folder / subject.part->lesson() / "tour.js");
  if (!has_tour) return no_failure;
  return {.arguments = {"view", subject.name()}, .opens_browser = true};
}

Action why(const Subject& subject, const Result& result, const std::optional<std::string>& answer) {
  const lab::TestResult* const failure = result.failure();
  if (failure == nullptr) return no_failure;
  if (failure->trace_file.empty()) {
    return message("This test has no simulated run, so we cannot follow its variables.");
  }
  if (!answer) return {.question = "Which variable? Enter lists them:"};

  lab::Command arguments = {"replay", std::to_string(subject.stage.number), failure->name};
  if (failure->seed != 1) lab::add_words(arguments, {"--seed", std::to_string(failure->seed)});

  std::istringstream options(result.grade.options);
  for (std::string option; options >> option;) {
    if (option != "--sealed") arguments.push_back(option);
  }
  lab::add_words(arguments, {"--why", answer->empty() ? "?" : *answer});
  return {.arguments = arguments, .question = answer->empty() ? "Which one?" : ""};
}

/// Quotes the rules that the failure cites, followed by those of the step.
Action rules(const lab::Project& project, const Subject& subject,
             const std::optional<Result>& result) {
  std::vector<std::string> numbers;
  if (const lab::TestResult* const failure = result ? result->failure() : nullptr) {
    numbers = failure->violation.rules.empty() ? failure->claimed_rules : failure->violation.rules;
  }
  if (subject.follows_steps()) numbers.append_range(rules_for(subject));

  std::string text;
  for (const std::string& number : numbers) {
    const std::string rule = lab::Page(lab::find_rule(project.root(), number).text).unwrapped();
    if (!text.contains(rule)) text += rule + '\n';
  }
  if (text.empty()) return message("No rule is cited here. Press l to read all of them.");
  return from_book(subject, text);
}

Action reading(const Subject& subject) {
  std::string text;
  for (const Passage& passage : passages_for(subject)) text += with_location(passage);
  if (text.empty()) return from_book(subject, with_location(whole_chapter(subject)));
  return from_book(subject, text + "Press C for the whole chapter, or b for its figures.\n");
}

Action about_step(char key, const Subject& subject) {
  if (!subject.follows_steps()) {
    return message("This key needs a step of a lesson, as in: ./lab watch 1a");
  }

  switch (key) {
    case 'c':
      return reading(subject);
    case 'C':
      return from_book(subject, with_location(whole_chapter(subject)));
    case 'l':
      return from_book(subject, with_location(whole_lab(subject)));
    case 't':
      return from_book(subject, subject.current_step().text);
    case 'b':
      return {.arguments = {"book", subject.name()}, .opens_browser = true};
    default:
      break;
  }

  lab::Command compare = {"compare", subject.name(), "--step", std::to_string(subject.step)};
  if (key == 's') compare.emplace_back("--diff");
  return {.arguments = compare};
}

Action help(const lab::Project& project, const Subject& subject) {
  constexpr std::string_view keys =
      "Every save runs {1}\n"
      "  h  the next hint                       ./lab hint {0}\n"
      "  v  the failed run, in your browser     ./lab view\n"
      "  w  why a variable has its value        ./lab replay ... --why\n"
      "  f  the failure's full report           ./lab grade ... --full\n"
      "  t  the text of this step               ./lab book {0}\n"
      "  r  the rules that apply                ./lab book {0}\n"
      "  c  what to read for this step          ./lab book {0}\n"
      "  C  the whole chapter                   ./lab book {0}\n"
      "  l  the lab: files, rules and choices   ./lab book {0}\n"
      "  b  the lesson, in your browser         ./lab book {0}\n"
      "  s  your files against our solution     ./lab compare {0} --step {2} --diff\n"
      "  S  what this step adds to ours         ./lab compare {0} --step {2}\n"
      "  n  the next step, or part\n"
      "  p  the previous step, or part\n"
      "  g  grade again\n"
      "  q  quit\n"
      "The arrow keys, Space, PgUp and PgDn scroll.";
  return message(fmt::format(keys, subject.name(), command_line(grade_arguments(project, subject)),
                             subject.follows_steps() ? std::to_string(subject.step) : "N"));
}

}  // namespace

bool needs_result(char key) {
  return std::string_view("hvwf").contains(key);
}

std::optional<Action> action_for(char key, const lab::Project& project, const Subject& subject,
                                 const std::optional<Result>& result,
                                 const std::optional<std::string>& answer) {
  if (std::string_view("cCltbsS").contains(key)) return about_step(key, subject);

  switch (key) {
    case 'h':
      return hint(subject, result.value());
    case 'v':
      return view(project, subject, result.value());
    case 'w':
      return why(subject, result.value(), answer);
    case 'f':
      return full_report(project, subject, result.value());
    case 'r':
      return rules(project, subject, result);
    case '?':
      return help(project, subject);
    default:
      return std::nullopt;
  }
}

std::string command_line(const lab::Command& arguments) {
  static const std::regex needs_no_quotes(R"([\w./:=-]+)");
  std::string line = "./lab";
  for (const std::string& word : arguments) {
    line += ' ' + (std::regex_match(word, needs_no_quotes) ? word : shell_quote(word));
  }
  return line;
}

}  // namespace octet::watch
