#include "tools/maintainer/selftest/code_rules.h"

#include <gtest/gtest.h>

namespace octet::selftest {
namespace {

using Found = std::vector<std::string_view>;

TEST(Assertions, NeedASentenceBehindTheirOwnBracket) {
  EXPECT_EQ(assertions_without_sentence("for (int i : all) ASSERT_EQ(f(i) << 1, \") <<\");"),
            Found{"ASSERT_EQ(f(i) << 1, \") <<\")"});
  EXPECT_EQ(assertions_without_sentence("EXPECT_TRUE(run([] { EXPECT_LT(a, b); })) << why;"),
            Found{"EXPECT_LT(a, b)"});
}

TEST(Assertions, WithASentenceOrOutsideOfCodeAreNotFound) {
  for (const char* code : {"EXPECT_EQ(a, b)  // a comment\n    << \"a must be b (1a.1)\";",
                           "// EXPECT_EQ(a, b);", "print(\"EXPECT_EQ(a, b);\");"}) {
    EXPECT_EQ(assertions_without_sentence(code), Found()) << code;
  }
}

TEST(Draws, ArgumentsAndOperandsHaveNoOrder) {
  for (const char* code :
       {"connect(all, random.below(3), random.below(3));",
        "{ update(copies[random_.below(4)], word(random_)); }",
        "wait(ctx.choose(2) - ctx.choose(3));", "return word(random) + word(random);"}) {
    EXPECT_EQ(unsequenced_draws(code).size(), 1) << code;
  }
}

TEST(Draws, StatementsBracesAndNestedCallsHaveOne) {
  for (const char* code :
       {"if (random.below(2)) return 1 + random.below(3);", "add({random.next(), random.next()});",
        "word(random, random.below(1 + random.below(9)));",
        "at(random.next(), [&] { random.next(); });"}) {
    EXPECT_TRUE(unsequenced_draws(code).empty()) << code;
  }
}

constexpr std::string_view source = R"(
namespace octet::raft {
namespace {
struct Hidden {};
}  // namespace
class Cluster {
 public:
  struct Inner {};
};
}  // namespace octet::raft
namespace octet::raft::grader {
struct Script {};
}  // namespace octet::raft::grader
)";

TEST(Namespaces, ClassesThatAStudentMayHaveAreFound) {
  EXPECT_EQ(opened_namespaces(source),
            (std::set<std::string>{"octet::raft", "octet::raft::grader"}));
  EXPECT_EQ(classes_in({"octet::raft"}, source),
            (std::vector<std::string>{"octet::raft::Cluster"}));
}

TEST(CodeRules, ACitationIsAValueRatherThanText) {
  EXPECT_EQ(citations_in_text(R"code(fail("an entry is lost (4b.3, 4b.4)");)code").size(), 1U);
  EXPECT_TRUE(citations_in_text(R"code(fail("an entry is lost" + cite("4b.3"));)code").empty());
  EXPECT_TRUE(citations_in_text("// A comment may mention a rule (4b.3).").empty());
}

}  // namespace
}  // namespace octet::selftest
