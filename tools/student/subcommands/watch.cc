#include <fmt/format.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <optional>
#include <string>

#include "runtime/terminal/capabilities.h"
#include "tools/shared/console/terminal.h"
#include "tools/student/plan/route.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"
#include "tools/student/watch/display.h"

namespace octet::lab {
namespace {

struct Options {
  std::string subject;  // "4a", "4" or empty
  std::optional<int> step;
  bool is_plain = false;
  Command grade_options;
};

volatile std::sig_atomic_t received_signal = 0;

/// A second clone has her code but no grades, which are how we know her step.
void grade_earlier_work(const Project& project) {
  const std::optional<NextStep> next = plan::what_next(project);
  if (!next || !next->needs_grading) return;

  const std::string stage = next->part.substr(0, 1);
  print_now(fmt::format("To find out how far you have come, we first run ./lab grade {}", stage));
  const int status = run({project.root() / "lab", "grade", stage});
  if (status == exit_status::interrupted) std::exit(status);
}

std::optional<watch::Subject> first_subject(const Project& project, const Options& options) {
  if (options.subject.empty()) {
    if (options.step) throw UsageError("--step needs a part, such as 1a");
    grade_earlier_work(project);
    return watch::suggested_subject(project, options.grade_options);
  }

  const auto [stage, ids] = resolve_stage(project, options.subject);
  check_has_parts(stage);

  std::optional<Part> part;
  if (!ids.empty()) part = select_parts(stage, ids).front();
  return watch::subject_for(project, stage, part, options.step, options.grade_options);
}

/// Users of screen readers set ACCESSIBLE to ask programs for plain lines.
bool wants_screen(const Options& options) {
  return !options.is_plain && std::getenv("ACCESSIBLE") == nullptr && can_redraw(STDOUT_FILENO) &&
         isatty(STDIN_FILENO) == 1;
}

void show(const Project& project, const watch::Subject& subject, const Options& options) {
  for (const int number : {SIGHUP, SIGINT, SIGQUIT, SIGTERM}) {
    std::signal(number, [](int received) { received_signal = received; });
  }
  const auto is_stopped = [] { return received_signal != 0; };

  watch::Session session(project, subject);
  if (wants_screen(options) && watch::show_on_screen(session, is_stopped)) return;
  watch::show_as_lines(session, is_stopped);
}

int run_watch(const Project& project, const Options& options) {
  const std::optional<watch::Subject> subject = first_subject(project, options);
  if (!subject) {
    fmt::print("You have finished every part on your path. To work on another: ./lab watch PART\n");
    return 0;
  }

  show(project, *subject, options);
  return received_signal == 0 ? 0 : 128 + received_signal;
}

void define(CLI::App& app, Options& options) {
  app.add_option("PART", options.subject);
  app.add_option("GRADE_OPTIONS", options.grade_options);
  app.add_option("--step", options.step);
  app.add_flag("--plain", options.is_plain);
}

const Subcommand subcommand("watch", define, run_watch);

}  // namespace
}  // namespace octet::lab
