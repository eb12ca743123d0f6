#include "runtime/trace/changes.h"

#include <gtest/gtest.h>

namespace octet::trace {
namespace {

std::string text(std::string_view before, std::string_view after) {
  std::string text;
  for (const Change& change : changes(before, after)) text += to_string(change) + "\n";
  return text;
}

TEST(Changes, NameTheFieldsThatDiffer) {
  EXPECT_EQ(text(R"({"term":1,"role":"leader"})", R"({"term":2,"role":"leader"})"),
            "term: 1, now 2\n");
  EXPECT_EQ(text("", R"({"term":1})"), "term: 1\n");
  EXPECT_EQ(text(R"({"values":{"x":"1","y":"2"}})", R"({"values":{"y":"3"}})"),
            "values.x: \"1\", gone\nvalues.y: \"2\", now \"3\"\n");
}

TEST(Changes, UseTheLogsOwnIndexes) {
  EXPECT_EQ(text(R"({"log":["a","b"]})", R"({"log":["a"]})"), "log[2]: \"b\", gone\n");
  EXPECT_EQ(text(R"({"first":5,"log":["a"]})", R"({"first":5,"log":["b","c"]})"),
            "log[5]: \"a\", now \"b\"\nlog[6]: \"c\"\n");
  EXPECT_EQ(text(R"({"first":5,"log":["a","b"]})", R"({"first":6,"log":["b"]})"),
            "first: 5, now 6\nlog[5]: \"a\", gone\n");
}

TEST(Changes, ArePrintable) {
  EXPECT_EQ(text("", R"({"\u0000x":1})"), "\\x00x: 1\n");
}

std::string member_text(std::string_view before, std::string_view after) {
  std::string text;
  for (const Change& each : changes(before, after, Layer::members)) text += to_string(each) + "\n";
  return text;
}

TEST(Changes, OfMembersHavePathsAsInCode) {
  EXPECT_EQ(member_text(R"({"to_":{"[4]":{"next":2},"[\"a,b\"]":1}})",
                        R"({"to_":{"[4]":{"next":1},"[\"a,b\"]":2}})"),
            "to_[4].next: 2, now 1\nto_[\"a,b\"]: 1, now 2\n");
}

TEST(Changes, AQueueThatLosesItsFrontHasOneChange) {
  EXPECT_EQ(member_text(R"({"queue_":["the first job","the second job","the third job"]})",
                        R"({"queue_":["the second job","the third job"]})"),
            "queue_[0]: \"the first job\", gone\n");
}

TEST(Changes, APathLeadsToItsValue) {
  const std::string view = R"({"first":5,"log":["a]","b"],"in":{"4":1,"40":{"up":true}}})";
  EXPECT_EQ(value_at(view, "log[6]", Layer::view), R"("b")");
  EXPECT_EQ(value_at(view, "in.40.up", Layer::view), "true");
  EXPECT_EQ(value_at(view, "in.4", Layer::view), "1");
  EXPECT_EQ(value_at(view, "log[1]", Layer::view), "");
  EXPECT_EQ(value_at(view, "", Layer::view), view);
}

}  // namespace
}  // namespace octet::trace
