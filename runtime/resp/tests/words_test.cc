#include "runtime/resp/words.h"

#include <gtest/gtest.h>

#include <vector>

namespace octet::resp {
namespace {

using Split = std::optional<std::vector<std::string>>;

TEST(TypedWords, EndAtSpaces) {
  EXPECT_EQ(parse_inline_command(""), std::vector<std::string>());
  EXPECT_EQ(parse_inline_command(" \t\r"), std::vector<std::string>());
  EXPECT_EQ(parse_inline_command("SET  k\tv \r"), Split({"SET", "k", "v"}));
}

TEST(TypedWords, QuotesKeepSpaces) {
  EXPECT_EQ(parse_inline_command(R"(SET k "hello world")"), Split({"SET", "k", "hello world"}));
  EXPECT_EQ(parse_inline_command("SET k 'hello world' "), Split({"SET", "k", "hello world"}));
  EXPECT_EQ(parse_inline_command(R"("" '' a"b c")"), Split({"", "", "ab c"}));
}

TEST(TypedWords, BackslashesMeanWhatTheyMeanInRedis) {
  EXPECT_EQ(parse_inline_command(R"("\"\\\n\r\t\b\a\x41\x0a\q")"), Split({"\"\\\n\r\t\b\aA\nq"}));
  EXPECT_EQ(parse_inline_command(R"("\xg1\x4")"), Split({"xg1x4"}));
  EXPECT_EQ(parse_inline_command(R"('\'\n')"), Split({R"('\n)"}));
  EXPECT_EQ(parse_inline_command(R"(a\n)"), Split({R"(a\n)"}));
}

TEST(TypedWords, UnbalancedQuotesAndHttpAreRefused) {
  for (const char* line : {R"(SET k "a)", "'", R"("a\")", R"("a"b)", "'a''b'", "POST / HTTP/1.1",
                           "Host: 127.0.0.1:7001"}) {
    EXPECT_EQ(parse_inline_command(line), std::nullopt) << line;
  }
}

}  // namespace
}  // namespace octet::resp
