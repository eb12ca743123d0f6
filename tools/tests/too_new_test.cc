#include "tools/shared/submission/too_new.h"

#include <gtest/gtest.h>

namespace octet::lab {
namespace {

TEST(TooNew, FindsWhatOnlyNewerLibrariesHave) {
  for (const std::string code : {"#include <fmt/base.h>", "using fmt :: vprintln;",
                                 "fmt::println(x);", "#include <asio/deferred.hpp>"}) {
    const auto checked = check_library_names({{"a/b.h", "\n" + code}}, {"a"});
    EXPECT_TRUE(checked.error_or("").starts_with("a/b.h:2: ")) << code;
  }
}

TEST(TooNew, IgnoresCommentsSimilarNamesAndOtherParts) {
  const char* const code = R"(fmt::print("fmt::println", std::format(x)); // fmt::println
      asio::experimental::deferred(asio::as_tuple); std::println(x);)";
  EXPECT_TRUE(check_library_names({{"a/b.cc", code}, {"other/b.cc", "fmt::println"}}, {"a"}));
}

}  // namespace
}  // namespace octet::lab
