#include <fmt/format.h>

#include "runtime/text/count_of.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/grader_program.h"
#include "tools/shared/project/parts.h"
#include "tools/student/quiz/questions.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

struct Options {
  std::string stage;
  std::vector<std::string> parts;
  std::uint64_t seed = 1;
  SolutionKind kind = SolutionKind::starter;
};

int write_quiz(const Project& project, const Options& options) {
  const auto [stage, named] = resolve_stage(project, options.stage, options.parts);
  if (!stage.nodes)
    throw UsageError(fmt::format("stage {} has no nodes to ask about", stage.number));
  check_part_ids(stage, named);

  const bool is_chosen = options.kind == SolutionKind::reference || !named.empty();
  const auto parts = ids_of(is_chosen ? select_parts(stage, named) : started_parts(stage));
  if (parts.empty()) throw Failure(fmt::format("you have not begun stage {} yet", stage.number));

  const GraderProgram program(project, stage, {.kind = options.kind, .parts = parts});
  Command grader = program.command();
  add_each(grader, "--part", parts);
  const auto questions =
      quiz::make_questions(grader, stage, run_grader(grader).grade(), options.seed);
  if (questions.empty()) {
    throw Failure(
        "a quiz needs a short, passing test that runs only your nodes, and these parts have none; "
        "try another part");
  }

  const std::filesystem::path page = project.state() / "quiz.html";
  write_with_folders(page, quiz::sheet(fmt::format("Questions about stage {}", stage.number),
                                       questions, quiz::Answers::folded, project.root()));
  fmt::print("{} for your browser: {}\n", count_of(questions.size(), "question"),
             std::filesystem::proximate(page).string());
  return 0;
}

void define(CLI::App& app, Options& options) {
  app.add_option("STAGE", options.stage)->required();
  app.add_option("--part", options.parts)->allow_extra_args(false);
  app.add_option("--seed", options.seed);
  add_reference_flag(app, options.kind);
}

const Subcommand subcommand("quiz", define, write_quiz);

}  // namespace
}  // namespace octet::lab
