#include "tools/maintainer/selftest/suite.h"

#include <regex>

#include "runtime/read_file.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/parallel.h"

namespace octet::selftest {

bool Settings::has_name(const std::string& name) const {
  return std::regex_search(name, std::regex(only));
}

std::vector<std::pair<lab::Part, lab::Runs>> Request::runs_of(const lab::StageFolder& stage) const {
  std::vector<std::pair<lab::Part, lab::Runs>> all;
  for (const lab::Part& part : stage.parts) {
    if (!has_part(part.id)) continue;
    lab::Runs runs = lab::read_runs(stage.folder / part.lesson() / lab::runs_file);
    const auto is_left_out = [&](const auto& run) { return !has_name(part.id + '-' + run.first); };
    std::erase_if(runs.figures, is_left_out);
    std::erase_if(runs.puzzles, is_left_out);
    all.emplace_back(part, runs);
  }
  return all;
}

std::string Request::update(const std::filesystem::path& file, const std::string& text,
                            const std::string& words) const {
  if (try_read_file(file) == text) return "";
  if (!rewrite)
    return "the generated file is out of date; run ./lab test " + words +
           " --rewrite, and review the result";
  lab::write_file(file, text);
  return "";
}

Checks run_in_parallel(const std::vector<Job>& jobs) {
  Checks checks(jobs.size());
  lab::parallel_for(jobs.size(), [&](std::size_t i) {
    try {
      checks[i] = {jobs[i].first, jobs[i].second()};
    } catch (const std::runtime_error& failure) {
      checks[i] = {jobs[i].first, failure.what()};
    }
  });
  return checks;
}

std::span<const Suite> suites() {
  static constexpr Suite table[] = {
      {.name = "quick", .summary = "what a plain ./lab test runs"},
      {.name = "gate", .summary = "what every pull request has to pass"},
      {.name = "all", .summary = "what a release has to pass, which is everything but the soak"},
      {.name = "soak", .summary = "more seeds, sanitizers and electives; takes many hours"},
      {.name = "format",
       .summary = "every file passes our formatters, linters and coding rules",
       .run = check_format},
      {.name = "docs",
       .summary = "links, paths, steps and excerpts in the documentation are valid",
       .run = check_docs},
      {.name = "digests",
       .summary = "./lab grade can recognize an unchanged starter",
       .run = check_digests},
      {.name = "units", .summary = "the unit tests of all parts"},
      {.name = "grades",
       .summary = "the starter scores 0, and the reference earns every point on several seeds",
       .run = check_grades},
      {.name = "sealed",
       .summary = "sealed grading gives the same runs and verdicts as ordinary grading"},
      {.name = "gcc", .summary = "GCC gives the same runs and verdicts as Clang"},
      {.name = "latest",
       .summary = "the library and stage 1 work with the latest Asio, fmt and GoogleTest"},
      {.name = "tours",
       .summary = "the tours of ./lab view PART match the current reference",
       .run = check_tours},
      {.name = "figures",
       .summary = "the lessons' figures match the current mutants and references",
       .run = check_figures},
      {.name = "pictures", .summary = "the tours, figures and puzzles of each part"},
      {.name = "plots",
       .summary = "the plots of lessons 8j and 8k match the current reference under load",
       .run = check_plots},
      {.name = "puzzles",
       .summary = "the recorded puzzles are up to date, and no random game breaks a reference",
       .run = check_puzzles},
      {.name = "commands",
       .summary = "every command that a page shows works",
       .run = check_commands},
      {.name = "demos", .summary = "the demos offered in stages 1 and 2 run the student's code"},
      {.name = "term", .summary = "each assignment can be released, solved and graded in class"},
      {.name = "slips", .summary = "reports name the line and cause of ordinary C++ mistakes"},
      {.name = "mutants",
       .summary = "graders notice every mistake and accept every correct design",
       .run = check_mutants},
      {.name = "checkpoints",
       .summary = "the code after each step passes the steps so far, and fails the next one",
       .is_exclusive = true,
       .run = check_checkpoints},
      {.name = "drills",
       .summary = "every drill fails as its report says, and passes once repaired",
       .is_exclusive = true,
       .run = check_drills},
      {.name = "template",
       .summary = "a part that is copied from the template can be built and graded",
       .run = check_template},
      {.name = "class",
       .summary = "./lab grade-class handles normal, broken and hostile submissions for stage 2",
       .is_exclusive = true,
       .run = check_class},
      {.name = "attacks",
       .summary = "no hostile submission gains a point or harms others",
       .is_exclusive = true,
       .run = check_attacks},
      {.name = "fuzz", .summary = "decoders survive fuzzing"},
      {.name = "asan",
       .summary = "the runtime and the reference are clean under the address sanitizer"},
      {.name = "tsan",
       .summary = "the runtime and the reference are clean under the thread sanitizer"},
      {.name = "designs",
       .summary =
           "every correct design gets its points on 200 seeds; takes up to an hour for a part",
       .is_exclusive = true,
       .run = check_designs},
      {.name = "survivors",
       .summary = "graders detect automatically generated mutations; takes minutes per part",
       .is_exclusive = true,
       .run = check_survivors},
      {.name = "causes",
       .summary = "counts the mutants whose first screen shows a step that ran the faulty code",
       .is_exclusive = true,
       .run = check_causes},
      {.name = "lint",
       .summary = "clang-tidy reports no warnings; the whole tree takes most of an hour",
       .run = check_lint},
      {.name = "view",
       .summary = "the space-time view works in a browser; needs chromium",
       .is_exclusive = true,
       .run = check_view},
      {.name = "service",
       .summary = "the dashboard and the sharded store of stage 8 work; needs chromium"},
      {.name = "program",
       .summary = "--program can grade a Raft written in Python, and etcd's Raft"},
      {.name = "book", .summary = "the book has no dead link and passes axe-core; needs mkdocs"},
      {.name = "diagrams", .summary = "the diagrams and plots of the lessons are up to date"},
      {.name = "editor",
       .summary = "three copies of stage 7's editor converge in a browser; needs chromium"},
      {.name = "debian",
       .summary = "our solutions get every point in the other release of Debian; takes minutes",
       .run = check_debian},
  };
  return table;
}

}  // namespace octet::selftest
