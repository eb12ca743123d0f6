#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "runtime/trace/text.h"
#include "tools/maintainer/selftest/graders/trial.h"
#include "tools/maintainer/tours/cut.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/replay/record.h"
#include "tools/student/view/drawings.h"
#include "viewer/picture/figure.h"
#include "viewer/picture/glyphs.h"
#include "viewer/recording.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t max_recording_bytes = 30'000;

/// Formats the captions as the script's leading comment, which tools/student/view/tour prints.
std::string comments_of(const lab::MarkedRun& tour) {
  std::string text = tour.title + "\n\n";
  int number = 0;
  for (const auto& mark : tour.marks) text += fmt::format("{}. {}\n", ++number, mark.say);
  std::string comments;
  for (const std::string& line : lab::lines_of(text + '\n')) {
    comments += (line.empty() ? "//" : "// ") + line + '\n';
  }
  return comments;
}

/// Returns the timers of the `whole` run that are running at some event of its `part`.
std::vector<view::TimerSpan> timers_during(const trace::Trace& part, const trace::Trace& whole) {
  std::vector<view::TimerSpan> spans = view::timer_spans(whole);
  std::erase_if(spans, [&](const view::TimerSpan& span) {
    const auto next = std::ranges::lower_bound(part.events, span.set, {}, &trace::Event::at);
    return next == part.events.end() || next->at > span.end ||
           !std::ranges::contains(part.nodes, span.node);
  });
  return spans;
}

/// Lists the lines that patterns can match.
void write_log(const fs::path& log, const trace::Trace& run, const tour::Lines& lines) {
  std::string text;
  for (const auto& [number, line] : lines)
    text += fmt::format("{}  {}\n", trace::time_text(run.events[number - 1].at), line);
  lab::write_with_folders(log, text + std::string(run.violation) + '\n');
}

/// Returns the tour's script and writes the selected events to `log`.
std::string record_tour(const lab::MarkedRun& tour, int stage, const fs::path& grader,
                        const fs::path& log) {
  const TemporaryFolder folder;
  const trace::Trace whole =
      replay::record({{grader, "--solution=reference"}, tour.test, tour.seed, folder.path()});
  if (!whole.violation.empty())
    throw lab::Failure("a tour must show a passing run, but this one failed: " + whole.violation);

  trace::Trace run = tour::cut(whole, tour);
  tour::check_faithful(run, whole, tour);
  run.replay = fmt::format("./lab replay {} {} --seed {}", stage, tour.test, tour.seed);
  write_log(log, run, tour::lines_of(run, {}));

  view::Marks marks{.timers = timers_during(run, whole)};
  for (const auto& mark : tour.marks) marks.tour.push_back(mark.say);
  const std::string script = comments_of(tour) + view::script_of(run, nullptr, marks);
  if (script.size() <= max_recording_bytes) return script;
  throw lab::Failure(fmt::format("the tour has {} bytes, but the limit is {}; show fewer events",
                                 script.size(), max_recording_bytes));
}

/// Returns the figure as SVG and writes the lines that patterns can match to `log`.
std::string draw(const lab::MarkedRun& tour, const lab::Drawings& drawings, const fs::path& grader,
                 const fs::path& log) {
  const TemporaryFolder folder;
  trace::Trace run = replay::record(
      {{grader, "--solution=reference"}, tour.test, tour.seed, folder.path(), tour.mutant});
  const tour::Lines lines = tour::lines_of(run, tour);
  write_log(log, run, lines);

  if (run.violation.empty() != (tour.mutant == 0)) {
    throw lab::Failure(
        "a figure's run must fail if it uses a mutant, and pass if it uses the reference");
  }

  view::Figure figure{.title = tour.title,
                      .lanes = {tour.lanes.begin(), tour.lanes.end()},
                      .log = drawings.log.value_or(view::LogFields())};
  for (const std::uint64_t number : tour::marked_events(lines, tour)) {
    const lab::MarkedRun::Mark& mark = tour.marks[figure.events.size()];
    if (mark.logs && !drawings.log) throw lab::Failure("the part's drawings.json declares no log");
    figure.events.push_back({number, mark.say, mark.logs});
  }

  std::ostringstream svg;
  view::write_figure(svg, std::move(run), figure);
  return svg.str();
}

}  // namespace

Checks check_tours(const Request& request) {
  const fs::path logs = lab::build_folder(request.project, "dev") / "tours";
  std::vector<Job> jobs;
  for (const lab::StageFolder& stage : request.stages) {
    for (const auto& [part, runs] : request.runs_of(stage)) {
      if (!runs.tour) continue;
      const fs::path grader = lab::build_stage_program(
          request.project, stage, lab::SolutionKind::reference,
          lab::grader_target(stage, lab::SolutionKind::reference) + '.' + part.id);
      const fs::path lesson = stage.folder / part.lesson();

      jobs.emplace_back(
          "the tour of " + part.id + " shows a run of the reference",
          [=, &request, &stage, id = part.id, tour = *runs.tour] {
            const std::string problem = request.update(
                lesson / "tour.js", record_tour(tour, stage.number, grader, logs / (id + ".log")),
                "tours " + id);
            const std::string marker = "<!-- tour -->";
            const bool is_marked = read_file(lesson / "README.md").contains(marker);
            return is_marked ? problem : "its chapter has no paragraph marked with " + marker;
          });
    }
  }

  Checks checks = run_in_parallel(jobs);
  checks.push_back(
      {"the page has the same glyphs as the pictures",
       request.update(request.project.root() / "viewer/page/diagram/paint/glyph_table.js",
                      view::glyphs_for_page(), "tours")});
  return checks;
}

Checks check_figures(const Request& request) {
  const fs::path logs = lab::build_folder(request.project, "dev") / "figures";
  std::vector<Job> jobs;
  for (const lab::StageFolder& stage : request.stages) {
    fs::path grader;
    for (const auto& [part, runs] : request.runs_of(stage)) {
      for (const auto& entry : runs.figures) {
        if (grader.empty()) grader = build_variants_grader(request, stage);
        const std::string name = part.id + '-' + entry.first;
        const fs::path svg = stage.folder / part.lesson() / (entry.first + ".svg");
        jobs.emplace_back("the figure " + name + " shows a real run", [=, &request, id = part.id] {
          const lab::Drawings drawings = lab::read_drawings(svg.parent_path());
          return request.update(svg, draw(entry.second, drawings, grader, logs / (name + ".log")),
                                "figures " + id);
        });
      }
    }
  }
  return run_in_parallel(jobs);
}

}  // namespace octet::selftest
