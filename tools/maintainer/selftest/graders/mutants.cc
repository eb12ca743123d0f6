#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>

#include "graders/catalog/catalog.h"
#include "tools/maintainer/selftest/graders/general_tests.h"
#include "tools/maintainer/selftest/graders/grader.h"
#include "tools/maintainer/selftest/graders/schedules.h"
#include "tools/maintainer/selftest/graders/table.h"
#include "tools/maintainer/selftest/graders/trial.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/sealed.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/shared/project/graded_tests.h"
#include "tools/student/hints/symptoms.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

std::vector<Trial> find_trials(const Request& request, const lab::StageFolder& stage) {
  std::vector<Trial> trials = catalog_trials(stage);
  std::erase_if(trials, [&](const Trial& trial) { return !is_selected(request, trial); });
  return trials;
}

/// Selects the "Must fail" tests for a mutant, and the whole part for alternatives and lazy
/// designs.
void choose_tests(const Request& request, const GradedSolution& reference,
                  std::vector<Trial>& trials) {
  const auto is_unknown = [&](const std::string& name) {
    return !std::ranges::contains(reference.runs.front().tests, name, &TestResult::name);
  };
  for (Trial& trial : trials) {
    if (!trial.variant.is_alternative) trial.tests = trial.graded.must_fail;
    const bool runs_part =
        trial.variant.is_alternative || trial.graded.is_lazy() || request.whole_part;
    for (const TestResult& test : reference.runs.front().tests) {
      if (runs_part && test.part == trial.graded.part) trial.tests.push_back(test.name);
    }
    std::erase_if(trial.tests, is_unknown);
    if (trial.tests.empty()) trial.graded.error = "matches none of this stage's graded tests";
  }
}

/// Updates the recorded symptoms, preserving entries that weren't rerun unless the test or mutant
/// has been deleted.
void record_symptoms(const lab::StageFolder& stage, const GradedSolution& reference,
                     const std::vector<Trial>& trials) {
  hints::RecordedSymptoms known = hints::read_symptoms(stage.folder);
  for (const Trial& trial : trials) {
    if (trial.variant.is_alternative || trial.graded.runs.empty()) continue;
    for (const TestResult& test : trial.graded.runs.front().tests) {
      known[trial.variant.number()][test.name] = !test.passed;
    }
  }

  hints::RecordedSymptoms kept;
  for (const Trial& trial : catalog_trials(stage)) {
    const int mutant = trial.variant.number();
    for (const TestResult& test : reference.runs.front().tests) {
      kept[mutant].insert(known[mutant].extract(test.name));
    }
  }
  hints::write_symptoms(stage.folder, kept);
}

nlohmann::json to_json(const lab::StageFolder& stage, const std::vector<GradedSolution>& all) {
  nlohmann::json json = {{"stage", stage.number}, {"variants", nlohmann::json::array()}};
  for (const GradedSolution& graded : all) {
    json["variants"].push_back({{"name", graded.name},
                                {"mutant", graded.kind == GradedSolution::Kind::mutant},
                                {"failed", graded.always_fail()},
                                {"seconds", graded.seconds},
                                {"problem", check_scores(graded).problem}});
  }

  json["tests"] = nlohmann::json::array();
  for (const auto& [name, kills] : count_kills(all)) {
    json["tests"].push_back({{"name", name}, {"mutants", kills.mutants}, {"alone", kills.unique}});
  }
  return json;
}

/// Returns patterns for the selected parts' suites, plus any others that a mutant must fail.
std::vector<std::string> tests_of_reference(const Request& request, const lab::StageFolder& stage,
                                            const std::vector<Trial>& trials) {
  if (request.every_test || request.rewrite) return {};
  std::vector<std::string> tests;
  for (const lab::Part& part : stage.parts) {
    for (const std::string& suite : part.suites) {
      const auto needs_it = [&](const Trial& trial) {
        return trial.graded.part == part.id ||
               std::ranges::any_of(trial.graded.must_fail,
                                   [&](const auto& test) { return test.starts_with(suite + '.'); });
      };
      if (std::ranges::any_of(trials, needs_it)) tests.push_back(suite + ".*");
    }
  }
  return tests;
}

std::vector<GradedSolution> grade_stage(const Request& request, const lab::StageFolder& stage) {
  std::vector<Trial> trials = find_trials(request, stage);
  if (trials.empty()) return {};
  const fs::path program = build_variants_grader(request, stage);

  // The recorded symptoms must be those that a student would see.
  const bool is_brief = request.seeds == 0 && !request.rewrite && request.json.empty();
  for (Trial& trial : trials) trial.is_brief = is_brief;

  GradedSolution reference{.kind = GradedSolution::Kind::reference, .name = "reference"};
  run_grader(program,
             {.first_seed = request.first_seed,
              .seeds = std::max(1, request.seeds),
              .randomized = true,
              .jobs = 4,
              .has_further_seeds = !is_brief,
              .tests = tests_of_reference(request, stage, trials)},
             reference);
  // If the reference could not be graded, the variants can't be either.
  if (reference.runs.empty()) return {std::move(reference)};

  if (!request.every_test) choose_tests(request, reference, trials);
  grade(request, program, trials);
  if (request.rewrite) record_symptoms(stage, reference, trials);

  std::vector<GradedSolution> all;
  for (Trial& trial : trials) all.push_back(std::move(trial.graded));
  all.push_back(std::move(reference));
  return all;
}

/// Checks that sealed and unsealed grading agree on the reference and up to three sample mutants.
Checks check_sealed(const Request& request, const lab::StageFolder& stage, const lab::Part& part) {
  std::vector<Trial> all = find_trials(request, stage);
  std::erase_if(all, [&](const Trial& trial) {
    return trial.graded.part != part.id || trial.graded.must_fail.empty();
  });
  if (all.empty()) return {};

  const fs::path program = build_variants_grader(request, stage);
  const std::string judge = lab::judge_target(stage) + "_variants";
  const std::string worker = fmt::format("worker_{}_variants", stage.number);
  lab::build(request.project, {.target = judge, .files = {worker}, .owner = "our code"});

  std::set<int> numbers = {0};
  lab::Command options = {"--verdict-only", "--seed", std::to_string(request.first_seed)};
  for (const Trial& trial : {all.front(), all[all.size() / 2], all.back()}) {
    numbers.insert(trial.variant.number());
    options.push_back("--test=" + trial.graded.must_fail.front());
  }

  const auto failures = [&](lab::Command command) {
    command.insert(command.end(), options.begin(), options.end());
    return lab::run_grader(command).grade().failed_tests();
  };

  Checks checks;
  for (const int number : numbers) {
    const std::string variant = fmt::format("OCTET_VARIANT={}", number);
    const fs::path folder = program.parent_path();
    const auto home = failures({"env", variant, program});
    const auto sealed =
        failures(lab::sealed_grader(stage, folder / judge, folder / worker, {variant}));
    checks.push_back(
        {fmt::format("variant {} of {} gets the same verdicts in ordinary and sealed grading",
                     number, part.id),
         home == sealed ? ""
                        : fmt::format("it fails {} in ordinary grading, but {} in sealed grading",
                                      home, sealed)});
  }
  return checks;
}

/// Detects duplicate numbers, which can occur when two people add mutants concurrently.
Check check_numbers(const lab::StageFolder& stage) {
  Check check{fmt::format("each mutant of stage {} has a number of its own", stage.number), ""};
  std::map<std::pair<bool, std::string>, std::string> names;
  for (const Trial& trial : catalog_trials(stage)) {
    const variants::Variant& variant = trial.variant;
    const std::string number = variant.name.substr(0, variant.name.find('_'));
    const auto [first, is_new] = names.try_emplace({variant.is_alternative, number}, variant.name);
    if (is_new) continue;
    check.problem +=
        fmt::format("{} and {} have the same number; renumber one\n", first->second, variant.name);
  }
  return check;
}

Check check_tests(const lab::StageFolder& stage) {
  std::set<std::string> unnamed = lab::tests_of(stage.folder.parent_path(), stage);
  for (const Trial& trial : catalog_trials(stage)) {
    for (const std::string& test : trial.graded.must_fail) unnamed.erase(test);
  }
  return {fmt::format("each test of stage {} has a mutant that must fail it", stage.number),
          unnamed.empty()
              ? ""
              : fmt::format("no mutant lists {} under \"Must fail\"; write one, or remove the test",
                            unnamed)};
}

Check check_lazy_designs(const lab::StageFolder& stage) {
  Check check{fmt::format("each part of stage {} has a lazy design", stage.number), ""};
  const std::vector<Trial> trials = catalog_trials(stage);
  for (const lab::Part& part : stage.compiled_parts()) {
    const bool has_one = std::ranges::any_of(trials, [&](const Trial& trial) {
      return trial.graded.part == part.id && trial.graded.is_lazy();
    });
    if (!has_one)
      check.problem +=
          fmt::format("part {} has no lazy design; see docs/maintain/mutants.md\n", part.id);
  }
  return check;
}

/// Returns the general tests of a mutant's part, and of any other part whose tests it must fail.
std::vector<std::string> general_tests_for(const GradedSolution& mutant,
                                           const lab::StageFolder& stage,
                                           const std::set<std::string>& all) {
  std::vector<std::string> tests;
  for (const lab::Part& part : stage.parts) {
    const auto is_in_part = [&](const std::string& test) {
      return std::ranges::contains(part.suites, test.substr(0, test.find('.')));
    };
    if (part.id != mutant.part && std::ranges::none_of(mutant.must_fail, is_in_part)) continue;
    for (const std::string& test : all) {
      if (is_in_part(test) && is_general(test)) tests.push_back(test);
    }
  }
  // Grading stops at the first failure, so we begin with the tests that catch the most.
  std::ranges::stable_partition(
      tests, [](const std::string& test) { return test.ends_with("Workloads"); });
  return tests;
}

/// Prints the share of mutants that general tests catch. A test that failed every solution would
/// inflate this share, so we also check the reference.
Checks measure_general_tests(const Request& request) {
  Checks checks;
  std::vector<GradedSolution> mutants;
  for (const lab::StageFolder& stage : request.stages) {
    std::vector<Trial> trials = find_trials(request, stage);
    std::erase_if(trials, [](const Trial& trial) { return trial.variant.is_alternative; });
    if (trials.empty()) continue;

    const std::set<std::string> all = lab::tests_of(stage.folder.parent_path(), stage);
    std::set<std::string> used;
    for (Trial& trial : trials) {
      trial.tests = general_tests_for(trial.graded, stage, all);
      trial.fail_fast = true;
      used.insert(trial.tests.begin(), trial.tests.end());
    }

    const fs::path program = build_variants_grader(request, stage);
    GradedSolution reference{.kind = GradedSolution::Kind::reference, .name = "reference"};
    run_grader(program,
               {.first_seed = request.first_seed, .jobs = 4, .tests = {used.begin(), used.end()}},
               reference);
    checks.push_back(check_scores(reference));

    grade(request, program, trials);
    for (Trial& trial : trials) {
      if (!trial.graded.error.empty()) checks.push_back(check_scores(trial.graded));
      mutants.push_back(std::move(trial.graded));
    }
  }

  fmt::print("{}\n", caught_shares(mutants));
  return checks;
}

}  // namespace

Checks check_mutants(const Request& request) {
  if (request.general) return measure_general_tests(request);

  Checks checks;
  nlohmann::json json = nlohmann::json::array();
  for (const lab::StageFolder& stage : request.stages) {
    if (request.sealed) {
      for (const lab::Part& part : stage.parts)
        std::ranges::move(check_sealed(request, stage, part), std::back_inserter(checks));
      continue;
    }

    checks.insert(checks.end(),
                  {check_numbers(stage), check_lazy_designs(stage), check_tests(stage)});
    const std::vector<GradedSolution> all = grade_stage(request, stage);
    for (const GradedSolution& graded : all) checks.push_back(check_scores(graded));

    for (const lab::Part& part : stage.compiled_parts()) {
      if (part.on_main_path)
        std::ranges::move(check_shrunk_schedules(request, stage, part), std::back_inserter(checks));
      if (!request.only.empty() || !request.has_part(part.id)) continue;
      checks.push_back(check_rules(part.id, lab::load_lesson(stage.folder / part.lesson()), all));
    }

    fmt::print("{}\n", table(all));
    json.push_back(to_json(stage, all));
  }
  if (!request.json.empty()) lab::write_file(request.json, json.dump(2) + '\n');
  return checks;
}

}  // namespace octet::selftest
