#include "viewer/recording.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "viewer/checked_run.h"
#include "viewer/formats.h"
#include "viewer/json_string.h"

namespace octet::view {
namespace {

using nlohmann::json;
using OperationKind = checker::Operation::Kind;
using Kind = trace::Event::Kind;

TEST(Recording, TheSameTraceHasTheSameBytes) {
  const trace::Trace trace{.title = "a run", .nodes = {1}, .events = {{.node = 1}}};
  EXPECT_EQ(script_of(trace), script_of(trace));
  EXPECT_NE(script_of(trace), script_of(trace, &trace));
}

const trace::Trace exchange{
    .nodes = {7, 9},
    .events = {{.kind = Kind::send, .node = 7, .peer = 9, .id = 1, .name = "Ping", .json = "[1]"},
               {.kind = Kind::deliver, .node = 9, .peer = 7, .id = 1, .name = "Ping"}}};

TEST(RunData, HasAClockForEachEvent) {
  EXPECT_EQ(json::parse(run_data(exchange))["clocks"], json({{1, 0}, {1, 1}}));
}

TEST(RunData, NamesTheDecisiveEventOnlyIfTheRunHasFailed) {
  trace::Trace run = exchange;
  run.witnesses = {1};
  EXPECT_EQ(json::parse(run_data(run))["decisive"], 0);

  run.violation = "the ping was too early";
  EXPECT_EQ(json::parse(run_data(run))["decisive"], 1);
}

TEST(RunData, HasTheRunInEachFormat) {
  const json exports = json::parse(run_data(exchange))["exports"];
  for (const Format& format : formats) {
    std::ostringstream text;
    format.write(text, exchange);
    EXPECT_EQ(exports[std::string(format.name)]["text"], text.str()) << format.name;
  }
}

TEST(JsonString, IsWhatTheLibraryWouldWrite) {
  const std::string texts[] = {"",       "\"a\\b\"\n", "\n\n\t", {"\0\x7f", 2},
                               "\u00e9", "\xc3\"",     "\xff\n", "a \xe2\x82"};
  for (const std::string& text : texts) {
    std::string written = "[";
    append_json_string(written, text);
    EXPECT_EQ(written, '[' + json(text).dump(-1, ' ', false, json::error_handler_t::replace));
  }
}

TEST(RunData, ToleratesInvalidUtf8) {
  EXPECT_FALSE(json::parse(run_data({.title = "\xff\xfe", .events = {{.name = "\xff"}}})).empty());
}

/// Client 2 does not see what client 1 has put, while another put is in flight.
checker::Violation stale_get() {
  const checker::Operations operations = {
      {.client = 1, .kind = OperationKind::put, .called = 10, .returned = 20, .argument = "a"},
      {.client = 3, .kind = OperationKind::put, .called = 25, .argument = "b"},
      {.client = 2, .kind = OperationKind::get, .called = 30, .returned = 40, .result = ""}};
  return {operations, checker::check_linearizability(operations)};
}

TEST(CheckedRun, HasAnEventForEachCallAndReturn) {
  const CheckedRun run = client_only_run(stale_get(), "a sentence");
  ASSERT_EQ(run.trace.events.size(), 5U);
  EXPECT_EQ(run.trace.violation, "a sentence: get returned \"\" but the value is \"a\"");
  EXPECT_EQ(run.trace.clients.size(), 3U);
  EXPECT_EQ(run.trace.witnesses, (std::vector<std::uint64_t>{4, 5}));
  EXPECT_EQ(run.trace.events[0].json, "\"a\"");
  EXPECT_EQ(run.trace.events[2].kind, trace::Event::Kind::call);
  EXPECT_EQ(run.trace.events[4].id, run.trace.events[3].id);
}

TEST(CheckedRun, MarksWhereOperationsTakeEffect) {
  const Marks marks = client_only_run(stale_get(), "").marks;
  ASSERT_EQ(marks.effects.size(), 1U);
  EXPECT_EQ(marks.effects[0].call, 1U);
  EXPECT_EQ(marks.effects[0].after, 1U);
  EXPECT_EQ(marks.effects[0].state_after, "the value is \"a\"");
  EXPECT_EQ(marks.unexplained, 4U);
  EXPECT_EQ(marks.why, "get returned \"\" but the value is \"a\"");
}

TEST(CheckedRun, InAWholeRunPositionsAreEvents) {
  trace::Trace whole;
  whole.events.resize(50);
  const CheckedRun run = run_with_marks(whole, stale_get(), "a sentence");
  EXPECT_EQ(run.trace.events.size(), 50U);
  EXPECT_EQ(run.trace.witnesses, (std::vector<std::uint64_t>{30, 40}));
  EXPECT_EQ(run.marks.effects.at(0).call, 10U);
}

TEST(CheckedRun, ThePageGetsItsMarks) {
  const CheckedRun run = client_only_run(stale_get(), "");
  const json marks = json::parse(run_data(run.trace, run.marks))["marks"];
  EXPECT_EQ(marks["effects"].at(0),
            json({{"call", 1}, {"after", 1}, {"state_after", "the value is \"a\""}}));
  EXPECT_EQ(marks["unexplained"], 4);
}

}  // namespace
}  // namespace octet::view
