#include "tools/maintainer/selftest/graders/table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string_view>

namespace octet::selftest {
namespace {

std::size_t widest_name(const std::vector<GradedSolution>& all) {
  std::size_t width = 0;
  for (const GradedSolution& graded : all) {
    width = std::max(width, graded.name.size());
    for (const auto& run : graded.runs) {
      for (const TestResult& test : run.tests) width = std::max(width, test.name.size());
    }
  }
  return width;
}

std::string killers(const GradedSolution& mutant) {
  if (!mutant.error.empty()) return "-";
  if (mutant.is_lazy()) {
    return fmt::format("{} tests; it still earns {:.0f}% of part {}", mutant.always_fail().size(),
                       100 * mutant.best_share(), mutant.part);
  }
  const auto failing = mutant.always_fail();
  return failing.empty() ? "SURVIVES" : fmt::format("{}", fmt::join(failing, ", "));
}

std::string passed_tests(const GradedSolution& graded) {
  std::set<std::string> all;
  std::set<std::string> failed;
  for (const auto& run : graded.runs) {
    for (const TestResult& test : run.tests) {
      all.insert(test.name);
      if (!test.passed) failed.insert(test.name);
    }
  }
  return all.empty() ? "-" : fmt::format("{} of {}", all.size() - failed.size(), all.size());
}

}  // namespace

std::string table(const std::vector<GradedSolution>& all) {
  using Kind = GradedSolution::Kind;
  const std::size_t width = widest_name(all);
  const auto row = [&](std::string_view name, std::string_view number, std::string_view rest) {
    return fmt::format("  {:<{}}  {:>7}  {}\n", name, width, number, rest);
  };

  std::string text;
  const auto section = [&](Kind kind, const char* title, const char* column, auto&& cell) {
    if (!std::ranges::contains(all, kind, &GradedSolution::kind)) return;
    text += '\n' + row(title, "seconds", column);
    for (const GradedSolution& graded : all) {
      if (graded.kind != kind) continue;
      text += row(graded.name, fmt::format("{:.1f}", graded.seconds), cell(graded));
    }
  };
  section(Kind::mutant, "mutant", "killed by", killers);
  section(Kind::alternative, "alternative", "passed", passed_tests);
  section(Kind::reference, "solution", "passed", passed_tests);

  const auto reference = std::ranges::find(all, Kind::reference, &GradedSolution::kind);
  if (reference == all.end() || reference->runs.empty()) return text;
  text += '\n' + row("graded test", "mutants", "only it kills");
  std::map<std::string, Kills> kills = count_kills(all);
  for (const TestResult& test : reference->runs.front().tests) {
    const Kills& of_test = kills[test.name];
    text += row(test.name, std::to_string(of_test.mutants), fmt::format("{:>13}", of_test.unique));
  }
  return text;
}

}  // namespace octet::selftest
