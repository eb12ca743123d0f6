#include "graders/catalog/mutant_schemata.h"

#include <gtest/gtest.h>

#include <stdexcept>

namespace octet::variants {
namespace {

std::string without_blanks(std::string text) {
  std::erase_if(text, [](char c) { return c == ' ' || c == '\n'; });
  return text;
}

TEST(Schemata, TheNumberChoosesABody) {
  const std::string original = "int f() {\n  return 1;\n}\nint g() { return 2; }\n";
  EXPECT_EQ(without_blanks(
                make_schema(original, {{7, "int f() { return 3; }\nint g() { return 2; }\n"},
                                       {8, "int f() { return 4; }\nint g() { return 2; }\n"}})),
            without_blanks("extern int octet_variant; void octet_mark_step();"
                           "int f() { if (octet_variant == 7) { octet_mark_step();"
                           " #line 1 \"variant-7\" return 3; } else"
                           " if (octet_variant == 8) { octet_mark_step();"
                           " #line 1 \"variant-8\" return 4; } else"
                           " { #line 1 \"reference\" return 1; } }"
                           "int g() { { #line 1 \"reference\" return 2; } }"));
}

TEST(Schemata, AllVariantsGetWhatOneAdds) {
  const std::string combined = make_schema(
      "int f() { return 1; }\n", {{7, "int g() { return 3; }\nint f() { return g(); }\n"}});
  EXPECT_NE(combined.find("int g()"), combined.npos);
}

TEST(Schemata, AVariantMayUseAParameterThatHadNoName) {
  const std::string combined =
      make_schema("int f(int) { return 1; }\n", {{7, "int f(int x) { return x; }\n"}});
  EXPECT_NE(combined.find("int f(int x)"), combined.npos);
}

TEST(Schemata, TheNumberChoosesAValue) {
  EXPECT_EQ(without_blanks(make_schema("static constexpr int most = 1;\n",
                                       {{7, "static constexpr int most = 2;\n"}})),
            without_blanks("extern int octet_variant; void octet_mark_step();"
                           "static inline const int most = octet_variant == 7 ? (2) : (1);"));
}

TEST(Schemata, AChangedDeclarationDoesNotFit) {
  EXPECT_THROW(make_schema("int count = 1;\n", {{7, "long count = 1;\n"}}), std::runtime_error);
}

}  // namespace
}  // namespace octet::variants
