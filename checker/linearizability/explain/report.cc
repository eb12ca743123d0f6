#include "checker/linearizability/explain/report.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "checker/linearizability/explain/value_text.h"
#include "checker/linearizability/models/sequential.h"

namespace octet::checker {
namespace {

constexpr std::size_t max_steps = 5;

std::string object_text(const History& history, const std::string& object, Model model) {
  static constexpr std::string_view names[] = {"key", "queue", "lock"};
  const std::string_view name = names[static_cast<std::size_t>(model)];
  if (history.objects.size() == 1 && object.empty()) {
    return model == Model::value ? "the register" : fmt::format("the {}", name);
  }
  return fmt::format("{} {}", name, short_text(object));
}

std::string origin_text(const Operation& operation, const History& history) {
  return fmt::format("client {}, {} {}", operation.client, history.unit, operation.line);
}

/// Describes one candidate order by its last few operations, the resulting state, and the
/// contradiction.
class ExplanationWriter {
 public:
  ExplanationWriter(const Violation& violation, const History& history,
                    const Explanation& explanation)
      : operations_(violation.operations),
        last_(violation.operations[violation.found.unexplained]),
        history_(history),
        explanation_(explanation),
        contents_(initial_contents(last_)) {}

  std::string text() {
    write_steps();
    line(contents_text(model_of(last_.kind), contents_));
    line(check_result(last_, contents_).error_or(""));
    for (const std::size_t next : explanation_.pending) write_next(operations_[next]);
    return std::move(text_);
  }

 private:
  void line(const std::string& text) {
    fmt::format_to(std::back_inserter(text_), "    {}\n", text);
  }

  void write_steps() {
    const std::size_t count = explanation_.order.size();
    if (count > max_steps) line(fmt::format("{} operations, then", count - max_steps));

    for (std::size_t i = 0; i < count; ++i) {
      const Operation& each = operations_[explanation_.order[i]];
      take_effect(each, contents_);
      if (i + max_steps < count) continue;
      line(fmt::format("{} {} ({})", call_text(each), outcome_text(each),
                       origin_text(each, history_)));
    }
  }

  /// Shows that linearizing the pending operation `next` first wouldn't explain the result either.
  void write_next(const Operation& next) {
    if (&next == &last_ || !check_result(next, contents_)) return;

    Contents after = contents_;
    take_effect(next, after);
    const auto legal = check_result(last_, after);
    if (after == contents_ || legal) return;

    line(fmt::format("after {} ({}): {}", call_text(next), origin_text(next, history_),
                     legal.error()));
  }

  const Operations& operations_;
  const Operation& last_;
  const History& history_;
  const Explanation& explanation_;
  Contents contents_;
  std::string text_;
};

}  // namespace

std::string sentence_of(const Violation& violation, const History& history,
                        const std::string& object) {
  const Operation& last = violation.operations[violation.found.unexplained];
  return fmt::format("{} of {} {}, which nothing explains ({})", call_text(last),
                     object_text(history, object, model_of(last.kind)), outcome_text(last),
                     origin_text(last, history));
}

std::string explanations_of(const Violation& violation, const History& history) {
  std::string text;
  std::size_t number = 0;
  for (const Explanation& explanation : violation.found.explanations) {
    fmt::format_to(std::back_inserter(text), "  {}.\n{}", ++number,
                   ExplanationWriter(violation, history, explanation).text());
  }
  return text;
}

std::string events_of(const Shrunk& shrunk, const Violation& whole, const History& history) {
  struct Line {
    std::size_t position = 0;
    std::string text;
  };

  std::vector<Line> lines;
  const auto& [operations, found] = shrunk.violation;
  for (const Operation& each : operations) {
    lines.push_back({each.called, fmt::format("client {} calls {} ({} {})", each.client,
                                              call_text(each), history.unit, each.line)});
    if (!each.is_known()) continue;
    const bool is_last = &each == &operations[found.unexplained];
    lines.push_back({each.returned, fmt::format("client {}: {} {}{}", each.client, call_text(each),
                                                outcome_text(each), is_last ? "   <--" : "")});
  }

  std::ranges::sort(lines, {}, &Line::position);

  constexpr std::size_t max_lines = 30;
  const std::size_t first = lines.size() > max_lines ? lines.size() - max_lines : 0;
  std::string text;
  if (first > 0) text += fmt::format("    {} calls and returns, then\n", first);
  for (std::size_t i = first; i < lines.size(); ++i) text += "    " + lines[i].text + '\n';

  if (!shrunk.is_finished) text += "  A smaller example may exist: shrinking ran out of budget.\n";
  return fmt::format("{} of the {} operations until then show it:\n{}", operations.size(),
                     whole.operations.size(), text);
}

}  // namespace octet::checker
