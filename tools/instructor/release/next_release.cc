#include "tools/instructor/release/next_release.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "tools/instructor/release/hidden_tests.h"
#include "tools/shared/console/errors.h"

namespace octet::release {
namespace {

using Words = std::vector<std::string>;

Words with_words(Words words, const Words& more) {
  for (const std::string& word : more) {
    if (!std::ranges::contains(words, word)) words.push_back(word);
  }
  return words;
}

Words without_words(Words words, const Words& unwanted) {
  std::erase_if(words,
                [&](const std::string& word) { return std::ranges::contains(unwanted, word); });
  return words;
}

/// Returns the request's stages, parts and hidden tests, with the rest inherited from `last`.
Contents with_settings(const Stages& all, const Contents& last, const Request& request) {
  Contents next = last;
  if (request.through != 0) next.through = request.through;
  if (next.through == 0)
    throw lab::UsageError("specify the last stage to release, such as --through 1");
  if (next.through < last.through) throw lab::UsageError("students already have " + describe(last));

  if (request.course) {
    next.left_out = all_but(all, request.course->parts());
    follow_course(*request.course, next);
  } else {
    next.left_out = with_words(last.left_out, request.leave_out);
    next.has_hints = last.has_hints || std::ranges::contains(request.unhide, "hints");
    next.hidden_tests = without_words(with_words(last.hidden_tests, request.hide), request.unhide);
  }
  return next;
}

void request_solutions(const Stages& all, const Words& words, Contents& contents) {
  plan::select_tasks(all, words, /*challenges=*/true);  // rejects unknown words
  for (const std::string& word : words) {
    const bool is_numbered = word.find_first_of("123456789") == 0;
    if (!is_numbered)
      throw lab::UsageError("--solutions expects a stage or a part, such as 3 or 4d");

    const int stage = std::stoi(word);
    if (stage > contents.through) {
      throw lab::UsageError(
          fmt::format("cannot release the solution to stage {} before the stage itself", stage));
    }

    if (word == std::to_string(stage)) {
      contents.solutions = std::max(contents.solutions, stage);
    } else {
      contents.solved_parts.push_back(word);
    }
  }
}

/// A solution that students already have can gain a dependency, such as a new part that extends it.
/// Updating that solution would then reveal another one, which therefore has to be named.
void check_all_named(const Stages& all, const Contents& last, const Contents& named,
                     const Contents& next) {
  const Words allowed = with_words(last.solved_parts, itemized(all, named).solved_parts);
  const Words unnamed = without_words(next.solved_parts, allowed);
  if (unnamed.empty()) return;

  throw lab::UsageError(
      fmt::format("a solution that students already have now includes that of {0}; to release it, "
                  "add --solutions {0}",
                  fmt::join(unnamed, ",")));
}

void check_deadlines(const Request& request, const Contents& last, const Contents& next,
                     plan::Timestamp now) {
  if (!request.course || request.is_early) return;

  const Words added = without_words(next.solved_parts, last.solved_parts);
  if (const auto closed = check_closed(request, added, now); !closed) {
    throw lab::UsageError(
        fmt::format("students could still hand in our solution: {}; until then, leave out "
                    "--solutions or name only other parts",
                    closed.error()));
  }
}

/// Compares the tests that `last` has recorded as hidden with those that `next` hides. Editing the
/// course file isn't enough to reveal any, since a new draft of that file loses them all at once.
void check_still_hidden(const Stages& all, const Request& request, const Contents& last,
                        const Contents& next, plan::Timestamp now) {
  const Words before = with_words(last.hidden_tests, last.hidden_later);
  const Words after = with_words(next.hidden_tests, next.hidden_later);
  for (const std::string& word : request.unhide) {
    if (word == "hints" || !std::ranges::contains(after, word)) continue;
    throw lab::UsageError(fmt::format("the course file still hides {}; remove it there", word));
  }

  Words unnamed, parts;
  for (const std::string& word : without_words(before, after)) {
    // Other words may cover the same tests. If this one matches none, we can't tell where they are.
    std::map<std::string, std::string> revealed = plan::selected_tests(all, {word});
    const bool has_matches = !revealed.empty();
    for (const auto& [test, part] : plan::selected_tests(all, after)) revealed.erase(test);
    if (has_matches && revealed.empty()) continue;

    if (!std::ranges::contains(request.unhide, word)) unnamed.push_back(word);
    if (std::ranges::contains(next.parts, word)) parts.push_back(word);
    for (const auto& [test, part] : revealed) {
      if (std::ranges::contains(next.parts, part)) parts.push_back(part);
    }
  }

  if (!unnamed.empty()) {
    throw lab::UsageError(
        fmt::format("these tests are no longer hidden: {}; restore them in the course file, or add "
                    "--unhide '{}'",
                    fmt::join(unnamed, ", "), fmt::join(unnamed, ",")));
  }
  if (!request.course || request.is_early) return;
  if (const auto closed = check_closed(request, parts, now); !closed)
    throw lab::UsageError(fmt::format(
        "these tests should stay hidden, because {}; to release them anyway, add --early",
        closed.error()));
}

void check_hints(const Request& request, const Contents& last, const Contents& next) {
  const bool were_off = last.through > 0 && !last.has_hints;
  if (!were_off || !next.has_hints || std::ranges::contains(request.unhide, "hints")) return;
  throw lab::UsageError(
      "hints have been off so far; restore \"hints: false\" in the course file, or add --unhide "
      "hints");
}

}  // namespace

Contents next_release(const Stages& all, const Contents& last, const Request& request,
                      plan::Timestamp now) {
  Contents named = with_settings(all, last, request);
  named.solved_parts.clear();
  request_solutions(all, request.solutions, named);

  Contents next = named;
  next.solved_parts = with_words(named.solved_parts, last.solved_parts);
  next = itemized(all, next);

  if (const Words lost = without_words(last.parts, next.parts); !lost.empty()) {
    throw lab::UsageError(fmt::format(
        "students already have {}, and an update cannot take parts away", fmt::join(lost, ", ")));
  }
  check_all_named(all, last, named, next);
  check_deadlines(request, last, next, now);
  check_still_hidden(all, request, last, next, now);
  check_hints(request, last, next);
  return next;
}

std::expected<void, std::string> check_closed(const Request& request, const Words& parts,
                                              plan::Timestamp now) {
  const auto is_meant = [&](const lab::Part& part) {
    return std::ranges::contains(parts, part.id);
  };

  std::vector<plan::Course> courses = request.accepted;
  if (request.course) courses.insert(courses.begin(), *request.course);
  for (const plan::Course& course : courses) {
    for (const plan::Assignment& assignment : course.assignments) {
      const auto closed = assignment.check_closed(now);
      if (closed || std::ranges::none_of(assignment.stage.parts, is_meant)) continue;
      if (&course == &courses.front()) return closed;
      return std::unexpected(closed.error() + ", in the course file that you last accepted");
    }
  }
  return {};
}

}  // namespace octet::release
