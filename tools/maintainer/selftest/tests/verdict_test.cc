#include "tools/maintainer/selftest/graders/verdict.h"

#include <gtest/gtest.h>

#include <utility>

namespace octet::selftest {
namespace {

using Kind = GradedSolution::Kind;

constexpr bool passes = true;
constexpr bool fails = false;

/// Returns a run with these results for Suite.First (part 1a) and Suite.Second (part 1b).
GradedSolution::Run run(bool first, bool second, std::uint64_t seed = 1) {
  return {seed,
          {{"Suite.First", "1a", first},
           {.name = "Suite.Second", .part = "1b", .passed = second, .output = "too late"}}};
}

GradedSolution graded(Kind kind, std::vector<GradedSolution::Run> runs,
                      std::vector<std::string> must_fail = {}) {
  return {.kind = kind,
          .name = "01_x",
          .must_fail = std::move(must_fail),
          .is_capped = false,
          .runs = std::move(runs)};
}

TEST(Starter, HoldsAtZero) {
  EXPECT_EQ(check_scores(graded(Kind::starter, {run(fails, fails)})).problem, "");
}

TEST(Starter, MayNotScoreOnOnePart) {
  EXPECT_EQ(check_scores(graded(Kind::starter, {run(fails, passes)})).problem,
            "scores on Suite.Second with seed 1: this test passes without a solution");
}

TEST(Correct, HoldsWithEveryPoint) {
  EXPECT_EQ(check_scores(graded(Kind::reference, {run(passes, passes)})).problem, "");
  EXPECT_EQ(check_scores(graded(Kind::alternative, {run(passes, passes)})).problem, "");
}

TEST(Correct, MayNotLoseAPointOnAnySeed) {
  for (const Kind kind : {Kind::reference, Kind::alternative}) {
    EXPECT_EQ(check_scores(
                  graded(kind, {run(passes, passes, /*seed=*/1), run(passes, fails, /*seed=*/7)}))
                  .problem,
              "fails Suite.Second with seed 7:\ntoo late");
  }
}

TEST(Correct, ADesignWithoutLaterPartsOwesOnlyThoseUpToItsOwn) {
  GradedSolution early = graded(Kind::alternative, {run(passes, fails)});
  early.name = "199_without_later_parts";
  early.part = "1a";
  EXPECT_EQ(check_scores(early).problem, "");
  early.part = early.runs[0].tests[1].part;
  EXPECT_NE(check_scores(early).problem, "");
}

TEST(Correct, AnAlternativeOwesOnlyTheChallengeThatItIsAbout) {
  GradedSolution about_another = graded(Kind::alternative, {run(passes, fails)});
  about_another.runs[0].tests[1].challenge = true;
  about_another.part = "1a";
  EXPECT_EQ(check_scores(about_another).problem, "");

  GradedSolution about_it = about_another;
  about_it.part = about_it.runs[0].tests[1].part;
  EXPECT_NE(check_scores(about_it).problem, "");

  GradedSolution reference = about_another;
  reference.kind = Kind::reference;
  EXPECT_NE(check_scores(reference).problem, "");
}

TEST(Mutant, ALazyDesignEarnsAtMostAThird) {
  GradedSolution lazy = graded(Kind::mutant, {run(fails, passes)}, {"Suite.First"});
  lazy.name = "01_lazy_x";
  lazy.part = "1a";
  lazy.runs[0].parts = {{.id = "1a", .weights = {{"Suite.First", 4}, {"Suite.Second", 2}}}};
  EXPECT_EQ(check_scores(lazy).problem, "");
  lazy.runs[0].parts[0].weights["Suite.First"] = 3;
  EXPECT_EQ(check_scores(lazy).problem,
            "earns 40% of part 1a, but a lazy design may earn at most a third");
}

TEST(Mutant, HoldsWhenWhatItNamesFailsAndMore) {
  EXPECT_EQ(check_scores(graded(Kind::mutant, {run(fails, fails)}, {"Suite.First"})).problem, "");
}

TEST(Mutant, MayNotSurvive) {
  EXPECT_EQ(check_scores(graded(Kind::mutant, {run(passes, passes)}, {"Suite.First"})).problem,
            "survives: none of the tests that ran fails on every seed");
}

TEST(Mutant, MayNotSurviveOnOneSeed) {
  EXPECT_EQ(check_scores(graded(Kind::mutant,
                                {run(fails, passes, /*seed=*/1), run(passes, passes, /*seed=*/2)},
                                {"Suite.First"}))
                .problem,
            "survives: none of the tests that ran fails on every seed");
}

TEST(Mutant, MayNotMissATestThatItNames) {
  EXPECT_EQ(
      check_scores(graded(Kind::mutant, {run(fails, passes)}, {"Suite.First", "Suite.Second"}))
          .problem,
      "must fail Suite.Second, but fails only Suite.First");
}

TEST(Mutant, MayNotNameATestThatDoesNotExist) {
  EXPECT_EQ(check_scores(graded(Kind::mutant, {run(fails, fails)}, {"Suite.Frist"})).problem,
            "must fail Suite.Frist, which does not exist or never calls what it changes");
}

TEST(Mutant, HasToNameATest) {
  EXPECT_EQ(check_scores(graded(Kind::mutant, {run(fails, fails)})).problem,
            "it names no test: add a line 'Must fail: Suite.Name'");
}

TEST(Anything, ThatIsBrokenOrRanNothingDoesNotHold) {
  for (const Kind kind : {Kind::starter, Kind::reference, Kind::alternative, Kind::mutant}) {
    GradedSolution broken = graded(kind, {run(fails, fails)}, {"Suite.First"});
    broken.error = "does not apply";
    EXPECT_EQ(check_scores(broken).problem, "does not apply");
    EXPECT_EQ(check_scores(graded(kind, {}, {"Suite.First"})).problem, "ran no test");
    EXPECT_EQ(check_scores(graded(kind, {{1, {}}}, {"Suite.First"})).problem, "ran no test");
  }
}

TEST(Kills, CountMutantsThatOnlyOneTestNotices) {
  auto kills = count_kills({graded(Kind::mutant, {run(fails, passes)}),
                            graded(Kind::mutant, {run(fails, fails)}),
                            graded(Kind::reference, {run(fails, fails)})});
  EXPECT_EQ(kills["Suite.First"].mutants, 2U);
  EXPECT_EQ(kills["Suite.First"].unique, 1U);
  EXPECT_EQ(kills["Suite.Second"].mutants, 1U);
  EXPECT_EQ(kills["Suite.Second"].unique, 0U);
}

using Rules = std::vector<std::string>;

/// Whether rule 1a.2 counts as tested by a mutant that is `described` as violating some rules, and
/// that fails Suite.First because of the `violated` ones.
bool covers(Rules described, Rules violated, std::string must_fail = "Suite.First",
            std::string part = "1a") {
  const TestResult failure{.name = "Suite.First",
                           .claimed_rules = {"1a.1", "1a.2", "1a.3"},
                           .violation = {.rules = std::move(violated)}};
  GradedSolution mutant = graded(Kind::mutant, {{1, {failure}}}, {std::move(must_fail)});
  mutant.part = std::move(part);
  mutant.rules = std::move(described);
  return check_rules("1a", lab::Page("- **1a.2 Limits.** Unlike 1a.7.\n"), {mutant})
      .problem.empty();
}

TEST(Rules, NeedAMutantAndAFailureThatBothCiteThem) {
  EXPECT_TRUE(covers({"1a.2"}, {"1a.1", "1a.2"}));
  EXPECT_FALSE(covers({"1a.1"}, {"1a.2"}));
  EXPECT_FALSE(covers({"1a.2"}, {"1a.2"}, "Suite.Second"));
  EXPECT_FALSE(covers({"1a.2"}, {"1a.2"}, "Suite.First", "1b"));
}

TEST(Rules, TheClaimCountsOnlyIfNoViolationCitesARule) {
  EXPECT_TRUE(covers({"1a.2"}, {}));
  EXPECT_FALSE(covers({"1a.2"}, {"1a.1"}));
}

std::string problem_if_claimed(std::optional<bool> claim, bool triggers_cap) {
  const TestResult failure{.name = "Suite.First", .triggers_cap = triggers_cap};
  GradedSolution mutant = graded(Kind::mutant, {{1, {failure}}}, {"Suite.First"});
  mutant.is_capped = claim;
  return check_scores(mutant).problem;
}

TEST(Cap, MustBeAsTheCatalogClaims) {
  EXPECT_EQ(problem_if_claimed(true, /*triggers_cap=*/true), "");
  EXPECT_EQ(problem_if_claimed(false, /*triggers_cap=*/false), "");
  EXPECT_NE(problem_if_claimed(true, /*triggers_cap=*/false), "");
  EXPECT_NE(problem_if_claimed(false, /*triggers_cap=*/true), "");
}

TEST(Cap, MustBeClaimed) {
  EXPECT_EQ(problem_if_claimed(std::nullopt, /*triggers_cap=*/true),
            "lacks the line 'Capped: yes'");
}

}  // namespace
}  // namespace octet::selftest
