#include <gtest/gtest.h>

#include <string>

#include "graders/harness/source/declarations.h"

namespace octet::source {
namespace {

using Kind = Declaration::Kind;
using Texts = std::vector<std::string>;

/// "kind name | body" of each declaration.
Texts declarations_in(const std::string& source) {
  static constexpr const char* kinds[] = {"directive", "namespace", "type",
                                          "function",  "value",     "other"};
  const std::vector<Token> tokens = tokens_of(source);
  Texts found;
  for (const Declaration& each : declarations_of(tokens)) {
    std::string text = kinds[static_cast<int>(each.kind)];
    if (!each.name.empty()) text.append(" ").append(spelling(each.name));
    if (!each.body.empty()) text.append(" | ").append(spelling(each.body));
    found.push_back(text);
  }
  return found;
}

TEST(Tokens, ExcludeComments) {
  const std::string source =
      "#include \"a.h\"  // why\nif (a&&b) /* ; */ f(10'000, \"//}\", '\\'');";
  Texts texts;
  for (const Token& token : tokens_of(source)) texts.emplace_back(token.text);
  EXPECT_EQ(texts, (Texts{"#include \"a.h\"", "if", "(", "a", "&&", "b", ")", "f", "(", "10'000",
                          ",", "\"//}\"", ",", "'\\''", ")", ";"}));
}

TEST(Tokens, HaveRawStrings) {
  const std::string source = "R\"x()\" } )x\" R\"(\\)\" }";
  EXPECT_EQ(tokens_of(source).size(), 3U);
}

TEST(Tokens, KnowWhatBracketsEnclose) {
  const std::string source = "f(a, {1; 2}); b;";
  const std::vector<Token> tokens = tokens_of(source);
  EXPECT_EQ(spelling(Tokens(tokens).first(find(tokens, ";"))), "f(a, {1; 2})");
}

TEST(Declarations, AreDirectivesNamespacesAndTypes) {
  EXPECT_EQ(declarations_in("#pragma once\n"
                            "namespace a::b { int x; }\n"
                            "template <class T>\nclass Cart final : public Base<T> { int y; };\n"
                            "enum class Kind { a, b };\n"
                            "using C = Cart<int>;\n"),
            (Texts{"directive", "namespace a::b | int x;", "type Cart | int y;", "other Kind",
                   "other C"}));
}

TEST(Declarations, OfAClass) {
  EXPECT_EQ(declarations_in("public: explicit Raft(int x) : x_{x}, y_(x) { run(); }\n"
                            "virtual bool is_idle() const = 0;\n"
                            "bool operator==(const Raft&) const = default;\n"
                            "private: int x_{}; Map<int, int> y_ = {};"),
            (Texts{"other", "function Raft | run();", "other is_idle", "other operator==", "other",
                   "other x_", "value y_ | {}"}));
}

TEST(Declarations, OfFunctionsAndValues) {
  EXPECT_EQ(declarations_in("std::vector<int> n::Raft::terms() const { return {1}; }\n"
                            "const std::function<void(int)> f = [](int x) { g(x); };\n"
                            "const std::regex word(\"{\");\n"
                            "GRADED_TEST(Sums, Easy, 60, \"works\") { add(); }"),
            (Texts{"function n::Raft::terms | return {1};", "value f | [](int x) { g(x); }",
                   "other word", "function GRADED_TEST | add();"}));
}

}  // namespace
}  // namespace octet::source
