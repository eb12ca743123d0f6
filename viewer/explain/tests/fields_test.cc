#include "runtime/trace/fields.h"

#include <gtest/gtest.h>

#include "viewer/explain/logs.h"

namespace octet::trace {
namespace {

TEST(Fields, AShortFieldSurvivesALongList) {
  EXPECT_EQ(fields_of(R"({"entries":["first command","second command","x"],"commit":27})", 40),
            "entries [3 items], commit 27");
}

TEST(Fields, ALongListKeepsTheItemInFocus) {
  const std::string json = R"({"updates":[{"member":3,"status":"alive"},)"
                           R"({"member":400,"status":"alive"},{"member":40,"status":"left"}]})";
  EXPECT_EQ(fields_of(json, 60, {"40"}), R"(updates [[2] {member 40, status "left"}, 2 more])");
}

TEST(Fields, AConstantFieldGivesWayUnlessItIsInFocus) {
  Events events;
  for (const std::string number : {"1", "2", "3"})
    events.push_back({.json = R"({"election_round":0,"value":"a","number":)" + number + "}"});

  const auto text = [&](std::size_t room) {
    return fields_of(events[0].json, room, {R"("a")"}, constant_fields(events));
  };
  EXPECT_EQ(text(80), R"(election_round 0, value "a", number 1)");
  EXPECT_EQ(text(25), R"(value "a", number 1 ...)");
}

TEST(Fields, EncodedBytesCanStillBeCompared) {
  const std::string text = fields_of(R"({"state":"\u0000\u0000a"})", 80);
  EXPECT_TRUE(text.starts_with("state #")) << text;
  EXPECT_NE(text, fields_of(R"({"state":"\u0000\u0000b"})", 80));
}

TEST(Fields, ABlankKeyIsQuoted) {
  EXPECT_EQ(fields_of(R"({"values":{"":1," ":2,"a":3}})", 80), R"(values {"" 1, " " 2, a 3})");
}

TEST(Fields, LogsAreAlignedByIndex) {
  EXPECT_EQ(explain::table_of_logs({{1, R"({"role":"leader","first":2,"log":[{"term":3}]})"},
                                    {2, R"({"commit_index":2,"log":[{"term":1},{"term":1}]})"}}),
            "term at index   1  2\n"
            "node 1             3     leader\n"
            "node 2          1  1     commit_index 2");
}

}  // namespace
}  // namespace octet::trace
