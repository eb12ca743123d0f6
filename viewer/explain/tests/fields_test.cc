#include "runtime/trace/fields.h"

#include <gtest/gtest.h>

namespace octet::trace {
namespace {

TEST(Fields, AShortFieldSurvivesALongList) {
  EXPECT_EQ(
      fields_of(R"({"entries":["first command","second command","x"],"commit":27})", 40, R"("x")"),
      R"(entries [3 items with "x"], commit 27)");
}

TEST(Fields, AConstantFieldIsOmittedUnlessTheFailureQuotesIt) {
  Events events;
  for (const std::string number : {"1", "2", "3"})
    events.push_back({.json = R"({"round":0,"value":"a","number":)" + number + "}"});
  EXPECT_EQ(fields_of(condense(events[0].json, constant_fields(events, R"("a" is lost)")), 80),
            R"(value "a", number 1)");
}

TEST(Fields, EncodedBytesCanStillBeCompared) {
  const std::string text = fields_of(condense(R"({"state":"\u0000\u0000a"})", {}), 80);
  EXPECT_TRUE(text.starts_with("state #")) << text;
  EXPECT_NE(text, fields_of(condense(R"({"state":"\u0000\u0000b"})", {}), 80));
}

TEST(Fields, ABlankKeyIsQuoted) {
  EXPECT_EQ(fields_of(R"({"values":{"":1," ":2,"a":3}})", 80), R"(values {"" 1, " " 2, a 3})");
}

TEST(Fields, ManyChangesOfAListBecomeARange) {
  EXPECT_EQ(changed_fields(R"({"log":[1],"term":1})", R"({"log":[1,2,2,2],"term":2})"),
            "term 1 -> 2, log[2..4] added");
}

TEST(Fields, LogsAreAlignedByIndex) {
  EXPECT_EQ(table_of_logs({{1, R"({"role":"leader","first":2,"log":[{"term":3}]})"},
                           {2, R"({"commit_index":2,"log":[{"term":1},{"term":1}]})"}}),
            "term at index   1  2\n"
            "node 1             3     leader\n"
            "node 2          1  1     commit_index 2");
}

}  // namespace
}  // namespace octet::trace
