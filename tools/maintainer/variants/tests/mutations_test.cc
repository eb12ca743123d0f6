#include "tools/maintainer/variants/mutations.h"

#include <gtest/gtest.h>

namespace octet::variants {
namespace {

using Names = std::vector<std::string>;

/// Returns the descriptions of all mutations of a function with the given body.
Names changes_in(const std::string& body, const std::string& result = "void") {
  Names names;
  for (const Mutation& mutation : mutations_of(result + " f() { " + body + " }")) {
    names.push_back(mutation.what);
  }
  return names;
}

TEST(Mutations, DeleteStatements) {
  EXPECT_EQ(changes_in("const int x = g(); do { a(x); } while (x); return b();"),
            (Names{"f without `a(x)`", "f where `x` is always false", "f without `b()`"}));
}

TEST(Mutations, ForceConditions) {
  EXPECT_EQ(changes_in("if (auto x = g(); x) a(x); else { b(); }"),
            (Names{"f without `a(x)`", "f without `b()`", "f where `x` is always true",
                   "f where `x` is always false"}));
  EXPECT_EQ(changes_in("if (x) return;"),
            (Names{"f where `x` is always true", "f where `x` is always false"}));
}

TEST(Mutations, KeepTheReturnOfAGuardClause) {
  EXPECT_EQ(
      changes_in("if (x) { a(); return; }"),
      (Names{"f without `a()`", "f where `x` is always true", "f where `x` is always false"}));
}

TEST(Mutations, DeleteTheReturnOfALongerBlock) {
  EXPECT_EQ(changes_in("if (x) { a(); b(); return; }"),
            (Names{"f without `a()`", "f without `b()`", "f without `return`",
                   "f where `x` is always true", "f where `x` is always false"}));
}

TEST(Mutations, ForceResults) {
  EXPECT_EQ(changes_in("const bool y = x > 0; return false;", "bool"),
            (Names{"f where `x > 0` is always true", "f where `x > 0` is always false",
                   "f where `false` is always true", "f without `false`"}));
}

TEST(Mutations, DropOperands) {
  EXPECT_EQ(changes_in("x = g(a || b, !(c && d && e));"),
            (Names{"f without `a ||`", "f without `|| b`", "f without `c &&`", "f without `&& d`",
                   "f without `&& e`", "f without `x = g(a || b, !(c && d && e))`"}));
}

TEST(Mutations, IgnoreAssertions) {
  EXPECT_EQ(changes_in("\nOCTET_CHECK(a && b, \"why\");\nc();"), Names{"f without `c()`"});
}

TEST(Mutations, PersistLast) {
  const auto mutations =
      mutations_of("void f() {\n  ctx.persist(a);\n  b();\n  ctx.persist(c);\n}\n");
  ASSERT_EQ(mutations.size(), 4U);
  EXPECT_EQ(mutations[1].what, "f where `ctx.persist(a)` comes last");
  EXPECT_TRUE(mutations[1].diff.ends_with("+  b();\n+  ctx.persist(c); ctx.persist(a);\n"));
}

TEST(Mutations, ReachLambdasAndClasses) {
  const auto mutations =
      mutations_of("struct A { void on(const B& b, C& c) { each(b, [&](int x) { g(x); }); } };");
  ASSERT_EQ(mutations.size(), 2U);
  EXPECT_EQ(mutations[0].what, "A::on(B) without `g(x)`");
}

TEST(Mutations, HaveDiffs) {
  const auto mutations =
      mutations_of("void f() {\n  a();\n  for (int x : all) {\n    b(x);\n  }\n}\n");
  ASSERT_EQ(mutations.size(), 3U);
  EXPECT_EQ(mutations[0].diff, " void f() {\n-  a();\n+  ;\n");
  EXPECT_EQ(mutations[2].what, "f with only the first of `int x : all`");
  EXPECT_EQ(mutations[2].diff,
            " void f() {\n   a();\n-  for (int x : all) {\n-    b(x);\n-  }\n"
            "+  for (int x : all) { {\n+    b(x);\n+  } break; }\n");
}

}  // namespace
}  // namespace octet::variants
