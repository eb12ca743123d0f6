#include <fmt/format.h>

#include <algorithm>

#include "tools/project/build.h"
#include "tools/project/sealed.h"
#include "tools/testing/graders/grader.h"
#include "tools/testing/suite.h"

namespace octet::selftest {
namespace {

constexpr int usual_seeds = 3;
constexpr int jobs = 4;  // many tests wait most of the time

Check check_solution(const Request& request, const lab::StageFolder& stage, lab::Whose whose) {
  const std::string name = lab::name_of(whose);
  Graded graded;
  graded.name = name;
  graded.kind = whose == lab::Whose::starter ? Graded::Kind::starter : Graded::Kind::reference;
  const auto program = lab::build_stage_program(request.project, stage, whose,
                                                fmt::format("grade_{}_{}", stage.number, name));
  const int usual = request.quick || whose == lab::Whose::starter ? 1 : usual_seeds;
  const int seeds = request.seeds > 0 ? request.seeds : usual;
  run_grader(program, {.first_seed = request.first_seed, .seeds = seeds, .jobs = jobs}, graded);
  Check check = judge(graded);
  check.what += fmt::format(", stage {}", stage.number);
  fmt::print("  {}: {:.1f} s\n", check.what, graded.seconds);
  return check;
}

/// The reference in a process of its own, as in ./lab grade-class. Only for the first stage: with
/// servers, clients and simulated nodes, it has nearly everything that can go wrong there.
Check check_sealed(const Request& request, const lab::StageFolder& stage) {
  const lab::SealedPrograms built =
      lab::build_sealed(request.project, stage, lab::Whose::reference, /*on_reference=*/false);
  const lab::Command command = lab::sealed_grader(stage, built.judge, built.worker);
  Graded graded;
  graded.name = "sealed reference";
  graded.kind = Graded::Kind::reference;
  run_grader(command.front(), {.jobs = jobs, .arguments = {command.begin() + 1, command.end()}},
             graded);
  Check check = judge(graded);
  check.what += fmt::format(", stage {}, sealed", stage.number);
  fmt::print("  {}: {:.1f} s\n", check.what, graded.seconds);
  return check;
}

}  // namespace

Checks check_grades(const Request& request) {
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    checks.push_back(check_solution(request, stage, lab::Whose::starter));
    checks.push_back(check_solution(request, stage, lab::Whose::reference));
    if (stage.number == 1) checks.push_back(check_sealed(request, stage));
  }
  return checks;
}

}  // namespace octet::selftest
