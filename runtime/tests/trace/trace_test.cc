#include <gtest/gtest.h>

#include <sstream>

#include "runtime/examples/simulations.h"
#include "runtime/tests/error_of.h"
#include "runtime/text/json_limits.h"
#include "runtime/trace/compact_json.h"
#include "runtime/trace/json_lines.h"
#include "runtime/trace/shiviz.h"
#include "runtime/trace/text.h"

namespace octet::trace {
namespace {

/// Returns a trace with many kinds of events and faults.
Trace faulty_run(std::uint64_t seed) {
  Trace trace = traced(examples::primary_backup_experiment(seed, /*acknowledges_early=*/false),
                       examples::fault_schedule());
  trace.title = "a \"faulty\"\nrun";
  trace.violation = "none, really";
  trace.witnesses = {3, 5};
  trace.replay = "./lab replay";
  return trace;
}

std::string file_of(const Trace& trace) {
  std::ostringstream out;
  write_json_lines(out, trace);
  return out.str();
}

Trace trace_of(const std::string& file) {
  std::istringstream in(file);
  return read_json_lines(in);
}

std::string problem_of(const std::string& file) {
  return error_of<ParseError>([&] { trace_of(file); });
}

TEST(Trace, RoundTripsThroughAFile) {
  const Trace trace = faulty_run(3);
  ASSERT_GT(trace.events.size(), 50U);
  EXPECT_EQ(trace_of(file_of(trace)), trace);
  EXPECT_EQ(trace_of(file_of(Trace())), Trace());
}

TEST(Trace, LargeIdsRoundTrip) {
  const std::vector<NodeId> ids = {1, 4'000'000'000};
  EXPECT_EQ(trace_of(file_of({.nodes = ids})).nodes, ids);
}

TEST(Trace, RejectsMalformedFiles) {
  const std::string file = file_of(faulty_run(3));
  EXPECT_EQ(problem_of(""), "the trace is empty");
  EXPECT_EQ(problem_of("{}\n"), "not a trace file: the first line lacks \"octet_trace\"");
  EXPECT_EQ(problem_of("[1]\n"), "not a trace file: the first line lacks \"octet_trace\"");
  EXPECT_EQ(problem_of("{\"octet_trace\":9}\n"),
            "this trace has version 9; this program reads version 1");
  EXPECT_EQ(problem_of("{\"octet_trace\":1}\n{\"events\":4}\n"),
            "the trace has 0 events, not 4 as its last line says");
  EXPECT_NE(problem_of("{\"octet_trace\":1}\n{\"kind\":\"send\"}\n"), "");
  EXPECT_NE(problem_of("{\"octet_trace\":\"one\"}\n"), "");
  EXPECT_EQ(problem_of("{\"octet_trace\":1}\n{\"state\":" + std::string(1'000'000, '[')),
            "line 2 of the trace is nested too deeply; the limit is 500 levels");

  // A prime stride keeps the test fast and cuts the lines at varying positions.
  for (std::size_t length = 0; length + 1 < file.size(); length += 997) {
    EXPECT_NE(problem_of(file.substr(0, length)), "") << "cut off after " << length << " bytes";
  }
}

TEST(Trace, RejectsWhatItWouldMisread) {
  const auto problem_with = [](const std::string& event) {
    return problem_of("{\"octet_trace\":1}\n" + event + "\n{\"events\":1}\n");
  };

  EXPECT_EQ(problem_with("\r\n{\"n\": 1, \"at\": 0, \"kind\": \"call\"}\r\n"), "");
  EXPECT_EQ(problem_with(R"({"at":0,"kind":"Call"})"),
            "line 2 of the trace: \"Call\" is not a kind of event");
  EXPECT_EQ(problem_with(R"({"at":0})"), "line 2 of the trace: the field \"kind\" is missing");
  EXPECT_EQ(problem_with(R"({"at":0,"kind":"call","name":5})"),
            "line 2 of the trace: \"name\" must be a string");
  EXPECT_EQ(problem_with(R"({"n":2,"at":0,"kind":"call"})"),
            "line 2 of the trace: expected event 1, but found event 2");
  EXPECT_EQ(problem_with(R"({"at":0,"kind":"call","node":-1})"),
            "line 2 of the trace: \"node\" must be a whole number from 0 to 4294967295");
  EXPECT_EQ(problem_of("{\"octet_trace\":4294967297}\n"),
            "line 1 of the trace: \"octet_trace\" must be a whole number from 0 to 2147483647");
  EXPECT_EQ(problem_of(file_of(Trace()) + file_of(Trace())), "line 3 follows the end of the trace");
}

TEST(Trace, ReadsAnySpellingOfAnEvent) {
  const std::string event =
      R"({ "at": 7.0, "kind": "c\u0061ll", "text": "\"a\\", "content": [ 1e2, "\u0041\\", { } ] })";
  const Event expected{.kind = Event::Kind::call,
                       .at = Duration(7),
                       .json = R"([100.0,"A\\",{}])",
                       .text = R"("a\)"};
  EXPECT_EQ(trace_of("{\"octet_trace\":1}\n" + event + "\n{\"events\":1}\n").events.at(0),
            expected);
}

TEST(CompactJson, RejectsInvalidJson) {
  for (const char* const json : {"", "{", "[1,]", "[1 2]", "[1}", "{1:2}", R"({"a"})", R"({"a":})",
                                 "1 2", "01", "-", "1e999", "tru", R"("a)", R"("a\")", R"("\x")",
                                 "\"\t\"", "\"\xff\"", "[\xef\xbb\xbfnull]"}) {
    EXPECT_EQ(compact_json(json), std::nullopt) << json;
  }
}

TEST(CompactJson, AcceptsUpToEachLimit) {
  const auto nested = [](std::size_t depth) {
    return std::string(depth, '[') + std::string(depth, ']');
  };
  EXPECT_TRUE(compact_json(nested(max_json_depth)));
  EXPECT_FALSE(compact_json(nested(max_json_depth + 1)));

  std::string fields = R"("a":0)";
  for (std::size_t count = 1; count < max_json_fields; ++count) fields += R"(,"a":0)";
  EXPECT_TRUE(compact_json('{' + fields + '}'));
  EXPECT_FALSE(compact_json('{' + fields + R"(,"a":0})"));

  const std::string line = '0' + std::string(max_json_line_megabytes * 1'000'000 - 1, ' ');
  EXPECT_TRUE(compact_json(line));
  EXPECT_FALSE(compact_json(line + ' '));
}

TEST(Trace, EveryMessageThatArrivesWasSent) {
  const Trace trace = faulty_run(5);
  std::map<std::uint64_t, int> copies;  // in flight, by id
  for (const Event& event : trace.events) {
    if (event.kind == Event::Kind::send) copies[event.id] = 1;
    if (event.kind == Event::Kind::duplicate) ++copies[event.id];
    if (event.kind == Event::Kind::lose || event.kind == Event::Kind::deliver) {
      EXPECT_GE(--copies[event.id], 0);
    }
  }
}

TEST(Trace, VectorClocksKnowWhatHappenedBefore) {
  using Kind = Event::Kind;
  const Trace trace{.nodes = {7, 9},
                    .events = {{.kind = Kind::start, .node = 7},
                               {.kind = Kind::start, .node = 9},
                               {.kind = Kind::send, .node = 7, .peer = 9, .id = 1, .cause = 1},
                               {.kind = Kind::fire, .node = 7},
                               {.kind = Kind::lose, .node = 7, .peer = 9, .id = 2},
                               {.kind = Kind::deliver, .node = 9, .peer = 7, .id = 1},
                               {.kind = Kind::note}}};
  const std::vector<std::vector<std::uint32_t>> expected = {{1, 0}, {0, 1}, {2, 0}, {3, 0},
                                                            {0, 0}, {2, 2}, {0, 0}};
  EXPECT_EQ(vector_clocks(trace), expected);
}

TEST(Trace, AViolationOrANoteStaysOnItsLine) {
  std::ostringstream out;
  write_text(out, {.violation = "nobody\nanswers", .events = {{.text = "two\nlines"}}});
  EXPECT_TRUE(out.str().starts_with("a run\nVIOLATED: nobody answers\n")) << out.str();
  EXPECT_TRUE(out.str().ends_with(" 0.000000 s  network   note: two lines\n")) << out.str();
}

TEST(Trace, ShiVizGetsItsParserAndEveryClock) {
  using Kind = Event::Kind;
  const Trace trace{.nodes = {7, 9},
                    .events = {{.kind = Kind::send, .node = 7, .peer = 9, .id = 1, .name = "Ping"},
                               {.kind = Kind::lose, .node = 7, .peer = 9, .id = 1},
                               {.kind = Kind::note, .text = "no clock"},
                               {.kind = Kind::deliver, .node = 9, .peer = 7, .id = 1}}};

  std::ostringstream out;
  write_shiviz(out, trace);
  EXPECT_EQ(out.str(),
            "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n"
            "\n"
            "node7 {\"node7\":1}\n"
            "#1 0.000000 s sends Ping to node 9\n"
            "node9 {\"node7\":1,\"node9\":1}\n"
            "#4 0.000000 s gets  from node 7\n");
}

}  // namespace
}  // namespace octet::trace
