#include "graders/catalog/catalog.h"

#include <gtest/gtest.h>

#include <stdexcept>

#include "runtime/tests/error_of.h"

namespace octet::variants {
namespace {

using Names = std::vector<std::string>;

const Sources sources = {{"raft/election.cc",
                          "void stand() {\n"
                          "  vote();  // for itself\n"
                          "  wait();\n"
                          "}\n"
                          "\n"
                          "void follow() {\n"
                          "  vote();\n"
                          "  wait();\n"
                          "}\n"}};

Variant with(const std::string& diff) {
  return parse_catalog("## 1_a\n```diff\n" + diff + "```\n").at(0);
}

std::string problem_of(const Variant& variant) {
  return error_of<std::runtime_error>([&] { apply_variant(variant, sources); });
}

TEST(Catalog, HasANameASentenceAndTestsForEachVariant) {
  const auto variants = parse_catalog(
      "# What this page is about\n\n"
      "## 112_one_heartbeat\n\nA leader sends one\nheartbeat.\n\n"
      "Must fail: Election.TheLeaderStays, Reads.Lease\n\n```diff\n- again();\n```\n\n"
      "## 113_other\n");
  ASSERT_EQ(variants.size(), 2u);
  EXPECT_EQ(variants[0].name, "112_one_heartbeat");
  EXPECT_EQ(variants[0].number(), 112);
  EXPECT_EQ(variants[0].description, "A leader sends one heartbeat.");
  EXPECT_EQ(variants[0].must_fail, (Names{"Election.TheLeaderStays", "Reads.Lease"}));
  EXPECT_EQ(variants[1].number(), 113);
}

TEST(Catalog, CanKeepAssertionsAndEditThem) {
  const Sources checked = {{"a.cc", "OCTET_CHECK(x, \"one\");\nOCTET_CHECK(y, \"two\");\nb();"}};
  const Variant variant = with("- OCTET_CHECK(y, \"two\");\n");
  EXPECT_EQ(apply_variant(variant, checked, {.keeps_assertions = true}).at("a.cc"),
            "OCTET_CHECK(x, \"one\");\nb();");
}

TEST(Catalog, NamesTheLineThatItCannotRead) {
  const std::string error =
      error_of<std::runtime_error>([&] { parse_catalog("## 1_a\n```diff\n?\n```\n"); });
  EXPECT_EQ(error, "line 3: each line of a diff must begin with a space, '-', '+' or \"...\"");
}

TEST(Catalog, AnEditFindsItsLinesWithoutIndentationAndComments) {
  const auto changed =
      apply_variant(with("  void stand() {\n-     vote();\n+     vote_twice();\n"), sources);
  EXPECT_EQ(changed.at("raft/election.cc").substr(0, 31), "void stand() {\n  vote_twice();\n");
}

TEST(Catalog, DotsSkipLinesOfTheSameFunction) {
  const auto changed = apply_variant(with("  void follow() {\n...\n- wait();\n"), sources);
  EXPECT_EQ(changed.at("raft/election.cc"),
            "void stand() {\n  vote();  // for itself\n  wait();\n}\n\n"
            "void follow() {\n  vote();\n}\n");
  EXPECT_EQ(problem_of(with("  void stand() {\n...\n- follow();\n")),
            "no place in the reference matches the edit at \"void stand() {\"");
}

TEST(Catalog, AnEditMustFitExactlyOnePlace) {
  EXPECT_EQ(problem_of(with("- vote();\n")),
            "more than one place in the reference matches the edit at \"vote();\"");
  EXPECT_EQ(problem_of(with("- sleep();\n")),
            "no place in the reference matches the edit at \"sleep();\"");
}

TEST(Catalog, APlaceInTheFolderOfItsPartComesFirst) {
  Variant variant = with("- vote();\n");
  variant.part = "zab";
  const auto changed = apply_variant(variant, {{"raft/a.cc", "vote();"}, {"zab/a.cc", "vote();"}});
  EXPECT_EQ(changed, (Sources{{"zab/a.cc", ""}}));
}

TEST(Catalog, AVariantHasNoAssertions) {
  const Sources checked = {{"a.cc", "a();\n  OCTET_CHECK(x,\n \"why\");  // too\nb();\nc();"}};
  EXPECT_EQ(apply_variant(with("  a();\n- b();\n"), checked).at("a.cc"), "a();\n\n\nc();");
}

TEST(Catalog, SeveralEditsOfOneFileAllApply) {
  const auto changed = apply_variant(
      with("  void stand() {\n+ first();\n@@\n  void follow() {\n+ second();\n"), sources);
  const std::string& text = changed.at("raft/election.cc");
  EXPECT_NE(text.find("void stand() {\nfirst();\n"), text.npos);
  EXPECT_NE(text.find("void follow() {\nsecond();\n"), text.npos);
}

TEST(Catalog, ADescriptionCitesRulesAndRanges) {
  const Variant variant{.name = "1_late", .description = "After 1.5s (L3, 4a.9 to 4a.11, §5.2)."};
  EXPECT_EQ(variant.rules(), (std::vector<std::string>{"L3", "4a.9", "4a.10", "4a.11"}));
}

TEST(Catalog, AMutantClaimsWhetherItIsCapped) {
  EXPECT_EQ(parse_catalog("## 1_lost\n\nCapped: yes\n").front().is_capped, true);
  EXPECT_EQ(parse_catalog("## 1_late\n\nCapped: no\n").front().is_capped, false);
  EXPECT_THROW(parse_catalog("## 1_odd\n\nCapped: maybe\n"), std::runtime_error);
}

}  // namespace
}  // namespace octet::variants
