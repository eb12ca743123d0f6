#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/resource.h>

#include <algorithm>
#include <ctime>
#include <map>
#include <optional>
#include <ranges>
#include <sstream>
#include <utility>

#include "checker/linearizability/check_history.h"
#include "checker/linearizability/explain/report.h"
#include "checker/linearizability/explain/value_text.h"
#include "checker/linearizability/formats/json_history.h"
#include "checker/transactions/isolation.h"
#include "checker/transactions/jepsen_history.h"
#include "checker/transactions/trace_history.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/text/utf8.h"
#include "tools/shared/files/files.h"
#include "tools/student/subcommands/ssh_advice.h"
#include "tools/student/subcommands/subcommand.h"
#include "tools/student/view/pages.h"
#include "tools/student/view/recording_file.h"
#include "viewer/checked_run.h"
#include "viewer/picture/cycle.h"
#include "viewer/recording.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;
using Verdict = checker::Linearizability::Verdict;

constexpr const char* nothing_to_draw = "No page was written: there is no violation to draw.\n";

/// Maps each value of --level to an isolation level and the wording used in the verdict.
const std::map<std::string, std::pair<checker::Level, std::string>> levels = {
    {"strict-serializable", {checker::Level::strict_serializable, "strictly serializable"}},
    {"serializable", {checker::Level::serializable, "serializable"}},
    {"snapshot-isolation", {checker::Level::snapshot_isolation, "snapshot-isolated"}},
    {"read-committed", {checker::Level::read_committed, "read committed"}}};

struct Options {
  std::string file;
  std::string view;
  std::string level;
  std::optional<std::uint64_t> budget;
  std::uint64_t shrink_budget = checker::default_budget;
};

const std::pair<checker::Level, std::string>& level_of(const Options& options) {
  return levels.at(options.level.empty() ? "strict-serializable" : options.level);
}

/// The contents of the file: a history, and the whole run if the file is a trace.
struct Input {
  checker::History history;
  std::optional<trace::Trace> run;
};

/// We report CPU time, which does not depend on the machine's load.
std::string seconds_since(std::clock_t begin) {
  return fmt::format("{:.3f} s", static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC);
}

std::string peak_memory() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return fmt::format("{} MiB", usage.ru_maxrss / 1024);
}

std::string_view name_of(Verdict verdict) {
  if (verdict == Verdict::yes) return "linearizable";
  return verdict == Verdict::no ? "NOT linearizable" : "undecided";
}

void draw(const fs::path& out, const view::CheckedRun& run) {
  check_drawable(run.trace);
  write_page(out, viewer_page(find_project(), view::script_of(run.trace, nullptr, run.marks)));
  fmt::print("{}\n", out.string());
  suggest_scp(out);
}

/// Writes the shrunk violation to the --view file (say, run.html) and, if the input is a trace, the
/// full run to run-whole.html.
void draw(const Options& options, const Input& input, const checker::Violation& whole,
          const checker::Violation& shrunk_violation, const std::string& sentence) {
  fs::path out = options.view;
  draw(out, view::client_only_run(shrunk_violation, sentence));
  if (!input.run) return;
  out.replace_filename(out.stem().string() + "-whole" + out.extension().string());
  draw(out, view::run_with_marks(*input.run, whole, sentence));
}

void report(const Options& options, const Input& input, const checker::CheckedHistory& checked) {
  const checker::History& history = input.history;
  const checker::Violation violation =
      checker::first_violation(history.objects.at(checked.object), checked.found);
  const std::string sentence = checker::sentence_of(violation, history, checked.object);
  fmt::print("\n{}.\n\nEverything else can have happened in this order:\n{}", sentence,
             checker::explanations_of(violation, history));

  const checker::Shrunk shrunk = checker::shrink(violation, options.shrink_budget);
  fmt::print("\n{}", checker::events_of(shrunk, violation, history));
  if (options.view.empty()) return;
  draw(options, input, violation, shrunk.violation,
       checker::sentence_of(shrunk.violation, history, checked.object));
}

bool has_result(const checker::History& history) {
  return std::ranges::any_of(history.objects | std::views::values, [](const auto& operations) {
    return std::ranges::any_of(operations, &checker::Operation::is_known);
  });
}

/// A history without any result can't contradict a guarantee, so it is no evidence for one.
int decline_empty_history(const char* reason) {
  fmt::print("undecided: {}, so there is nothing to check.\n", reason);
  return exit_status::no_result;
}

int check_objects(const Options& options, const Input& input) {
  if (!has_result(input.history)) return decline_empty_history("no operation has succeeded");

  const std::uint64_t budget = options.budget.value_or(checker::default_budget);
  const std::clock_t begin = std::clock();
  const checker::CheckedHistory checked = checker::check_history(input.history, budget);
  fmt::print("{}: {}, {}, {}, {}, {}\n", name_of(checked.verdict),
             count_of(input.history.objects.size(), "object"),
             count_of(input.history.count(), "operation"), count_of(checked.visited, "state"),
             seconds_since(begin), peak_memory());

  if (checked.verdict == Verdict::no) {
    report(options, input, checked);
    return exit_status::failure;
  }
  if (!options.view.empty()) fmt::print(nothing_to_draw);
  if (checked.verdict == Verdict::yes) return exit_status::success;

  fmt::print(
      "Checking the operations on {} takes more than {} states (--budget), or more than 4096 "
      "operations overlap.\n",
      checker::short_text(checked.object), budget);
  return exit_status::no_result;
}

void explain(const Options& options, const checker::Transactions& history,
             const checker::Isolation& found, const std::string& verdict) {
  const std::string anomaly =
      found.anomaly + (found.phenomenon.empty() ? "" : " (" + found.phenomenon + ")");
  fmt::print("\n{}:\n    {}\n", anomaly, fmt::join(found.proof, "\n    "));
  if (options.view.empty()) return;

  const std::string picture = view::picture_of_anomaly(history, found, verdict + ": " + anomaly);
  if (options.view.ends_with(".svg")) {
    write_file(options.view, picture);
  } else {
    write_page(options.view, page_of_picture(picture));
  }
  fmt::print("{}\n", options.view);
  suggest_scp(options.view);
}

int check_transactions(const Options& options, const checker::Transactions& history) {
  using enum checker::Isolation::Verdict;
  using checker::Transaction;
  if (!std::ranges::contains(history, Transaction::Outcome::committed, &Transaction::outcome)) {
    return decline_empty_history("no transaction has committed");
  }

  const auto& [level, name] = level_of(options);
  const checker::Isolation found =
      check_isolation(history, level, options.budget.value_or(checker::default_search_budget));
  const std::string verdict = found.verdict == yes  ? name
                              : found.verdict == no ? "NOT " + name
                                                    : "undecided";
  fmt::print("{}: {}, {}, {}\n", verdict, count_of(history.size(), "transaction"), seconds_since(0),
             peak_memory());

  if (found.verdict == no) {
    explain(options, history, found, verdict);
    return exit_status::failure;
  }
  if (!options.view.empty()) fmt::print(nothing_to_draw);
  if (found.verdict == yes) return exit_status::success;

  fmt::print("{} Try a larger --budget.\n", found.proof.front());
  return exit_status::no_result;
}

int check_run(const Options& options, std::string text) {
  std::istringstream in(std::move(text));
  in.exceptions(std::ios::badbit);  // a lack of memory must not look like the end of the file
  trace::Trace run = trace::read_json_lines(in);

  if (options.level.empty() && !checker::has_transactions(run)) {
    return check_objects(options, {checker::history_of(run), std::move(run)});
  }
  return check_transactions(options, checker::transactions_of(run));
}

int check_text(const Options& options, std::string text) {
  if (checker::is_trace(text)) return check_run(options, std::move(text));

  const bool is_of_operations = checker::is_json_history(text);
  if (is_of_operations && !options.level.empty()) {
    throw checker::ParseError("--level applies only to transactions, and this history has none");
  }
  if (is_of_operations || (options.level.empty() && !checker::has_transactions(text))) {
    return check_objects(options, {checker::read_history(std::move(text)), std::nullopt});
  }

  // Only strict serializability depends on the order between the entries of different clients.
  using Scope = checker::Chronology::Scope;
  const bool is_strict = level_of(options).first == checker::Level::strict_serializable;
  const checker::Transactions history = checker::read_transactions(
      std::exchange(text, {}), is_strict ? Scope::all_processes : Scope::each_process);
  return check_transactions(options, history);
}

/// An error can quote any amount of its input, between the location and the advice.
std::string abridged(std::string_view message) {
  constexpr std::size_t half = 200;
  if (message.size() <= 2 * half) return printable_line(message);
  const std::string_view front = message.substr(0, character_boundary(message, half));
  const std::string_view back = message.substr(character_boundary(message, message.size() - half));
  return printable_line(front) + "..." + printable_line(back);
}

/// No error may end with exit_status::failure, which means a violation here.
int check(const Project&, const Options& options) try {
  return check_text(options, read_recording(options.file, "history"));
} catch (const checker::ParseError& problem) {
  throw UsageError(fmt::format("{}: {}", options.file, abridged(problem.what())));
} catch (const NoResult&) {
  throw;
} catch (const Failure& problem) {  // an unreadable file, or a page that we can't write
  throw UsageError(problem.what());
} catch (const std::exception& error) {
  throw NoResult(exit_status::cause_of(error));
}

void define(CLI::App& app, Options& options) {
  app.add_option("FILE", options.file)->required();
  app.add_option("--level", options.level)->check(CLI::IsMember(levels));
  app.add_option("--view", options.view);
  app.add_option("--budget", options.budget);
  app.add_option("--shrink", options.shrink_budget);
}

const Subcommand subcommand("check-history", define, check);

}  // namespace
}  // namespace octet::lab
