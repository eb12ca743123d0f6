#include "viewer/explain/explain.h"

#include <gtest/gtest.h>

#include <chrono>
#include <ranges>

#include "runtime/random.h"
#include "viewer/explain/story.h"

namespace octet::explain {
namespace {

using namespace std::chrono_literals;
using testing::IsNotSubstring;
using testing::IsSubstring;

/// Writes the trace of two nodes, whose views show nothing but a role.
class Script {
 public:
  Script() {
    for (const NodeId node : trace.nodes) step({.kind = Kind::start, .node = node}, R"({"n_":0})");
  }

  Number add(trace::Event event) {
    event.at = trace.end += 10ms;
    trace.events.push_back(std::move(event));
    return trace.events.size();
  }

  Number step(trace::Event event, std::string members = {}) {
    if (event.state.empty()) event.state = R"({"role":"idle"})";
    event.members = std::move(members);
    return add(std::move(event));
  }

  /// Sends a message in `sender`, and returns the step that gets it.
  Number deliver(Number sender, const std::string& name, std::string members = {}) {
    const NodeId from = trace.events[sender - 1].node;
    const NodeId to = 3 - from.value;
    add({.kind = Kind::send,
         .node = from,
         .peer = to,
         .id = sender,
         .cause = sender,
         .name = name});
    return step({.kind = Kind::deliver, .node = to, .peer = from, .id = sender, .name = name},
                std::move(members));
  }

  void heartbeats(int count) {
    for (int i = 0; i < count; ++i)
      deliver(step({.kind = Kind::fire, .node = 1, .name = "Tick"}), "Beat");
  }

  Numbers nearest(std::size_t count) const {
    const Run run(trace);
    const std::vector<Finding> findings = findings_of(run);
    Numbers events;
    for (const Finding& finding : findings | std::views::take(count))
      events.push_back(finding.event);
    return events;
  }

  std::string text() const {
    const Run run(trace);
    std::string all;
    for (const std::string& row : listing_of(run, findings_of(run))) all += row + '\n';
    return all;
  }

  trace::Trace trace{.world = "simulator", .violation = "wrong", .nodes = {1, 2}};
};

TEST(Explain, FollowsAMessageAndAVariablePastAnyTraffic) {
  Script script;
  const Number writer = script.step({.kind = Kind::input, .node = 2, .name = "Set"}, R"({"n_":7})");
  script.heartbeats(500);
  const Number sender = script.step({.kind = Kind::input, .node = 1, .name = "Ask"});
  const Number witness = script.deliver(sender, "Clear", R"({"n_":0})");
  script.trace.witnesses = {witness};

  EXPECT_EQ(script.nearest(3), (Numbers{witness, sender, writer}));
  EXPECT_PRED_FORMAT2(IsSubstring, "n_ 7 -> 0", script.text());
}

TEST(Explain, ShowsAStepThatWritesWhatTheFailingOneOnlyReads) {
  Script script;
  const Number writer =
      script.step({.kind = Kind::input, .node = 2, .name = "Trim"}, R"({"n_":0,"m_":1})");
  Number witness = 0;
  for (int n = 1; n <= 20; ++n) {
    const Number tick = script.step({.kind = Kind::fire, .node = 1, .name = "Tick"});
    witness = script.deliver(tick, "Count", R"({"n_":)" + std::to_string(n) + R"(,"m_":1})");
  }
  script.trace.witnesses = {witness};

  EXPECT_TRUE(std::ranges::contains(script.nearest(3), writer)) << script.text();
}

TEST(Explain, PrefersTheRemovalOfAnEntryThatComesBackToACounter) {
  Script script;
  const auto handle = [&](const std::string& name, const std::string& members) {
    return script.step({.kind = Kind::input, .node = 2, .name = name}, members);
  };
  handle("Load", R"({"n_":1,"seen_":{"[7]":1,"[8]":1}})");
  const Number removal = handle("Forget", R"({"n_":1,"seen_":{"[8]":1}})");
  handle("Count", R"({"n_":2,"seen_":{"[8]":1}})");
  const Number witness = handle("Add", R"({"n_":3,"seen_":{"[7]":1,"[8]":1}})");
  script.trace.witnesses = {witness};

  EXPECT_EQ(script.nearest(2), (Numbers{witness, removal})) << script.text();
}

TEST(Explain, ShowsTheEntryForASenderAndItsIncarnation) {
  Script script;
  script.step({.kind = Kind::input, .node = 2, .name = "Open"},
              R"({"sessions_":{"[[1,5]]":3,"[[1,4204706680089609525]]":7}})");
  const Number request =
      script.deliver(script.step({.kind = Kind::input, .node = 1, .name = "Ask"}), "Request");
  script.trace.events[request - 1].json = R"({"incarnation":4204706680089609525})";
  script.trace.witnesses = {request};

  EXPECT_PRED_FORMAT2(IsSubstring, "incarnation #8049", script.text());
  EXPECT_PRED_FORMAT2(IsSubstring, "has sessions_[[1,#8049]] 7", script.text());
}

TEST(Explain, PointsOutARequestThatGetsNoReplyUnlikeAllOthers) {
  Script script;
  const auto ask = [&] {
    return script.deliver(script.step({.kind = Kind::input, .node = 1, .name = "Ask"}), "Request");
  };
  for (int i = 0; i < 9; ++i) script.deliver(ask(), "Reply");
  const Number ignored = ask();
  script.heartbeats(50);
  script.trace.is_timeout = true;
  script.trace.violation.mentions.nodes = {1};

  EXPECT_TRUE(std::ranges::contains(script.nearest(3), ignored)) << script.text();
  EXPECT_PRED_FORMAT2(IsSubstring, "(no Reply, unlike 9 other such steps)", script.text());
}

TEST(Explain, SaysThatALinkIsRestoredWhileAnotherRemainsCut) {
  Script script;
  script.add({.kind = Kind::cut, .node = 1, .peer = 2});
  script.add({.kind = Kind::cut, .node = 2, .peer = 1});
  script.add({.kind = Kind::heal, .node = 1, .peer = 2});
  script.trace.witnesses = {script.step({.kind = Kind::input, .node = 2, .name = "Ask"})};

  EXPECT_PRED_FORMAT2(IsSubstring, "restored from {1} to {2}, but remain cut from {2} to {1}",
                      script.text());
}

TEST(Explain, IgnoresACrashAfterTheViolation) {
  Script script;
  script.trace.witnesses = {script.step({.kind = Kind::input, .node = 2, .name = "Ask"})};
  script.add({.kind = Kind::crash, .node = 2});

  EXPECT_PRED_FORMAT2(IsSubstring, "at the failure, node 2 had n_ 0", script.text());
}

TEST(Explain, BeginsWithTheFieldThatTheCheckHasRead) {
  Script script;
  const std::string leading = R"({"role":"leader"})";
  const Number change =
      script.step({.kind = Kind::fire, .node = 2, .name = "Win", .state = leading});
  script.step({.kind = Kind::fire, .node = 2, .name = "Count", .state = leading}, R"({"n_":1})");
  script.trace.violation.mentions.fields = {{2, "role"}};

  EXPECT_EQ(script.nearest(1), Numbers{change});
}

TEST(Explain, AStallShowsWhatRepeatsAndCountsOnlyThat) {
  Script script;
  script.heartbeats(20);
  script.deliver(script.step({.kind = Kind::input, .node = 1, .name = "Ask"}), "Other");
  script.trace.is_timeout = true;
  script.trace.violation.mentions.nodes = {2};

  EXPECT_PRED_FORMAT2(IsSubstring, "node 2 gets Beat from 1 (one of 20 since 0.050 s)",
                      script.text());
  EXPECT_PRED_FORMAT2(IsSubstring, "node 2 has no timer running", script.text());
}

TEST(Explain, ClaimsNothingAboutWhatPrecedesTheTrace) {
  Script script;
  script.trace.events = {{.kind = Kind::note, .at = 1ms, .text = "the trace begins here"}};
  script.heartbeats(5);
  script.trace.is_timeout = true;
  script.trace.violation.mentions = {.nodes = {2}, .fields = {{2, "role"}}};

  for (const char* const claim : {"no timer", "last change", "changes nothing"}) {
    EXPECT_PRED_FORMAT2(IsNotSubstring, claim, script.text());
  }
}

TEST(Explain, ACountShowsWhatWasCounted) {
  Script script;
  script.heartbeats(3);
  script.trace.violation.mentions.traffic = {{.from = 1, .since = script.trace.end}};
  script.heartbeats(4);
  EXPECT_PRED_FORMAT2(IsSubstring, "node 1 sends 4 Beat to 2 (4x)", script.text());
}

TEST(Explain, ACountShowsAMessageThatDwarfsTheLastOne) {
  Script script;
  for (const std::string& text : {std::string(200, 'x'), std::string()}) {
    const Number tick = script.step({.kind = Kind::fire, .node = 1, .name = "Tick"});
    script.deliver(tick, "Beat");
    script.trace.events[tick].json = R"({"text":")" + text + R"("})";
  }
  script.trace.violation.mentions.traffic = {{.from = 1}};
  EXPECT_PRED_FORMAT2(IsSubstring, "(the largest Beat)", script.text());
}

TEST(Explain, TimersWithDifferentContentsAreNotOneThatIsPostponed) {
  Script script;
  script.trace.is_timeout = true;
  script.trace.violation.mentions.nodes = {1};
  const auto set_timer = [&](const std::string& json) {
    const Number step = script.step({.kind = Kind::input, .node = 1, .name = "Call"});
    script.add({.kind = Kind::set_timer, .node = 1, .cause = step, .name = "Limit", .json = json});
  };

  set_timer(R"({"call":1})");
  set_timer(R"({"call":2})");
  EXPECT_PRED_FORMAT2(IsNotSubstring, "without firing", script.text());
  set_timer(R"({"call":2})");
  EXPECT_PRED_FORMAT2(IsSubstring, "Limit (set 2 times without firing)", script.text());
}

TEST(Explain, AnAddedEntryLeadsToItsEarlierRemoval) {
  Script script;
  const auto set = [&](const std::string& members) {
    return script.step({.kind = Kind::input, .node = 1, .name = "Set"}, members);
  };
  set(R"({"log_":["a"],"n_":0})");
  const Number removal = set(R"({"log_":[],"n_":0})");
  set(R"({"log_":[],"n_":1})");
  script.trace.witnesses = {set(R"({"log_":["b"],"n_":2})")};
  EXPECT_TRUE(std::ranges::contains(script.nearest(10), removal));
}

TEST(Explain, ASizeLooksInsideSeveralLargeEntries) {
  Script script;
  script.step(
      {.kind = Kind::fire, .node = 1},
      R"({"table_":{"[7]":{"seen":[1,2,3,4]},"[8]":{"seen":[1,2,3,4,5]},"[9]":{"seen":[1,2,3]}}})");
  script.trace.violation.mentions.sizes = {1};
  EXPECT_PRED_FORMAT2(IsSubstring, "table_[8].seen (5 items)", script.text());
}

TEST(Explain, ASizeNamesTheLargestMember) {
  Script script;
  script.step({.kind = Kind::fire, .node = 1},
              R"({"few_":[1],"table_":{"[7]":{"seen":[101,102,103,104,105]}}})");
  script.trace.violation.mentions.sizes = {1};
  EXPECT_PRED_FORMAT2(IsSubstring, "table_[7].seen (5 items), few_ (1 item)", script.text());
}

TEST(Explain, TheMemoryOfACrashedNodeIsInThePast) {
  Script script;
  script.add({.kind = Kind::crash, .node = 2});
  script.trace.violation.mentions.nodes = {2};
  EXPECT_PRED_FORMAT2(IsSubstring, "before it crashed, node 2 had n_ 0", script.text());
}

TEST(Explain, SurvivesATraceThatMakesNoSense) {
  const std::vector<std::string> values = {"",
                                           "null",
                                           "7",
                                           "[]",
                                           R"("\u001b[2J")",
                                           R"({"":{"[":[]}})",
                                           R"({"log":[1,{"term":[]}],"first":-1})",
                                           R"({"a_":{"[1]":2}})"};
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    Random random(seed, "nonsense");
    const auto value = [&] { return values[random.below(values.size())]; };
    const auto node = [&] { return NodeId(static_cast<std::uint32_t>(random.below(3))); };

    Script script;
    for (int i = 0; i < 40; ++i) {
      script.add({.kind = static_cast<Kind>(random.below(static_cast<int>(Kind::note) + 1)),
                  .node = node(),
                  .peer = node(),
                  .id = random.below(4),
                  .cause = random.below(60),
                  .name = "\x1b",
                  .json = value(),
                  .state = value(),
                  .members = value()});
    }
    script.trace.witnesses = {random.below(60), random.below(60)};
    script.trace.is_timeout = seed % 2 == 0;
    script.trace.violation.mentions = {.nodes = {node(), node()},
                                       .values = {"\x1b[2J"},
                                       .fields = {{node(), "log[1]"}},
                                       .traffic = {{}},
                                       .sizes = {node()}};

    EXPECT_EQ(script.text().find('\x1b'), std::string::npos) << seed;
  }
}

}  // namespace
}  // namespace octet::explain
