#include "viewer/picture/picture.h"

#include <gtest/gtest.h>

#include <sstream>

#include "runtime/tests/trace/xml_problem.h"
#include "viewer/picture/glyphs.h"
#include "viewer/picture/label.h"
#include "viewer/picture/logs.h"
#include "viewer/picture/typeset.h"

// Covers the cases missing from docs/pictures/summary.svg, which `./lab test view` checks.
namespace octet::view {
namespace {

using namespace std::chrono_literals;
using trace::Event;
using trace::Trace;
using Kind = Event::Kind;
using Texts = std::vector<std::string>;

/// Builds a trace in which a timer makes node 1 send to node 3 at 1 ms, followed by `more`.
Trace ping(const trace::Events& more = {}) {
  Trace trace{.nodes = {1, 2, 3}};
  trace.events = {
      {.kind = Kind::fire, .at = 1ms, .node = 1, .name = "Due"},
      {.kind = Kind::send, .at = 1ms, .node = 1, .peer = 3, .id = 7, .cause = 1, .name = "Ping"}};
  trace.events.insert(trace.events.end(), more.begin(), more.end());
  return trace;
}

Event arrival(Duration at) {
  return {.kind = Kind::deliver, .at = at, .node = 3, .peer = 1, .id = 7, .name = "Ping"};
}

Event loss(Duration at) {
  return {.kind = Kind::lose, .at = at, .node = 1, .peer = 3, .id = 7, .text = "a cut"};
}

/// Builds a trace with one delivery per node.
Trace many_nodes(std::uint32_t size) {
  Trace trace;
  for (std::uint32_t node = 1; node <= size; ++node) {
    trace.events.push_back({.kind = Kind::deliver, .node = node, .peer = node * 7 % size + 1});
  }
  return trace;
}

std::string picture(const Trace& trace) {
  std::ostringstream out;
  write_picture(out, trace);
  return out.str();
}

bool shows(const Trace& trace, std::string_view part) {
  return picture(trace).find(part) != std::string::npos;
}

/// The contents of the <text> elements of a class.
Texts texts(const Trace& trace, const std::string& class_name) {
  Texts all;
  std::istringstream lines(picture(trace));
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("<text class='" + class_name + "'")) continue;
    const std::size_t begin = line.find('>') + 1;
    all.push_back(line.substr(begin, line.rfind('<') - begin));
  }
  return all;
}

TEST(Roles, ComeFromTheNamesOfFields) {
  for (const auto& [state, expected] : std::initializer_list<std::pair<std::string, Texts>>{
           {R"({"role":"candidate","term":2})", {"candidate, term 2"}},
           {R"({"log":{"role":"leader","term":1}})", {"leader, term 1"}},
           {R"({"status":{"role":"follower","is_recovering":true}})", {"recovering"}},
           {R"({"view":3,"primary":2})", {"backup, view 3"}},
           {R"({"status":"normal","leader":1})", {"leader"}},
           {R"({"members":{"1":{"status":"alive","incarnation":4}}})", {"alive, incarnation 4"}},
           {R"({"role":"<b>"})", {"&lt;b&gt;"}},
           {R"({"role":"a \"b\"","view":-1})", {"a &quot;b&quot;, view -1"}},
           {R"({"log":[{"role":"leader"}],"leader":null,"is_primary":true})", {"primary"}},
           {R"({"terms":1,"roles":"leader"})", {}},
           {R"({"values":{"role":"leader"},"role":[],"term":""})", {}},
           {"7", {}}}) {
    EXPECT_EQ(texts({.events = {{.kind = Kind::fire, .node = 1, .state = state}}}, "role"),
              expected);
  }
}

TEST(Roles, ATwinLeadsUntilItCrashes) {
  const std::string state = R"({"leader":1})";
  const auto spans =
      role_spans({.events = {{.kind = Kind::start, .node = 9, .peer = 1, .state = state},
                             {.kind = Kind::fire, .node = 9, .state = state},
                             {.kind = Kind::crash, .node = 9}}});
  ASSERT_EQ(spans.size(), 1u);
  EXPECT_EQ(spans[0].role, "leader");
  EXPECT_EQ(spans[0].to, 3u);
}

TEST(Groups, HideOnlyWhatStaysInside) {
  Trace trace = ping({arrival(2ms)});
  trace.groups = {{"one", {1, 2}}};
  EXPECT_EQ(texts(trace, "lane"), (Texts{"one", "node 3"}));
  EXPECT_EQ(texts(trace, "label"), (Texts{"1: fires Due", "Ping"}));

  trace.groups = {{"all", {1, 2, 3}}};
  EXPECT_EQ(texts(trace, "label"), Texts{});

  trace.witnesses = {3};
  EXPECT_EQ(texts(trace, "label"), Texts{"3: Ping"});
}

TEST(Arrows, AllCopiesLeaveTheHandlerThatSentAtOnce) {
  const Trace trace = ping({arrival(2ms), arrival(4ms)});
  const Layout layout = layout_of(trace);
  ASSERT_EQ(layout.arrows.size(), 2u);
  for (const Arrow& arrow : layout.arrows) EXPECT_EQ(arrow.tail, layout.rows[0].mark);
  EXPECT_EQ(layout.arrows[0].tip, layout.rows[1].mark);
  EXPECT_EQ(layout.arrows[1].tip, layout.rows[2].mark);
}

TEST(Arrows, ALostMessageEndsHalfWayOrAtItsReceiver) {
  Trace trace = ping({loss(1ms), {.kind = Kind::start, .node = 2}});
  const Layout at_once = layout_of(trace);
  EXPECT_EQ(at_once.arrows.at(0).tip, at_once.rows.at(1).mark);
  EXPECT_EQ(at_once.arrows[0].tip.x, (at_once.lanes.at(0).x + at_once.lanes.at(1).x) / 2);

  trace.events[2].at = 2ms;
  EXPECT_NEAR(layout_of(trace).arrows.at(0).tip.x, at_once.lanes.at(2).x, 20);
}

TEST(Arrows, AShownSendWithoutAnEndIsInFlight) {
  const std::vector<SummaryEvent> send = {{.number = 2}};
  EXPECT_EQ(layout_of(ping(), send, {}).arrows.at(0).end, Arrow::End::in_flight);
  EXPECT_TRUE(layout_of(ping({arrival(2ms)}), send, {}).arrows.empty());
}

TEST(Lanes, AreThoseOfTheSummaryInTheOrderOfTheTrace) {
  Trace trace = ping({arrival(2ms),
                      {.kind = Kind::call, .node = 63, .peer = 1, .id = 1},
                      {.kind = Kind::input, .node = 1, .cause = 4}});
  trace.nodes = {3, 2, 1};
  trace.clients = {7, 63};
  EXPECT_EQ(texts(trace, "lane"), (Texts{"client 63", "node 3", "node 1"}));
}

TEST(Lanes, MarginsAndLabelRotationDependOnTheCount) {
  EXPECT_GT(layout_of(many_nodes(2)).lanes[0].x, time_right + 320);
  EXPECT_FALSE(shows(many_nodes(5), "rotate(-50)"));
  EXPECT_TRUE(shows(many_nodes(25), "rotate(-50)"));
}

TEST(Lanes, ShowPausesAndCrashesWithoutAnEnd) {
  EXPECT_TRUE(shows(ping({{.kind = Kind::pause, .node = 1}}), "class='paused'"));
  EXPECT_TRUE(shows(ping({{.kind = Kind::crash, .node = 1}}), "class='down'"));
}

TEST(Rows, ShowTimesThatAreNewAndHowManyEventsAreLeftOut) {
  EXPECT_EQ(texts(ping({arrival(1ms), arrival(1500us), arrival(1002ms)}), "time"),
            (Texts{"time", "1 ms", "1.5 ms", "1.0020 s"}));
  EXPECT_EQ(texts(many_nodes(25), "gap"), Texts());
  EXPECT_EQ(texts(many_nodes(100), "gap"), Texts{"\u2026 75 left out"});
}

TEST(Labels, SayWhatHappened) {
  const std::pair<Event, std::string> cases[] = {
      {{.kind = Kind::input, .name = "Ask", .json = "[1,2]"}, "asked Ask [1, 2]"},
      {{.kind = Kind::persist, .name = "Vote", .json = "{}"}, "writes Vote"},
      {{.kind = Kind::cut, .peer = 1}, "cut off from node 1"},
      {{.kind = Kind::fail, .text = "out of {range}"}, "FAILS: out of {range}"},
      {{.kind = Kind::note, .text = "half of it is done"}, "half of it is done"},
      {loss(1ms), "a message to node 3 is lost: a cut"}};
  for (const auto& [event, label] : cases) EXPECT_EQ(label_of(event, nullptr), label);
}

TEST(Labels, LeaveTheQuotesOfNamesOut) {
  EXPECT_EQ(brief_json(R"({"term":1,"log":[{"who":"a:b"}],"done":true})"),
            R"({term: 1, log: [{who: "a:b"}], done: true})");
  EXPECT_EQ(brief_json(R"({"a\"b":"c\\","":1})"), R"({a\"b: "c\\", "": 1})");
  EXPECT_EQ(brief_json(R"("never ends)"), R"("never ends)");
}

TEST(Labels, StayInThePictureAndApart) {
  for (const std::uint32_t size : {1, 2, 5, 12, 40}) {
    const Trace trace = many_nodes(size);
    const Layout layout = layout_of(trace);
    EXPECT_LE(layout.width, 1000);

    double last_line = 0;
    for (const Row& row : layout.rows) {
      const Label label = label_beside(row, std::string(200, 'x'), layout);
      const double width = width_of(label.text, label_size);
      const double left = label.is_left ? label.at.x - width : label.at.x;
      EXPECT_GT(width, 40) << size;
      EXPECT_GT(left, time_right) << size;
      EXPECT_LT(left + width, layout.width) << size;
      EXPECT_GE(label.at.y, last_line + 14) << size;
      last_line = label.at.y;
    }
  }
}

TEST(Labels, ANoteIsASentenceAndMayBeLonger) {
  const std::string sentence = "half of the servers have it, and none of them has said so yet";
  const Texts labels = texts(ping({{.kind = Kind::note, .text = sentence},
                                   {.kind = Kind::fire, .node = 1, .name = sentence}}),
                             "label");
  EXPECT_EQ(labels.at(1), sentence);
  EXPECT_TRUE(labels.at(2).ends_with("\u2026")) << labels[2];
}

TEST(Typeset, CutsBetweenCharacters) {
  const double width = width_of("a word", 12);
  EXPECT_EQ(ellipsize("a word", width, 12), "a word");
  EXPECT_EQ(ellipsize("a word and more", width, 12), "a wo\u2026");
  EXPECT_EQ(ellipsize("\u6f22\u6f22\u6f22\u6f22", 36, 12), "\u6f22\u6f22\u2026");
}

TEST(Typeset, BreaksLinesAtSpaces) {
  const double width = width_of("one two", 12);
  EXPECT_EQ(wrapped("one two six", width, 12, 3), (Texts{"one two", "six"}));
  EXPECT_EQ(wrapped("one two one two one two", width, 12, 2), (Texts{"one two", "one t\u2026"}));
  EXPECT_EQ(wrapped("", width, 12, 3), Texts{""});
  EXPECT_EQ(wrapped("one\n\ntwo", width, 12, 3), (Texts{"one", "", "two"}))
      << "newlines must be preserved";
  EXPECT_EQ(wrapped("onetwothreefour", width, 12, 9).size(), 3u)
      << "a word wider than the line must be split";
}

TEST(Picture, SaysWhatWasViolatedInLinesThatFit) {
  Trace trace = ping();
  EXPECT_EQ(texts(trace, "verdict"), Texts{"no property was violated"});

  for (int i = 0; i < 40; ++i) trace.violation += "word" + std::to_string(i) + ' ';
  const Texts lines = texts(trace, "verdict");
  EXPECT_GT(lines.size(), 2u);
  for (const std::string& line : lines) EXPECT_LE(width_of(line, 14), layout_of(trace).width - 40);
}

TEST(Picture, IsWellFormedWhateverTheTraceHolds) {
  std::string all;
  for (int byte = 0; byte < 256; ++byte) all += static_cast<char>(byte);
  const std::string surrogate = "\xed\xa0\x80";
  for (const std::string& text :
       Texts{all, "</text><script>&amp;'\"]]>", surrogate + "\xef\xbf\xbf\xc0\xaf\xf4\x90\x80\x80",
             "ends early \xe2\x82", "\xc2\x85 \u00e4 \u6f22 \U0001f600", "\"\\", "{\"open"}) {
    Trace trace = ping({arrival(2ms), loss(3ms), {.kind = Kind::note}});
    trace.title = trace.violation = text;
    for (Event& event : trace.events) event.name = event.json = event.text = text;
    trace.witnesses = {0, 3, 99};
    EXPECT_EQ(xml_problem(picture(trace)), "");
  }
  EXPECT_EQ(xml_problem(picture({})), "") << "an empty trace must produce valid XML";
}

TEST(Picture, EveryEventHasAMarkAndALabel) {
  for (int kind = 0; kind <= static_cast<int>(Kind::note); ++kind) {
    for (const char* const outcome : {"ok", "failed", "unknown"}) {
      const Event event{.kind = static_cast<Kind>(kind), .name = outcome, .text = "why"};
      EXPECT_NE(glyph(event, 0, 0).find("<path "), std::string::npos) << trace::name_of(event.kind);
      EXPECT_NE(label_of(event, nullptr), "") << trace::name_of(event.kind);
    }
  }
}

TEST(Logs, APanelShowsEachLogAsOfItsEvent) {
  const trace::Trace run{
      .events = {{.node = 1,
                  .state = R"({"status":{"commit":5},"first":5,"log":[{"term":1},{"term":3}]})"},
                 {.node = 2, .state = R"({"log":[]})"},
                 {.node = 1, .state = R"({"log":[]})"}}};
  const DrawnLogs drawn =
      draw_logs(run, {{"log", "term", "first", "commit"}, {{1, "Ann"}}, {{2, "(a)"}}}, 500);
  EXPECT_EQ(drawn.description,
            "The logs at (a)\n"
            "Ann has committed up to index 5; entry 5 is from term 1; entry 6 is from term 3\n");
}

}  // namespace
}  // namespace octet::view
